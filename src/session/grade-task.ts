import type { World } from '#domain';
import { invariant, ms } from '#kernel';
import type { PropertyMatcher, PropertyValue, TaskCondition } from '#levels';
import { getInitialWorld } from './initial-world.ts';
import type { Session } from './session-types.ts';
import { describeBySubject } from './task-state.ts';

/**
 * Operations in progress get this long to finish before a task is graded. The candidate does not have to wait
 * for them, and cannot hide an outage by finishing before it starts.
 */
const SETTLE_MS = 60 * 60_000;

export interface TaskResult {
  readonly isSolved: boolean;
  readonly checks: readonly { readonly id: string; readonly isMet: boolean }[];
}

/** Grades a performance task on its current state. The session is not changed. */
export function gradeTask(session: Session): TaskResult {
  const { now } = session.frame().world;
  const settled = session.fork(now);
  settled.advanceTo(ms(now + SETTLE_MS));
  const { world } = settled.frame();
  const start = getInitialWorld(session.level, session.seed);
  const checks = (session.level.task?.checks ?? []).map(({ id, conditions }) => ({
    id,
    // A hosted exam sends the checks without their conditions.
    isMet: conditions.length > 0 && conditions.every((condition) => holds(condition, world, start)),
  }));
  return { isSolved: checks.length > 0 && checks.every(({ isMet }) => isMet), checks };
}

/** Returns the parts of a run's report that an exam grades. `isSolved` is present for a performance task. */
export function getExamReport(session: Session) {
  const { medal, objectives } = session.report();
  const task = session.level.task === undefined ? {} : { isSolved: gradeTask(session).isSolved };
  return { medal, objectives, ...task };
}

function holds({ of, name, has }: TaskCondition, world: World, start: World): boolean {
  const state = describeBySubject[of](world, name, start);
  if (state === undefined) return false;
  return Object.entries(has).every(([property, matcher]) => {
    const value = state[property];
    invariant(value !== undefined, `${of} has no property "${property}"`);
    return matches(value, matcher, describeBySubject[of](start, name, start)?.[property]);
  });
}

const normalize = (value: PropertyValue | undefined): string => JSON.stringify(value ?? null).toLowerCase();
const toList = (value: PropertyValue): readonly string[] => [value].flat().map(normalize);

function matches(
  value: PropertyValue,
  matcher: PropertyMatcher,
  initial: PropertyValue | undefined,
): boolean {
  const equals = (other: PropertyValue | undefined) => normalize(value) === normalize(other);
  if (typeof matcher !== 'object' || 'length' in matcher) return equals(matcher);
  if ('oneOf' in matcher) return matcher.oneOf.some(equals);
  if ('anyOrder' in matcher)
    return toList(value).toSorted().join() === toList(matcher.anyOrder).toSorted().join();
  if ('includes' in matcher) return toList(value).includes(normalize(matcher.includes));
  if ('startsWith' in matcher)
    return String(value).toLowerCase().startsWith(matcher.startsWith.toLowerCase());
  if ('atLeast' in matcher) return Number(value) >= matcher.atLeast;
  return equals(initial);
}
