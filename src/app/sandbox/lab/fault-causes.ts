import { type FaultKind, faultSpecs, findAffectedObjectName, type PortId, type World } from '#domain';
import { canTraineeRepair, causeKindsByFault, isSwitchOrHub, listFaultComponents } from '#domain/selectors';
import { ms } from '#kernel';
import {
  type ActiveFault,
  findLogEntry,
  fullLog,
  isFaultPresent,
  listActiveFaults,
  type Session,
} from '#session';
import { formatFault } from '../fault-labels.ts';
import { findClues } from './find-clues.ts';
import { type LabCause, type LabWorlds, toDeclarableComponents, type UngradedCause } from './lab-cause.ts';
import { listFaultStateClues } from './state-clues.ts';

export const needsRepair = (world: World, fault: FaultKind, hit: string): boolean =>
  isFaultPresent(world, fault, hit) && !faultSpecs[fault].healed(world, hit);

/** Turns each active fault of a run into a cause, or says why it cannot be graded. */
export function listFaultCauses(
  run: Session,
  { start, unattended }: LabWorlds,
): readonly (LabCause | UngradedCause)[] {
  const present = run.frame().world;
  return listActiveFaults(present).map((active): LabCause | UngradedCause => {
    const { id, fault, target } = active;
    const summary = formatFault(start, active);
    const hit = findRepairTarget(present, active);
    if (![start, unattended].every((world) => needsRepair(world, fault, hit)))
      return { summary, reason: 'clearsAutomatically' };
    if (!canTraineeRepair(start, fault, hit)) return { summary, reason: 'noRepair' };
    const components = toDeclarableComponents(start, listFaultComponents(start, fault, target.kind, hit));
    if (components.length === 0) return { summary, reason: 'noComponent' };
    const before = findWorldBefore(run, id);
    const clues = findClues(
      run.level,
      { before, start, faultId: id },
      listFaultStateClues(start, fault, hit),
    );
    if (clues.length === 0) return { summary, reason: 'noSymptoms' };
    const fixed = [{ kind: 'initialFaultRepaired', faultKind: fault, target: hit }] as const;
    const kinds = causeKindsByFault[fault];
    const logIndex = fullLog(run).findLastIndex(
      ({ seq, command }) => seq === getSeq(id) && command.type === 'injectFault',
    );
    return { summary, kinds, components, clues, fixed, before, logIndex, injected: { ...active, hit } };
  });
}

/**
 * Returns the name of the object whose state shows that a fault is repaired. For a cable, that is not the end at
 * a switch or hub, because trainees can reconnect it to any free port there.
 */
function findRepairTarget(world: World, { id, fault, target }: ActiveFault): string {
  const hit = findAffectedObjectName(world, fault, target) ?? '';
  const isSwitchPort = (name: string) => {
    const port = world.entities.port[name as PortId];
    const device = port && world.entities.device[port.device];
    return port?.portKind !== 'inlet' && device !== undefined && isSwitchOrHub(device);
  };
  if (fault !== 'cable' || !isSwitchPort(hit)) return hit;
  const ends = world.events.flatMap(({ type, data, cause }) =>
    type === 'cable.disconnected' && cause.kind === 'fault' && cause.fault === id ? [data.from, data.to] : [],
  );
  return ends.find((end) => !isSwitchPort(end)) ?? hit;
}

/** A fault's ID ends with the number of its command. */
const getSeq = (faultId: string): number => Number(faultId.split(':').at(-1));

/** Returns the world just before a fault was injected. */
function findWorldBefore(run: Session, faultId: string): World {
  const copy = run.fork(run.frame().world.now);
  const seq = getSeq(faultId);
  // A fault from before an upgrade of the rules is no longer in the log.
  if (findLogEntry(run, seq)?.command.type === 'injectFault') copy.takeBack(seq);
  else copy.rewindTo(ms(0));
  return copy.frame().world;
}
