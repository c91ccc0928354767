import { advanceWorldTo, executeCommand, type World } from '#domain';
import { countAllAffectedUsers } from '#domain/selectors';
import { fullLog, getInitialWorld, type Session } from '#session';
import type { LabCause } from './lab-cause.ts';

/** Counts the users who would be affected at the start of the lab if some causes had never arisen. */
function countAffectedWithout(run: Session, start: World, omitted: readonly LabCause[]): number {
  let world = getInitialWorld(run.level, run.seed);
  for (const [index, entry] of fullLog(run).entries())
    if (omitted.every(({ logIndex }) => logIndex !== index))
      world = executeCommand(advanceWorldTo(world, entry.at), { ...entry, actor: 'trainee:1' }).world;
  return countAllAffectedUsers(advanceWorldTo(world, start.now));
}

/**
 * Puts the causes of an outage first, and marks the others as additional problems. A cause is part of the outage if
 * fewer users would be affected without it, or if it would affect users without the other causes.
 */
export function rankCauses(run: Session, start: World, causes: readonly LabCause[]): readonly LabCause[] {
  if (causes.length < 2 || countAllAffectedUsers(start) === 0) return causes;
  const count = (omitted: readonly LabCause[]) => countAffectedWithout(run, start, omitted);
  const [withAll, withNone] = [count([]), count(causes)];
  const roots = causes.filter(
    (cause) =>
      cause.logIndex < 0 ||
      count([cause]) < withAll ||
      count(causes.filter(({ logIndex }) => logIndex !== cause.logIndex)) > withNone,
  );
  if (roots.length === 0) return causes;
  const others = causes.filter((cause) => !roots.includes(cause));
  return [...roots, ...others.map((cause) => ({ ...cause, isAdditional: true }))];
}
