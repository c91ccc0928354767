import type { Command, CommandOf, PortId, World } from '#domain';
import {
  evaluatePlugCandidates,
  eventsSinceRunStart,
  findCableAtPort,
  findDeviceByName,
  listDevicePorts,
} from '#domain/selectors';
import { issue, type Procedure } from './procedure.ts';

type Connect = CommandOf<'connectCable'>;

const isFree = (world: World, port: PortId): boolean =>
  port in world.entities.port && findCableAtPort(world, port) === undefined;

/** Lists the commands that plug back in the cables whose two ports are still free, the latest cable first. */
export function listUnpluggedCables(world: World, events = world.events): readonly Connect[] {
  const found: Connect[] = [];
  for (const { type, data } of events.toReversed()) {
    if (type !== 'cable.disconnected') continue;
    const ends = [data.from, data.to] as PortId[];
    const isTaken = found.some(({ from, to }) => ends.includes(from) || ends.includes(to));
    if (!isTaken && ends.every((port) => isFree(world, port)))
      found.push({ type: 'connectCable', ...data } as Connect);
  }
  return found;
}

/** Plugs back in the cables that were connected to a port, or to any port of a device. */
export function reconnect(world: World, name: string): Procedure {
  const ports: readonly string[] = findDeviceByName(world, name)?.ports ?? [name];
  return issue(
    world,
    ...listUnpluggedCables(world).filter(({ from, to }) => ports.includes(from) || ports.includes(to)),
  );
}

/** Connects a port to a free port of the first of these devices that has one. It replaces any other cable. */
export function plugInto(world: World, from: PortId, devices: readonly string[]): Procedure {
  const cable = findCableAtPort(world, from);
  const candidates = evaluatePlugCandidates(world, from, 'auto', cable?.id);
  const [target] = devices.flatMap((name) =>
    candidates.filter(
      ({ port, verdict }) => verdict.ok && isFree(world, port) && `${port}/`.startsWith(`${name}/`),
    ),
  );
  if (target === undefined) return issue(world);
  const unplug: readonly Command[] = cable === undefined ? [] : [{ type: 'disconnectCable', port: from }];
  return issue(world, ...unplug, {
    type: 'connectCable',
    cableKind: target.cableKind,
    from,
    to: target.port,
  });
}

export function listInlets(world: World, name: string): readonly PortId[] {
  const device = findDeviceByName(world, name);
  const ports = device === undefined ? [] : listDevicePorts(world, device);
  return ports.flatMap(({ id, portKind }) => (portKind === 'inlet' ? id : []));
}

/** Returns the cables at these ports to where they were at the start of the run. */
export function* restoreCabling(world: World, start: World, ports: readonly PortId[]): Procedure {
  let latest = world;
  for (const port of ports) {
    const [was, is] = [findCableAtPort(start, port), findCableAtPort(latest, port)];
    if (was === undefined || [was.from, was.to].every((end) => end === is?.from || end === is?.to)) continue;
    if (is !== undefined) latest = yield { type: 'disconnectCable', port };
    latest = yield { type: 'connectCable', cableKind: was.cableKind, from: was.from, to: was.to };
  }
  return latest;
}

/** Returns the cords that have been moved to a power source to their previous outlets. */
export function* returnMovedCords(world: World, source: string): Procedure {
  let latest = world;
  for (const outlet of findDeviceByName(world, source)?.ports ?? []) {
    const { from = outlet, to = outlet } = findCableAtPort(world, outlet) ?? {};
    const inlet = from === outlet ? to : from;
    const last = world.events.findLast(
      ({ type, data }) => type === 'cable.disconnected' && [data.from, data.to].includes(inlet),
    );
    const previous = { type: 'connectCable', ...last?.data } as Connect;
    if (last === undefined || ![previous.from, previous.to].some((end) => isFree(latest, end))) continue;
    latest = yield* issue(latest, { type: 'disconnectCable', port: inlet }, previous);
  }
  return latest;
}

/** Lists the cables of the start of the run that have been unplugged, and one of whose ports has a different cable now. */
export function listMovedCables(world: World): readonly Connect[] {
  const changes = eventsSinceRunStart(world.events).flatMap(({ type, data }) =>
    type === 'cable.connected' || type === 'cable.disconnected'
      ? { type, cable: { type: 'connectCable', ...data } as Connect }
      : [],
  );
  const shareAPort = (a: Connect, b: Connect) =>
    [a.from, a.to].some((port) => port === b.from || port === b.to);
  return changes.flatMap(({ type, cable }, index) => {
    const isOriginal = !changes.slice(0, index).some((one) => shareAPort(one.cable, cable));
    const isMoved = findCableAtPort(world, cable.from) !== findCableAtPort(world, cable.to);
    return type === 'cable.disconnected' && isOriginal && isMoved ? cable : [];
  });
}

/** Unplugs whatever has taken the place of a moved cable, and plugs that cable back in. */
export function returnCable(world: World, port: string): Procedure {
  const cable = listMovedCables(world).find(({ from }) => from === port);
  if (cable === undefined) return issue(world);
  const taken = [cable.from, cable.to].filter((end) => !isFree(world, end));
  return issue(world, ...taken.map((end): Command => ({ type: 'disconnectCable', port: end })), cable);
}
