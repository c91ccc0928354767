/* What the archived engines still decide: the results of runs that were played under them, and a stored level's par. */
import { findCountedAttempt, type ScoreReport, simVersion } from '#domain';
import { invariant } from '#kernel';
import type { CompiledLevel } from '#levels';
import {
  closeOpenIncident,
  FIRST_RECORDED_RULES_VERSION,
  getLevelActivity,
  getReferenceRun,
  instantiateLevel,
  type Session,
} from '#session';
import { loadArchivedEngine } from './load-archive.ts';
import { openAnySave } from './open-any-save.ts';

/** The archived engine's session behind each replayed run that has not been continued under the current rules. */
export const archivedSessions = new WeakMap<Session, Session>();

/** Does what `closeOpenIncident` did in each release. The worlds of the first ones lack some of its fields. */
function closeArchivedSession(session: Session): void {
  const { world } = session.frame();
  const attempt = findCountedAttempt(world)?.number;
  if (world.goal.closesBy) session.advanceTo(world.goal.closesBy);
  const command =
    attempt === undefined
      ? ({ type: 'closeIncident' } as const)
      : ({ type: 'submitDesign', attempt } as const);
  const { goal } = session.frame().world;
  // Rules version 11 kept this time with the incident.
  const { wrapUpFrom } = { ...goal.incident, ...goal };
  if (attempt !== undefined || typeof wrapUpFrom === 'number') session.submit(command);
}

/** Closes a copy of a run as it stands, under the rules with which it was last played. */
export async function closeAsItStands(
  run: Session,
): Promise<{ readonly session: Session; readonly report: ScoreReport }> {
  const { now, goal } = run.frame().world;
  if (goal.outcome !== 'running') return { session: run, report: run.report() };
  const archived = archivedSessions.get(run);
  const copy = (archived ?? run).fork(now);
  if (archived === undefined) {
    closeOpenIncident(copy);
    return { session: copy, report: copy.report() };
  }
  closeArchivedSession(copy);
  const migrated = await openAnySave(copy.save(), () => run.level);
  invariant(migrated.ok, 'a run that has been migrated can be migrated again');
  return { session: migrated.value, report: copy.report() };
}

/** Whether a report that arrived shortly after a lab's cutoff counted under a rules version. */
export const hadReportGrace = (rules: number): boolean => rules >= 14;

/**
 * Gives a stored level the par of its own release if its solution no longer works.
 *
 * @param rules the rules version with which the class or exam session stored the level
 */
export async function withArchivedPar(
  stored: CompiledLevel,
  seed: number,
  rules = FIRST_RECORDED_RULES_VERSION,
): Promise<CompiledLevel> {
  if (rules === simVersion || getLevelActivity(stored).score !== 'downtime') return stored;
  const level = instantiateLevel(stored, seed);
  if (level.setup.objectives.length === 0 || getReferenceRun({ level, seed }) !== null) return stored;
  const par = (await loadArchivedEngine(rules))?.medalCriteria(stored, seed).floorUserMs ?? null;
  return par === null ? stored : { ...level, archivedParUserMs: par };
}
