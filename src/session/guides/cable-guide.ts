import type { Command, CommandOf, PortId, World } from '#domain';
import { eventsSinceRunStart, findCableAtPort, getOtherEnd, listDevicePorts, rows } from '#domain/selectors';
import { issue } from '../repairs/procedure.ts';
import type { Guide } from './guide.ts';
import { listCableEnds } from './targets.ts';

type Connect = CommandOf<'connectCable'>;

/** Identifies the two devices that a cable connects, regardless of direction. */
const pairOf = ({ from, to }: Pick<Connect, 'from' | 'to'>): string =>
  [from, to]
    .map((port) => port.slice(0, port.indexOf('/')))
    .sort()
    .join(' ');

const isConnectedInThisRun = ({ events }: World, cable: string): boolean =>
  eventsSinceRunStart(events).some(({ type, subject }) => type === 'cable.connected' && subject === cable);

/** Returns the first port of each cable that the commands connect between a pair of devices. */
const listWantedPorts = (commands: readonly Command[], pair: string): ReadonlySet<PortId> =>
  new Set(commands.flatMap((one) => (one.type === 'connectCable' && pairOf(one) === pair ? [one.from] : [])));

const listCablesBetween = (world: World, pair: string) =>
  rows(world, 'cable').filter((cable) => pairOf(cable) === pair);

/** Returns the port itself if it is free, and otherwise a free one of the same kind. */
function findFreePort(world: World, wanted: PortId): PortId {
  const port = world.entities.port[wanted];
  const device = port && world.entities.device[port.device];
  const others = device === undefined ? [] : listDevicePorts(world, device);
  const ids = [wanted, ...others.flatMap(({ id, portKind }) => (portKind === port?.portKind ? id : []))];
  return ids.find((id) => findCableAtPort(world, id) === undefined) ?? wanted;
}

function selectTask({ from, to, cableKind }: Connect, world: World) {
  const [device, other] = listCableEnds(world, from, to);
  const ports = (device?.ports ?? []).filter((id) => world.entities.port[id]?.portKind !== 'outlet');
  const isSecond = ports.some((id) => findCableAtPort(world, id)?.cableKind === cableKind);
  const isServer = device?.deviceKind === 'server';
  const isPrivate = rows(world, 'nic').some(
    ({ port, address, gateway }) => [from, to].includes(port) && address !== '' && gateway === '',
  );
  const serverTask = isPrivate ? 'privateSwitch' : 'publicCable';
  const isUplink = [device, other].every(
    (end) => end?.deviceKind === 'lanSwitch' || end?.deviceKind === 'hub',
  );
  const networkTask = isUplink ? 'switchLink' : 'networkCable';
  const storageTask = isSecond ? 'secondStoragePath' : 'firstStoragePath';
  const hasTwoSupplies = ports.filter((id) => world.entities.port[id]?.portKind === 'inlet').length > 1;
  const cordTask = hasTwoSupplies ? 'firstFeed' : 'powerCord';
  const keys = {
    power: isSecond ? 'secondFeed' : cordTask,
    fc: isServer ? storageTask : 'storageLink',
    lan: isServer ? serverTask : networkTask,
    crossover: 'privateCable',
    scsi: 'scsiBus',
  } as const;
  return keys[cableKind];
}

export const cableGuide = {
  objects: ({ from, to }) => [from, to],
  isDone(world, command, { before, isStrict }) {
    const cable = findCableAtPort(world, command.from);
    if (isStrict) return cable !== undefined && cable === findCableAtPort(world, command.to);
    const wanted = listWantedPorts(before, pairOf(command));
    const existing = listCablesBetween(world, pairOf(command));
    const isUsed = (port: PortId) => existing.some(({ from, to }) => from === port || to === port);
    // The trainee can use other ports, but a cable that was there from the start is not one of the new ones.
    const added = existing.filter(({ id }) => isConnectedInThisRun(world, id));
    return [...wanted].every(isUsed) || added.length >= wanted.size;
  },
  findConflict(world, { from: port, to: wanted }, { solution, isStrict }) {
    const cable = findCableAtPort(world, port);
    if (cable === undefined || getOtherEnd(cable, port) === wanted) return false;
    const isOneTooMany =
      isConnectedInThisRun(world, cable.id) &&
      listCablesBetween(world, pairOf(cable)).length > listWantedPorts(solution, pairOf(cable)).size;
    const [actual, repair] = [getOtherEnd(cable, port), issue(world, { type: 'disconnectCable', port })];
    return (isStrict || isOneTooMany) && { conflict: 'misplaced', subject: port, actual, wanted, repair };
  },
  adapt: (world, command) => ({
    ...command,
    from: findFreePort(world, command.from),
    to: findFreePort(world, command.to),
  }),
  task: selectTask,
  values({ from, to }, world) {
    const [device, other] = listCableEnds(world, from, to);
    return { device: device?.name ?? '', other: other?.name ?? '' };
  },
} satisfies Guide<Connect>;
