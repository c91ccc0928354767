import {
  type AnalysisTask,
  analyzeConfiguration,
  type Command,
  findNodeByName,
  findResourceByName,
  isDiskVisible,
  nicId,
  type PortId,
  portId,
  rows,
  type World,
} from '#domain';
import { FIRST_RACK_NAME } from './lab-racks.ts';
import {
  FC_SWITCH_NAMES,
  getAdapterPortForNetwork,
  getNodeFibreCableEnds,
  ISCSI_PORTAL_ADDRESS,
  type LabInventory,
  STORAGE_ARRAY_NAME,
} from './lab-setup.ts';
import { omitUndefined } from './properties.ts';
import type { Expectation, ScenarioStep } from './scenario-schema.ts';
import type { StepContext } from './step-context.ts';

/** A description of the actual state if an expectation fails, or null if it is met. */
export type ExpectationCheckResult = string | null;

/** The name that scenarios use for the storage array. */
const ARRAY_ALIAS = 'array';

/**
 * Returns the commands that set identical zones on both Fibre Channel switches. Each zone contains the switch
 * ports of its members (T-17).
 */
export function zoneCommands(
  zones: NonNullable<ScenarioStep['zones']>,
  { nodes }: LabInventory,
): readonly Command[] {
  return FC_SWITCH_NAMES.map((device, index) => ({
    type: 'setZones',
    device,
    zones: Object.entries(zones).map(([name, members]) => ({
      name,
      ports: members.flatMap((member) => {
        const socket =
          member === ARRAY_ALIAS ? `${device}/1` : getNodeFibreCableEnds(nodes, member)[index]?.[1];
        return socket === undefined ? [] : [socket.slice(socket.indexOf('/') + 1)];
      }),
    })),
  }));
}

function diskOf(world: World, resource: string): number {
  const id = findResourceByName(world, resource)?.parameters.disk;
  return rows(world, 'disk').find((disk) => disk.id === id)?.number ?? 0;
}

/** Sets a disk's LUN mask. If `nodes` is omitted, the disk is visible to all computers (T-17). */
export function lunMaskCommands(
  { disk, nodes }: NonNullable<ScenarioStep['mask']>,
  world: World,
): readonly Command[] {
  return [{ type: 'setLunMask', disk: diskOf(world, disk), nodes: nodes === undefined ? null : [...nodes] }];
}

/** Sets the SCSI ID and termination of a controller or the storage array (T-15). */
export function scsiCommands({ of, id, terminated }: NonNullable<ScenarioStep['scsi']>): readonly Command[] {
  const port: PortId = of === ARRAY_ALIAS ? `${STORAGE_ARRAY_NAME}/a0` : `${of}/scsi1`;
  return [
    ...(id === undefined ? [] : [{ type: 'setScsiId', port, id } as const]),
    ...(terminated === undefined ? [] : [{ type: 'setTermination', port, terminated } as const]),
  ];
}

/** Converts an iSCSI initiator step to a command (T-18). */
export function iscsiCommands({
  node,
  do: action,
  portal: address = ISCSI_PORTAL_ADDRESS,
  persistent = true,
}: NonNullable<ScenarioStep['iscsi']>): readonly Command[] {
  const target = STORAGE_ARRAY_NAME;
  const commands = {
    addPortal: { type: 'addTargetPortal', node, address },
    removePortal: { type: 'removeTargetPortal', node, address },
    logOn: { type: 'logOnTarget', node, target, persistent },
    logOff: { type: 'logOffTarget', node, target },
    forget: { type: 'removePersistentTarget', node, target },
  } as const satisfies Readonly<Record<typeof action, Command>>;
  return [commands[action]];
}

/** Creates or dissolves an adapter team, which is named after its first network (W-36). */
export function nicTeamCommands(
  { node, networks, dissolve }: NonNullable<ScenarioStep['team']>,
  plan: LabInventory,
): readonly Command[] {
  const [name = ''] = networks;
  const adapters = networks.map((network) => getAdapterPortForNetwork(plan, network));
  if (dissolve === true) return [{ type: 'dissolveTeam', node, adapter: adapters[0] ?? '' }];
  return [{ type: 'teamAdapters', node, adapters, name }];
}

/** Changes a connection's IP address or subnet mask and preserves its other settings (I-1). */
export function changeIpSettingsCommands(
  { node, network, ...changed }: NonNullable<ScenarioStep['connection']>,
  { world, plan }: StepContext,
): readonly Command[] {
  const adapter = getAdapterPortForNetwork(plan, network);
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
      ...omitUndefined({ wins: wins && [...wins] }),
      ...omitUndefined(changed),
    },
  ];
}

/** Installs a device from the parts shelf, by default above the topmost device in the rack. */
export function installDeviceCommands(
  { model, name, unit }: NonNullable<ScenarioStep['place']>,
  world: World,
): readonly Command[] {
  const placed = rows(world, 'device').filter(({ rack }) => rack === FIRST_RACK_NAME);
  const tops = placed.map((device) => device.unit + device.heightUnits);
  return [{ type: 'placeDevice', model, name, rack: FIRST_RACK_NAME, unit: unit ?? Math.max(...tops) }];
}

/** Returns a device or card to the parts shelf. */
export function removePartCommands(given: NonNullable<ScenarioStep['takeOut']>): readonly Command[] {
  if (typeof given === 'string') return [{ type: 'removeDevice', device: given }];
  return [{ type: 'removeCard', ...given }];
}

/** Checks that a resource's disk is visible to exactly the listed computers. */
export function checkDiskVisibility(
  world: World,
  { disk: name = '', seenBy = [] }: Expectation,
): ExpectationCheckResult {
  const disk = findResourceByName(world, name)?.parameters.disk;
  if (disk === undefined) return `disk ${name} does not exist`;
  const visibleTo = rows(world, 'node').flatMap((node) =>
    isDiskVisible(world, node.id, disk) ? [node.name] : [],
  );
  const matches = visibleTo.length === seenBy.length && visibleTo.every((node) => seenBy.includes(node));
  return matches ? null : `${name} is visible to ${visibleTo.join(', ') || 'no node'}`;
}

const codesOf = (tasks: readonly AnalysisTask[]): readonly string[] =>
  tasks.flatMap(({ code, children }) => [code, ...codesOf(children)]);

/** Checks what the configuration analysis would report if the computer were added to the cluster now. */
export function checkConfigurationAnalysis(
  world: World,
  { analysis, finds, lacks }: Expectation,
): ExpectationCheckResult {
  const name = analysis?.node ?? '';
  if (findNodeByName(world, name) === undefined) return `computer ${name} does not exist`;
  const found = codesOf(
    analyzeConfiguration(world, {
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
