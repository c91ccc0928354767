import type { Command, CommandOf, Device, PortId, World, WorldSetup } from '#domain';
import {
  findCableAtPort,
  findDeviceByName,
  findDynamicQuorum,
  findPart,
  listClusterNodes,
  rows,
} from '#domain/selectors';
import { toggle } from './cluster-changes.ts';
import { unplug, type WeaknessChange } from './weakness-targets.ts';

type Setting = NonNullable<WorldSetup['plan']>[number];
type Changes = readonly (readonly [name: string, change: WeaknessChange])[];
type Generator<K> = (world: World, setting: Extract<Setting, { kind: K }>) => Changes;

export const getDeviceName = (endpoint: string): string => endpoint.replace(/\/.*/, '');

const findOwner = (world: World, port: PortId | undefined): Device | undefined =>
  port && world.entities.device[world.entities.port[port]?.device ?? 'dev:'];

function findPeer(world: World, port: PortId): Device | undefined {
  const cable = findCableAtPort(world, port);
  return cable && findOwner(world, cable.from === port ? cable.to : cable.from);
}

const listCords = (world: World, device: Device | undefined): readonly PortId[] =>
  (device?.ports ?? []).filter(
    (id) => world.entities.port[id]?.portKind === 'inlet' && findCableAtPort(world, id) !== undefined,
  );

/** Moves the far end of a cable to a free port of an eligible device, once for each kind of device. */
function moveCable(world: World, from: PortId | undefined, isEligible: (to: Device) => boolean): Changes {
  const [cable, owner] = [from && findCableAtPort(world, from), findOwner(world, from)];
  if (from === undefined || cable === undefined) return [];
  const { cableKind } = cable;
  const portKind = cableKind === 'power' ? 'outlet' : world.entities.port[from]?.portKind;
  const targets = rows(world, 'port').flatMap(({ id, portKind: kind }) => {
    const device = findOwner(world, id);
    const isFree = kind === portKind && findCableAtPort(world, id) === undefined;
    return isFree && device && device !== owner && isEligible(device)
      ? [[device.deviceKind, id] as const]
      : [];
  });
  const [pull, plug] = unplug(world, [from]);
  // Moving a device's only cord turns it off, which the repair would not undo.
  const isReversible = cableKind !== 'power' || listCords(world, owner).length > 1;
  return [...new Map(targets).values()].map((to) => {
    const move: readonly Command[] = [...pull, { type: 'connectCable', cableKind, from, to }];
    return [`${from} to ${to}`, isReversible ? [move, [...pull, ...plug]] : [move]];
  });
}

const changeZones: Generator<'zonePerServer'> = (world, { device }) => {
  const cabled = (findDeviceByName(world, device)?.ports ?? []).filter(
    (id) => findCableAtPort(world, id)?.cableKind === 'fc',
  );
  const toNames = (ports: readonly PortId[]) => ports.map((id) => id.slice(id.indexOf('/') + 1));
  const servers = cabled.filter((id) => findPeer(world, id)?.deviceKind === 'server');
  const storage = cabled.filter((id) => !servers.includes(id));
  const planned = servers.map((id, index) => ({ name: `Z${index}`, ports: toNames([id, ...storage]) }));
  const set = (zones: typeof planned) =>
    toggle<CommandOf<'setZones'>>({ type: 'setZones', device, zones }, { zones: planned });
  return [
    [`no zones on ${device}`, set([])],
    [`one zone on ${device}`, set([{ name: 'All', ports: toNames(cabled) }])],
  ];
};

/** How to break each kind of setting in a running system. Law 10 changes the values with which things are built. */
const generators: { readonly [K in Setting['kind']]?: Generator<K> } = {
  cables(world, { from, to }) {
    const ports = from.flatMap(
      (name) => (findDeviceByName(world, name) ?? findPart(world, name))?.ports ?? (name as PortId),
    );
    const planned = to.map((name) => findDeviceByName(world, getDeviceName(name)));
    const cabled = ports.filter((id) => (findCableAtPort(world, id)?.cableKind ?? 'power') !== 'power');
    const port = cabled.findLast((id) => findOwner(world, id)?.deviceKind === 'server') ?? cabled[0];
    return moveCable(world, port, (device) => !planned.includes(device));
  },
  powerCords(world, { devices, sources }) {
    const cords = devices.flatMap((name) => listCords(world, findDeviceByName(world, name)).slice(-1));
    return moveCable(world, cords[0], ({ name }) => !sources.includes(name));
  },
  reservedSource(world, { source, devices }) {
    const others = rows(world, 'device').filter(({ name }) => !devices.includes(name));
    const cord = others.flatMap((device) => listCords(world, device).slice(1))[0];
    return moveCable(world, cord, ({ name }) => name === source);
  },
  serviceAccount(world, { name, password }) {
    const change = (to: string): readonly Command[] => [
      { type: 'resetPassword', name, password: to, mustChangePassword: false },
      ...listClusterNodes(world).map(
        ({ name: node }): Command => ({ type: 'setServicePassword', node, password: to }),
      ),
    ];
    return password === undefined ? [] : [['another password', [change(`${password}-2`), change(password)]]];
  },
  zonePerServer: changeZones,
  diskWitness(world) {
    const path = `\\\\${world.directory.controllerAddress}\\witness`;
    const resource =
      world.entities.resource[findDynamicQuorum(world)?.witness?.resource ?? 'res:']?.name ?? '';
    const change = toggle<CommandOf<'setWitness'>>(
      { type: 'setWitness', witness: { kind: 'share', path } },
      { witness: { kind: 'disk', resource } },
    );
    return [['a share witness', change]];
  },
  clusterSettings: (_, { kind: __, ...values }) =>
    Object.entries(values).flatMap(([key, value = 0]) =>
      [value - 1, value + 1].map((other) => {
        const change = toggle({ type: 'setMembershipSettings', [key]: other }, { [key]: value });
        return [`${key} ${other}`, change] as const;
      }),
    ),
};

/** Lists ways to deviate from each setting of the level's written plan, by name. */
export const listPlanChanges = (world: World): ReadonlyMap<string, WeaknessChange> =>
  new Map(
    (world.goal.handover.plan ?? []).flatMap(
      (setting) =>
        (generators[setting.kind] as Generator<Setting['kind']> | undefined)?.(world, setting) ?? [],
    ),
  );

/** Whether a command connects a port that the plan covers to a device that the plan does not list for it. */
export function isCableOffPlan({ goal }: World, command: Command): boolean {
  if (command.type !== 'connectCable') return false;
  const isOffPlan = (setting: Setting, port: string, device: string) =>
    setting.kind === 'powerCords'
      ? /\/psu/.test(port) &&
        setting.devices.includes(getDeviceName(port)) &&
        !setting.sources.includes(device)
      : setting.kind === 'cables' &&
        setting.from.includes(port) &&
        !setting.to.map(getDeviceName).includes(device);
  const { from, to } = command;
  return (goal.handover.plan ?? []).some(
    (setting) => isOffPlan(setting, from, getDeviceName(to)) || isOffPlan(setting, to, getDeviceName(from)),
  );
}
