// A gate says when a planned step is due, in terms that still hold if the trainee works more slowly than the plan.
import { type Command, validateCommand, type World } from '#domain';
import { findMetTime, findOccurrenceTime, listMetObjectives, listOccurrences } from './milestones.ts';
import type { Gate } from './plan-types.ts';
import { isAtRest, restDegrees } from './rest.ts';

/** Returns the time of the latest milestone that a step needs, or null if one is still to come. */
function findStart(
  world: World,
  gate: Pick<Gate, 'objectives' | 'occurrences'>,
  since: number,
): number | null {
  const times = [
    ...gate.objectives.map((id) => findMetTime(world, id)),
    ...gate.occurrences.map((id) => findOccurrenceTime(world, id)),
  ];
  return times.every((time) => time !== null) ? Math.max(since, ...times) : null;
}

/** Returns the end of a gate's delay, or null if it has not begun. `since` is the time of the previous step. */
export function findDelayEnd(world: World, gate: Gate, since: number): number | null {
  const start = findStart(world, gate, since);
  return start === null ? null : start + gate.delayMs;
}

export const isOpen = (world: World, gate: Gate, command: Command, since: number): boolean =>
  world.now >= (findDelayEnd(world, gate, since) ?? Infinity) &&
  isAtRest(world, gate.rest) &&
  validateCommand(world, command).ok;

/**
 * Returns the loosest gate that opens in this world and in none of the earlier ones since the previous step. It
 * has a delay only if nothing visible marks the end of the wait.
 */
export function deriveGate(world: World, earlier: readonly World[], command: Command, since: number): Gate {
  const milestones = { objectives: listMetObjectives(world), occurrences: listOccurrences(world) };
  const gate: Gate = { ...milestones, rest: 'none', delayMs: 0, waitedMs: world.now - since };
  const early = earlier.filter((one) => one.now < world.now && isOpen(one, gate, command, since));
  const rest = restDegrees.find(
    (one) => isAtRest(world, one) && !early.some((other) => isAtRest(other, one)),
  );
  return rest === undefined
    ? { ...gate, delayMs: world.now - (findStart(world, gate, since) ?? since) }
    : { ...gate, rest };
}
