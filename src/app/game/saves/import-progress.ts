import { i18n, t } from '#i18n';
import type { Result } from '#kernel';
import { mergeProgress } from '../../platform/progress/merge-progress.ts';
import { mergeSettings, mergeStudyRecords } from '../../platform/progress/merge-records.ts';
import { parseExportedLevels, parseExportedRun } from '../../platform/progress/parse-progress-file.ts';
import type { Progress } from '../../platform/progress/progress.ts';
import type { ProgressFile } from '../../platform/progress/progress-file.ts';
import { findNewAttempt, parseExamRecord } from '../../platform/progress/stored-exam.ts';
import { canPlayLevel, readLmsPackage } from '../../platform/routes/page-host.ts';
import type { AppServices } from '../../platform/services.ts';
import { toCustomLevelId } from '../../platform/store/custom-level-index.ts';
import type { RunRecord } from '../../platform/store/runs.ts';
import { findKeyRule } from '../../platform/store/store-keys.ts';
import { getLevelTitleAndSummary } from '../../shell/level-title.ts';
import { closeGame } from '../run-actor.ts';
import {
  findImportedId,
  importArchivedRun,
  importCurrentRun,
  importLabRun,
  type LevelIds,
} from './import-runs.ts';

export interface ImportSummary {
  /** The number of the file's current runs that this browser now has. */
  readonly runCount: number;
  /** A sentence for each part of the file that was skipped. */
  readonly warnings: readonly string[];
}

/** Merges a progress file into this browser by the rules in `storeKeys`. Each run is accepted or skipped separately. */
export async function importProgress(services: AppServices, file: ProgressFile): Promise<ImportSummary> {
  // An open game can be ahead of its stored run.
  await closeGame(services);
  await services.settings.change((mine) => mergeSettings(mine, file.settings));
  const ids = await importCustomLevels(services, file.levels);
  await importResults(services, file.progress, ids);
  const warnings = new Set<string>();
  const accept = ({ levelId }: RunRecord, result: Result<null, string>) => {
    const { title } = getLevelTitleAndSummary(levelId, i18n.language, services.ownLevels.get());
    if (!result.ok) warnings.add(t('app:import.runLeftOut', { level: title, problem: result.error }));
    return result.ok;
  };
  let runCount = 0;
  for (const run of file.runs) if (accept(run, await importCurrentRun(services, run, ids))) runCount += 1;
  for (const one of file.archivedRuns) accept(one.run, await importArchivedRun(services, one, ids));

  const study = selectStudyRecords(file.study, ids);
  if (Object.keys(study).length < Object.keys(file.study).length) warnings.add(t('app:import.examsLeftOut'));
  await mergeStudyRecords(services.storage, study);
  const readExam = async (id = '') => parseExamRecord(await services.storage.read(`exam:${id}`));
  for (const [key, value] of Object.entries(study)) {
    const [kind, examId, seed] = key.split(':');
    if (kind === 'exam' && findNewAttempt(await readExam(examId), parseExamRecord(value)) !== null)
      warnings.add(t('app:import.examInProgress'));
    const rule = findKeyRule(key);
    if (rule?.field !== 'study' || rule.merge !== 'continuedRun') continue;
    // An exam's labs are needed only while that attempt is in progress.
    if (kind === 'exam-room' && `${(await readExam(examId)).running?.sitting.seed}` !== seed) continue;
    for (const run of parseExportedRun(value)) accept(run, await importLabRun(services, key, run));
  }
  return { runCount, warnings: [...warnings] };
}

/**
 * Adds the untrusted result of `exportCustomLevels` without replacing any level. A different level with the same ID
 * gets a suffix.
 */
export async function importCustomLevels(services: AppServices, exported: unknown): Promise<LevelIds> {
  const levels = parseExportedLevels(exported);
  if (levels.length === 0 || !canPlayLevel(toCustomLevelId('any'))) return new Map();
  return (await import('../custom-levels/import-levels.ts')).addCustomLevels(services, levels);
}

async function importResults(services: AppServices, progress: Progress, ids: LevelIds): Promise<void> {
  // A medal whose custom level is not in the file was earned in a class, with a different level.
  const medals = Object.entries(progress.levels)
    .filter(([id]) => ids.has(id) || !(id in services.ownLevels.get()))
    .map(([id, result]) => [findImportedId(ids, id) ?? id, result] as const);
  const { position: _track, shortCoursePosition: _core, ...results } = progress;
  await services.progress.change((mine) => {
    const hasPosition = (mine.position ?? mine.shortCoursePosition) !== undefined;
    return mergeProgress(mine, { ...(hasPosition ? results : progress), levels: Object.fromEntries(medals) });
  });
}

/** Returns the records that this page can accept, under the keys that they have in this browser. */
function selectStudyRecords(study: ProgressFile['study'], ids: LevelIds): ProgressFile['study'] {
  const isLmsPackage = readLmsPackage() !== null;
  const entries = Object.entries(study).flatMap(([key, value]) => {
    const rule = findKeyRule(key);
    if (isLmsPackage && rule?.field === 'study' && rule.isExamData) return [];
    return [[key.replace(/own\.[^:]+$/, (id) => findImportedId(ids, id) ?? id), value] as const];
  });
  return Object.fromEntries(entries);
}
