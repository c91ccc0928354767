import type { Weakness, World } from '#domain';
import {
  findCableAtPort,
  findDeviceByName,
  getOtherEnd,
  listDevicePorts,
  listPowerSourcesOf,
} from '#domain/selectors';
import type { Session } from '../session-types.ts';
import type { Finding } from './finding-types.ts';
import { getWorldAt } from './list-fixes.ts';

/** Returns the nearest power source to which every cord of a device leads. A free inlet leads to none. */
function findSharedSource(world: World, name: string): string | undefined {
  const device = findDeviceByName(world, name);
  const ports = device === undefined ? [] : listDevicePorts(world, device);
  const inlets = ports.filter(({ portKind }) => portKind === 'inlet');
  const chains = inlets.map(({ id: inlet }) => {
    const cord = findCableAtPort(world, inlet);
    const outlet = cord && world.entities.port[getOtherEnd(cord, inlet)];
    const source = outlet && world.entities.device[outlet.device];
    return source === undefined ? [] : [source, ...listPowerSourcesOf(world, source)];
  });
  return chains[0]?.find((source) => chains.every((chain) => chain.includes(source)))?.name;
}

function getWeakness(finding: Finding): Weakness | undefined {
  if (finding.kind === 'weakness' || finding.kind === 'exposure') return finding.weakness;
  return finding.kind === 'openProblem' && finding.problem.kind === 'weakness' ? finding.problem : undefined;
}

/** Tells two cords on the same power source from a missing second cord (F5). */
export function withSharedSource(session: Session, finding: Finding): Finding {
  const { weakness, subject: device = '' } = getWeakness(finding) ?? {};
  if (weakness !== 'singleFeed') return finding;
  const world = finding.kind === 'exposure' ? getWorldAt(session, finding.at ?? 0) : session.frame().world;
  const source = findSharedSource(world, device);
  return source === undefined ? finding : { ...finding, sharedSource: { device, source } };
}
