import {
  type AnalysisTask,
  analyseConfiguration,
  type Command,
  nicId,
  nodeNamed,
  type PortId,
  portId,
  resourceNamed,
  rows,
  seesDisk,
  type World,
} from '#domain';
import { firstRack } from './lab-racks.ts';
import { adapterOn, arrayName, fabrics, fibreCablesOf, type LabPlan, portalAddress } from './lab-setup.ts';
import { said } from './properties.ts';
import type { Expectation, Step } from './scenario-schema.ts';
import type { Scene } from './scene.ts';

/** A description of the actual state if an expectation fails, or null if it is met. */
export type Mismatch = string | null;

/** The name that scenarios use for the storage array. */
const theArray = 'array';

/** Sets identical zones on both fabrics. Each zone contains the switch ports of its members (T-17). */
export function zoneCommands(zones: NonNullable<Step['zones']>, { nodes }: LabPlan): readonly Command[] {
  return fabrics.map((device, index) => ({
    type: 'setZones',
    device,
    zones: Object.entries(zones).map(([name, members]) => ({
      name,
      ports: members.flatMap((member) => {
        const socket = member === theArray ? `${device}/1` : fibreCablesOf(nodes, member)[index]?.[1];
        return socket === undefined ? [] : [socket.slice(socket.indexOf('/') + 1)];
      }),
    })),
  }));
}

function diskOf(world: World, resource: string): number {
  const id = resourceNamed(world, resource)?.parameters.disk;
  return rows(world, 'disk').find((disk) => disk.id === id)?.number ?? 0;
}

/** Sets a disk's LUN mask. If `nodes` is omitted, the disk is visible to all computers (T-17). */
export function maskCommands({ disk, nodes }: NonNullable<Step['mask']>, world: World): readonly Command[] {
  return [{ type: 'setLunMask', disk: diskOf(world, disk), nodes: nodes === undefined ? null : [...nodes] }];
}

/** Sets the SCSI ID and termination of a controller or the storage array (T-15). */
export function scsiCommands({ of, id, terminated }: NonNullable<Step['scsi']>): readonly Command[] {
  const port: PortId = of === theArray ? `${arrayName}/a0` : `${of}/scsi1`;
  return [
    ...(id === undefined ? [] : [{ type: 'setScsiId', port, id } as const]),
    ...(terminated === undefined ? [] : [{ type: 'setTermination', port, terminated } as const]),
  ];
}

/** Converts an iSCSI initiator step to a command (T-18). */
export function iscsiCommands({
  node,
  do: deed,
  portal: address = portalAddress,
  persistent = true,
}: NonNullable<Step['iscsi']>): readonly Command[] {
  const target = arrayName;
  const commands = {
    addPortal: { type: 'addTargetPortal', node, address },
    removePortal: { type: 'removeTargetPortal', node, address },
    logOn: { type: 'logOnTarget', node, target, persistent },
    logOff: { type: 'logOffTarget', node, target },
    forget: { type: 'removePersistentTarget', node, target },
  } as const satisfies Readonly<Record<typeof deed, Command>>;
  return [commands[deed]];
}

/** Creates or dissolves an adapter team, which is named after its first network (W-36). */
export function teamCommands(
  { node, networks, dissolve }: NonNullable<Step['team']>,
  plan: LabPlan,
): readonly Command[] {
  const [name = ''] = networks;
  const adapters = networks.map((network) => adapterOn(plan, network));
  if (dissolve === true) return [{ type: 'dissolveTeam', node, adapter: adapters[0] ?? '' }];
  return [{ type: 'teamAdapters', node, adapters, name }];
}

/** Changes a connection's IP address or subnet mask and preserves its other settings (I-1). */
export function connectionCommands(
  { node, network, ...changed }: NonNullable<Step['connection']>,
  { world, plan }: Scene,
): readonly Command[] {
  const adapter = adapterOn(plan, network);
  const nic = world.entities.nic[nicId(portId(node, adapter))];
  if (nic === undefined) return [];
  const { name, address, mask, gateway, dns, wins, registerInDns, netbios } = nic;
  const settings = { name, address, mask, gateway, dns: [...dns], registerInDns, netbios };
  return [
    {
      type: 'configureConnection',
      node,
      adapter,
      ...settings,
      ...said({ wins: wins && [...wins] }),
      ...said(changed),
    },
  ];
}

/** Installs a device from the parts shelf, by default above the topmost device in the rack. */
export function placeCommands(
  { model, name, unit }: NonNullable<Step['place']>,
  world: World,
): readonly Command[] {
  const placed = rows(world, 'device').filter(({ rack }) => rack === firstRack);
  const tops = placed.map((device) => device.unit + device.heightUnits);
  return [{ type: 'placeDevice', model, name, rack: firstRack, unit: unit ?? Math.max(...tops) }];
}

/** Returns a device or card to the parts shelf. */
export function takeOutCommands(given: NonNullable<Step['takeOut']>): readonly Command[] {
  if (typeof given === 'string') return [{ type: 'removeDevice', device: given }];
  return [{ type: 'removeCard', ...given }];
}

/** Checks that a resource's disk is visible to exactly the listed computers. */
export function lookAtDisk(world: World, { disk: name = '', seenBy = [] }: Expectation): Mismatch {
  const disk = resourceNamed(world, name)?.parameters.disk;
  if (disk === undefined) return `disk ${name} does not exist`;
  const seeing = rows(world, 'node').flatMap((node) => (seesDisk(world, node.id, disk) ? [node.name] : []));
  const isSo = seeing.length === seenBy.length && seeing.every((node) => seenBy.includes(node));
  return isSo ? null : `${name} is visible to ${seeing.join(', ') || 'no node'}`;
}

const codesOf = (tasks: readonly AnalysisTask[]): readonly string[] =>
  tasks.flatMap(({ code, children }) => [code, ...codesOf(children)]);

/** Checks what the configuration analysis would report if the computer were added to the cluster now. */
export function lookAtAnalysis(world: World, { analysis, finds, lacks }: Expectation): Mismatch {
  const name = analysis?.node ?? '';
  if (nodeNamed(world, name) === undefined) return `computer ${name} does not exist`;
  const found = codesOf(
    analyseConfiguration(world, {
      kind: 'add',
      nodes: [name],
      cluster: world.cluster?.name ?? '',
      domain: world.directory.domain,
      quorumDisk: '',
    }),
  );
  if (finds !== undefined && !found.includes(finds))
    return `the analysis of ${name} does not report ${finds}`;
  return lacks !== undefined && found.includes(lacks) ? `the analysis of ${name} reports ${lacks}` : null;
}
