import { currentRulesMigrationPlan, type RulesMigrationPlan } from '#domain';
import { ok, type Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import {
  continueSession,
  openSave,
  resumeSave,
  type SaveError,
  type SaveFileV1,
  type Session,
  upgradeVersion1Save,
} from '#session';
import { loadArchivedEngine, loadFirstRelease } from './load-archive.ts';

type Opened = Result<Session, SaveError>;
type FindLevel = (id: string) => CompiledLevel | null;

/** Errors after which the first release's engine may still be able to open the save. */
const NEEDS_ARCHIVE: readonly SaveError['code'][] = ['simVersion', 'level', 'levelChanged', 'hash'];

/** Opens a save from any release. Under the current rules, it replays the log to verify the run. */
export const openAnySave = (
  json: unknown,
  findLevel: FindLevel,
  rules: RulesMigrationPlan = currentRulesMigrationPlan,
): Promise<Opened> => openWith(openSave, json, findLevel, rules);

/** Opens a save from any release for play. Under the current rules, it resumes without replaying the log. */
export const resumeAnySave = (json: unknown, findLevel: FindLevel): Promise<Opened> =>
  openWith(resumeSave, json, findLevel, currentRulesMigrationPlan);

/** An unfinished run keeps the medal criteria that it started with. */
async function openWith(
  open: typeof openSave,
  json: unknown,
  findLevel: FindLevel,
  rules: RulesMigrationPlan,
): Promise<Opened> {
  const opened = open(json, findLevel, rules);
  if (opened.ok) return ok(await withOriginalMedalCriteria(opened.value));
  if (!NEEDS_ARCHIVE.includes(opened.error.code)) return opened;
  const save = (typeof json === 'string' ? JSON.parse(json) : json) as SaveFileV1;
  if (save.version !== 1 || save.simVersion !== 9) return opened;
  // Saves from the first release contain no world, so its engine has to rebuild one from the log.
  const { liveThrough } = await loadFirstRelease();
  const snapshot = liveThrough(save);
  return snapshot.ok ? openSave(upgradeVersion1Save(save, snapshot.value), findLevel, rules) : snapshot;
}

/** Attaches the previous rules' medal criteria to a session that has just been migrated for the first time. */
export async function withOriginalMedalCriteria(
  session: Session,
  resume = continueSession,
): Promise<Session> {
  const { base, level, seed } = session;
  const { world } = session.frame();
  const isJustMigrated = base?.world === world && base.rules !== world.simVersion;
  if (!isJustMigrated || base.criteria !== undefined || world.goal.outcome !== 'running') return session;
  // A sandbox has no medal. Calculating its par would simulate it up to its time limit of a century.
  if (level.setup.objectives.length === 0 && level.task === undefined) return session;
  const engine = await loadArchivedEngine(base.rules);
  if (engine === null) return session;
  const criteria = engine.medalCriteria(level, seed);
  // The session can be an archived engine's, which has no `workspace`.
  const state = { report: null, takenBack: session.takenBack(), workspace: session.save().workspace };
  return resume(level, seed, { ...base, criteria }, state);
}
