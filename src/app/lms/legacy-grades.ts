import { gradeRun } from '#exam';
import type { GradeRecord, LabGrade, LmsPackageConfig, ScormResult } from '#lms';
import type { SaveFile } from '#session';
import { getLevelProgress, parseProgress } from '../platform/progress/progress.ts';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';
import { readCurrentRun, writeGradedRun } from '../platform/store/runs.ts';
import { levelNumber } from '../shell/level-title.ts';
import { GRADES_KEY, parseGradeRecord } from './package-attempt.ts';

/** The levels that were added after the last release whose packages had no grade record. */
const LATER_LEVELS = [
  '51-cable-the-cluster',
  '52-prepare-the-nodes',
  '53-create-the-cluster',
  '54-install-exchange',
];

/** Returns the grades that packages without a grade record derived from medals and the latest runs. */
export async function readLegacyGrades(
  store: KeyValueStore,
  levels: readonly string[],
): Promise<GradeRecord> {
  const progress = parseProgress(await store.read('progress'));
  const labs: Record<string, LabGrade> = {};
  for (const id of levels) {
    const { medal } = getLevelProgress(progress, id);
    const run = await readCurrentRun(store, id);
    if (medal === 'none' && run === null) continue;
    const save = run?.save as Partial<SaveFile> | undefined;
    const objectives = save?.world?.goal.objectives.map(({ metAt }) => ({ metAtMs: metAt })) ?? [];
    const status = medal !== 'none' ? 'passed' : run?.outcome === 'lost' ? 'failed' : undefined;
    labs[id] = { points: gradeRun({ medal, objectives }), runs: 1, ...(status && { status }) };
  }
  const exempt = levels.filter((id) => LATER_LEVELS.includes(id));
  return { policy: 1, labs, ...(exempt.length > 0 && { exempt }) };
}

/**
 * Creates an attempt's grade record if it has none. An attempt that began in a package without grade records
 * keeps its grades, its policy and its levels, and its unfinished runs remain graded.
 */
export async function createGradeRecord(
  store: KeyValueStore,
  config: LmsPackageConfig,
  recorded: ScormResult,
): Promise<void> {
  if (config.exam !== null) return;
  const stored = await store.read(GRADES_KEY);
  const record =
    stored === undefined ? await startGradeRecord(store, config, recorded) : parseGradeRecord(stored);
  const updated = exemptAddedLevels(record, config.levels);
  if (stored === undefined || updated !== record) await store.write(GRADES_KEY, updated);
}

/** The last level of the first release that had grade records. */
const FIRST_NEWEST_LEVEL = 54;

/** Keeps the new levels of a replacement package from lowering a grade that was earned without them. */
function exemptAddedLevels(record: GradeRecord, levels: readonly string[]): GradeRecord {
  const added = levels.filter((id) => levelNumber(id) > (record.newestLevel ?? FIRST_NEWEST_LEVEL));
  if (added.length === 0) return record;
  const hasBegun = levels.some((id) => id in record.labs);
  return {
    ...record,
    newestLevel: Math.max(...added.map(levelNumber)),
    ...(hasBegun && { exempt: [...(record.exempt ?? []), ...added] }),
  };
}

async function startGradeRecord(
  store: KeyValueStore,
  { levels, grading = 1 }: LmsPackageConfig,
  recorded: ScormResult,
): Promise<GradeRecord> {
  const legacy = await readLegacyGrades(store, levels);
  for (const id of Object.keys(legacy.labs)) {
    const run = await readCurrentRun(store, id);
    if (run?.outcome === 'running') await writeGradedRun(store, run);
  }
  const hasBegun = recorded.grade > 0 || Object.keys(legacy.labs).length > 0;
  return hasBegun ? legacy : { policy: grading, labs: {} };
}
