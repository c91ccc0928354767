import { formatCertificateNumber } from '#exam';
import { i18n, loadTranslations, t } from '#i18n';
import { isRecord } from '#kernel';
import { mergeStudyRecords, parseEvidence } from '../../platform/progress/merge-records.ts';
import { isProgressFile, parseProgressFile } from '../../platform/progress/parse-progress-file.ts';
import type { ExamRecord } from '../../platform/progress/stored-exam.ts';
import { readLmsPackage } from '../../platform/routes/page-host.ts';
import type { AppServices } from '../../platform/services.ts';
import {
  addToArchive,
  type RunRecord,
  readArchivedRuns,
  readCurrentRun,
  restoreArchivedRun,
} from '../../platform/store/runs.ts';
import { getLevelTitleAndSummary } from '../../shell/level-title.ts';
import { archiveLevelRun } from '../level-runs.ts';
import { closeGame } from '../run-actor.ts';
import { isSameSave } from './compare-runs.ts';
import { importProgress } from './import-progress.ts';
import { hasLevelOf, openImportedSave } from './open-imported-save.ts';

/** The save is the level's current run. The caller resumes it, or opens its debrief if the run has ended. */
export interface ImportedRun {
  readonly kind: 'run';
  readonly levelId: string;
  readonly hasEnded: boolean;
}

/** The outcome of importing a save, an evidence file or a progress file. */
export type ImportResult =
  | ImportedRun
  /** The level has a different run, so the save was archived. `open` swaps the two. */
  | { readonly kind: 'archived'; readonly text: string; readonly open: () => Promise<ImportedRun> }
  | { readonly kind: 'evidence'; readonly examId: string; readonly number: string }
  | { readonly kind: 'progress' | 'refused'; readonly text: string };

/** Imports a file without replacing newer work. An invalid file changes nothing. */
export async function importSaveOrProgress(text: string, services: AppServices): Promise<ImportResult> {
  // The error messages are in the game translations, which the title screen does not load.
  await loadTranslations();
  const value = parseJson(text);
  if (value?.['format'] === 'cluster-room-evidence') return importEvidence(value, services);
  if (!isProgressFile(value)) return importRun(value ?? text, services);
  const file = parseProgressFile(value);
  if (file === null) return { kind: 'refused', text: t('app:import.progressVersion') };
  const { runCount: count, warnings } = await importProgress(services, file);
  return { kind: 'progress', text: [t('app:import.progressDone', { count }), ...warnings].join(' ') };
}

const refuse = (problem: string): ImportResult => ({
  kind: 'refused',
  text: t('app:import.runRefused', { problem }),
});

/** A save does not record when it was played, so it takes the place of another run only at the user's request. */
async function importRun(save: unknown, services: AppServices): Promise<ImportResult> {
  const { storage } = services;
  const opened = await openImportedSave(save);
  if (!opened.ok) return refuse(opened.error);
  if (!(await hasLevelOf(services, opened.value))) return refuse(t('app:import.levelMissing'));
  const levelId = opened.value.level.id;
  const { outcome } = opened.value.frame().world.goal;
  const at = Date.now();
  const run: RunRecord = { version: 1, levelId, save, outcome, hints: {}, joined: [], updatedAt: at };
  const imported: ImportedRun = { kind: 'run', levelId, hasEnded: outcome !== 'running' };
  // An open game can be ahead of its stored run.
  await closeGame(services);
  const current = await readCurrentRun(storage, levelId);
  if (current !== null && isSameSave(current, run)) return imported;
  const known = (await readArchivedRuns(storage, levelId)).find((one) => isSameSave(one.run, run));
  const archived = known ?? { key: await addToArchive(storage, levelId, run, at), at, run };
  const open = async () => {
    await archiveLevelRun(services, levelId, () => restoreArchivedRun(storage, archived));
    return imported;
  };
  if (current === null) return open();
  const { title } = getLevelTitleAndSummary(levelId, i18n.language, services.ownLevels.get());
  return { kind: 'archived', text: t('app:import.runArchived', { level: title }), open };
}

async function importEvidence(value: unknown, { storage }: AppServices): Promise<ImportResult> {
  const evidence = parseEvidence(value);
  if (evidence === null) return refuse(t('app:import.invalidEvidence'));
  if (evidence.version === 2) return refuse(t('app:import.hostedEvidence'));
  if (readLmsPackage() !== null) return refuse(t('app:import.examsLeftOut'));
  const { exam, begunAt, finishedAt, result } = evidence;
  const number = formatCertificateNumber(evidence);
  const past = [{ number, finishedAt, points: result.points, isPassed: result.isPassed }];
  await mergeStudyRecords(storage, {
    [`evidence:${number}`]: evidence,
    [`exam:${exam.id}`]: { version: 1, begun: [begunAt], running: null, past } satisfies ExamRecord,
  });
  return { kind: 'evidence', examId: exam.id, number };
}

function parseJson(text: string): Readonly<Record<string, unknown>> | null {
  try {
    const value: unknown = JSON.parse(text);
    return isRecord(value) ? value : null;
  } catch {
    return null;
  }
}
