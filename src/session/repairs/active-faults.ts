import {
  type FaultKind,
  type FaultOnTarget,
  type FaultTarget,
  faultSpecs,
  findAffectedObjectName,
  type World,
} from '#domain';
import { findDeviceByName, findNodeByName } from '#domain/selectors';

/** A fault that is still in effect. */
export interface ActiveFault extends FaultOnTarget {
  /** The ID under which the fault appears as the cause of events. */
  readonly id: string;
}

/** Whether the named object currently shows the effect of a fault. */
export function isFaultPresent(world: World, fault: FaultKind, hit: string): boolean {
  const { isPresent, healed } = faultSpecs[fault];
  return isPresent?.(world, hit) ?? !healed(world, hit);
}

/** Builds a target from the name in a `fault.struck` event. */
function toTarget(world: World, fault: FaultKind, hit: string): FaultTarget {
  const { hits } = faultSpecs[fault];
  const isDevice = findNodeByName(world, hit) === undefined && findDeviceByName(world, hit) !== undefined;
  const kind = hits.includes('device') && isDevice ? 'device' : hits[0];
  if (kind === 'cluster') return { kind };
  return (kind === 'disk' ? { kind, letter: hit } : { kind, [kind]: hit }) as FaultTarget;
}

/** Lists the faults in effect, oldest first. Reads events, because an upgrade of the rules resets the log. */
export function listActiveFaults(world: World): readonly ActiveFault[] {
  const latest = new Map<string, ActiveFault>();
  for (const event of world.events) {
    if (event.type !== 'fault.struck') continue;
    const { fault: id, hit } = event.data;
    const fault = event.data.faultKind as FaultKind;
    const target = toTarget(world, fault, hit);
    if (findAffectedObjectName(world, fault, target) !== null && isFaultPresent(world, fault, hit))
      latest.set(`${fault}:${hit}`, { id, fault, target });
  }
  return [...latest.values()];
}
