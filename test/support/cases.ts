import { readdirSync } from 'node:fs';
import type { Command } from '#domain';
import { isWrappingUp, listCauseComponents } from '#domain/selectors';
import { ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { createSession, getLevelActivity, instantiateLevel, type Session } from '#session';
import { listPossibleCauses } from '../../src/authoring/validate-clues.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { play, type Solution, solutionOf } from './class/solution.ts';

/** The IDs of the built-in levels that declare causes. */
export const caseIds = readdirSync(new URL('../../levels/', import.meta.url)).filter(
  (name) => /^\d/.test(name) && getBuiltInLevel(name).setup.causes !== undefined,
);

/** Returns the first seed whose run includes the cause. */
export function findSeedWithCause(level: CompiledLevel, causeId: string): number {
  for (let seed = 1; seed <= 1000; seed++)
    if (listPossibleCauses(instantiateLevel(level, seed)).some(({ id }) => id === causeId)) return seed;
  throw new Error(`No seed of ${level.id} includes the cause ${causeId}.`);
}

/** Returns the first seed that selects the variant. */
export function findSeedWithVariant(level: CompiledLevel, variant: string): number {
  for (let seed = 1; seed <= 1000; seed++)
    if (instantiateLevel(level, seed).drawn?.includes(variant)) return seed;
  throw new Error(`No seed of ${level.id} selects the variant ${variant}.`);
}

/** The reference solution, without the command that closes the incident. */
export function unclosedSolutionOf(level: CompiledLevel, seed: number): Solution {
  const { entries, endMs } = solutionOf(level, seed);
  return { entries: entries.filter(({ command }) => command.type !== 'closeIncident'), endMs };
}

/** A case whose repairs are complete and whose incident is still open. */
export function wrappingUpSession(levelId: string, seed: number, first: readonly Command[] = []): Session {
  const level = getBuiltInLevel(levelId);
  const session = createSession({ level, seed });
  for (const command of first) session.submit(command);
  play(session, unclosedSolutionOf(level, seed));
  if (!isWrappingUp(session.frame().world)) throw new Error(`${levelId} has not reached the wrap-up`);
  return session;
}

/** A case one second before its last objective is met. */
export function sessionBeforeWrapUp(levelId: string, seed: number): Session {
  const session = wrappingUpSession(levelId, seed);
  return session.fork(ms((session.frame().world.goal.wrapUpFrom ?? 0) - 1000));
}

/** The command that closes the incident with a correct diagnosis. */
export function correctReportFor(session: Session) {
  const causes = session.frame().world.goal.incident?.causes ?? [];
  const root = causes.find(({ role, occurredAt }) => role === 'root' && occurredAt !== null);
  const component = root && listCauseComponents(root)[0];
  if (root === undefined || component === undefined) throw new Error(`${session.level.id} has no root cause`);
  return { type: 'closeIncident', component, cause: root.kind } as const;
}

/** The reference solution. In a case, it ends with a correct diagnosis. `extras` come first. */
export function diagnosedSolutionOf(
  level: CompiledLevel,
  seed: number,
  extras: readonly Command[] = [],
): Solution {
  const solution = solutionOf(level, seed, extras);
  if (!getLevelActivity(level).hasDiagnosis) return solution;
  const command = correctReportFor(play(createSession({ level, seed }), solution));
  const entries = solution.entries.map((one) =>
    one.command.type === 'closeIncident' ? { ...one, command } : one,
  );
  return { ...solution, entries };
}
