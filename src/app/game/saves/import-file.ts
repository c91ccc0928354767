import { levelIndex, loadLevel } from 'virtual:levels';
import { describeSaveFileError } from '#content';
import { i18n, loadTranslations, t, translate } from '#i18n';
import { err, isRecord, ok, type Result } from '#kernel';
import { resumeAnySave } from '#released';
import { replayHistory, restoreSessionFromLog, type SaveError, type SaveFile, type Session } from '#session';
import { mergeProgress } from '../../platform/progress/merge-progress.ts';
import { isProgressFile, parseProgressFile } from '../../platform/progress/parse-progress-file.ts';
import type { ProgressFile } from '../../platform/progress/progress-file.ts';
import { canPlayLevel } from '../../platform/routes/page-host.ts';
import { findSandboxId, isSandboxLevelId } from '../../platform/routes/sandbox-ids.ts';
import type { AppServices } from '../../platform/services.ts';
import { isCustomLevelId, toCustomLevelId } from '../../platform/store/custom-level-index.ts';
import {
  type RunRecord,
  readCurrentRun,
  writeArchivedRun,
  writeCurrentRun,
} from '../../platform/store/runs.ts';
import { getLevelTitleAndSummary } from '../../shell/level-title.ts';
import { isLocalLevel, sharesTitle } from '../custom-levels/level-identity.ts';
import { isHistoryPending } from '../history/prepare-history.ts';
import { replaceLevelRun } from '../level-runs.ts';

/** The outcome of importing a save or a progress file. */
export type ImportResult =
  /** A save was imported. The caller resumes it, or opens its debrief if the run has ended. */
  | { readonly kind: 'run'; readonly levelId: string; readonly hasEnded: boolean }
  | { readonly kind: 'progress'; readonly text: string }
  | { readonly kind: 'refused'; readonly text: string };

/** Imports a progress file or a save. The file is validated first, so an invalid file changes nothing. */
export async function importSaveOrProgress(text: string, services: AppServices): Promise<ImportResult> {
  // The error messages are in the game translations, which the title screen does not load.
  await loadTranslations();
  const value = parseJson(text);
  if (isProgressFile(value)) return importProgress(value, services);
  return importRun(value ?? text, services);
}

async function importRun(value: unknown, services: AppServices): Promise<ImportResult> {
  const opened = await openImportedSave(value, services);
  if (!opened.ok) return { kind: 'refused', text: t('app:import.runRefused', { problem: opened.error }) };
  const { session, levelId } = opened.value;
  const existing = await readCurrentRun(services.storage, levelId);
  // A sandbox run never ends, so it is archived to make way for the imported one.
  if (existing?.outcome === 'running' && !isSandboxLevelId(levelId)) {
    const { title } = getLevelTitleAndSummary(levelId, i18n.language, services.ownLevels.get());
    return { kind: 'refused', text: t('app:import.runExists', { level: title }) };
  }
  const { outcome } = session.frame().world.goal;
  await replaceLevelRun(services, session, value);
  return { kind: 'run', levelId, hasEnded: outcome !== 'running' };
}

/**
 * Imports a progress file's settings, medals, study data and custom levels. Each run is accepted or rejected
 * separately.
 */
async function importProgress(value: unknown, services: AppServices): Promise<ImportResult> {
  const file = parseProgressFile(value);
  if (file === null) return { kind: 'refused', text: t('app:import.progressVersion') };
  const { importStudyData } = await import('../../platform/progress/import-study-data.ts');
  await services.settings.change(() => file.settings);
  const ids = await importLevelsAndMedals(services, file);
  await importStudyData(services.storage, file.study);
  const warnings: string[] = [];
  for (const run of file.runs) {
    const opened = await openImportedSave(run.save, services, ids);
    if (opened.ok) {
      const { session, levelId } = opened.value;
      const save = levelId === session.level.id ? run.save : saveWithLevelId(session, levelId);
      await storeImportedRun(services, { ...run, levelId, save });
    } else {
      const { title } = getLevelTitleAndSummary(run.levelId, i18n.language, services.ownLevels.get());
      warnings.push(t('app:import.runLeftOut', { level: title, problem: opened.error }));
    }
  }
  const count = file.runs.length - warnings.length;
  return { kind: 'progress', text: [t('app:import.progressDone', { count }), ...warnings].join(' ') };
}

/**
 * Opens a save and finds the ID that its level has here, or returns a description of the problem.
 *
 * @param importedIds the IDs of custom levels that were imported with the save, by their IDs in the file
 */
async function openImportedSave(
  save: unknown,
  services: AppServices,
  importedIds: ReadonlyMap<string, string> = new Map(),
): Promise<Result<{ readonly session: Session; readonly levelId: string }, string>> {
  const savedId = isRecord(save) ? save['levelId'] : undefined;
  if (typeof savedId === 'string' && !canPlayLevel(savedId)) return err(t('app:import.notInPackage'));
  const builtIn = levelIndex.find(({ id }) => id === savedId);
  const level = builtIn === undefined ? null : await loadLevel(builtIn.id);
  const opened = await resumeAnySave(save, () => level);
  if (!opened.ok) return err(describeImportError(opened.error));
  const session = opened.value;
  // A long run is verified in a worker later, so that it opens without a wait.
  const replayed = isHistoryPending(session)
    ? null
    : session.savedHistory && replayHistory(session.savedHistory.request);
  if (replayed?.ok === false) return err(describeImportError(replayed.error));
  const levelId = importedIds.get(session.level.id) ?? (await findLevelId(services, session));
  return levelId === null ? err(t('app:import.levelMissing')) : ok({ session, levelId });
}

/** Returns the IDs that the file's custom levels have in this browser, by their IDs in the file. */
async function importLevelsAndMedals(
  services: AppServices,
  { levels, progress }: ProgressFile,
): Promise<ReadonlyMap<string, string>> {
  const canPlayCustomLevels = canPlayLevel(toCustomLevelId('any'));
  const hasLevels = levels.length > 0 && canPlayCustomLevels;
  const importer = hasLevels ? await import('../custom-levels/import-levels.ts') : null;
  const ids = (await importer?.addCustomLevels(services, levels)) ?? new Map<string, string>();
  // A medal whose custom level is not in the file was earned in a class, with a different level.
  const medals = Object.entries(progress.levels)
    .filter(([id]) => ids.has(id) || !(id in services.ownLevels.get()))
    .map(([id, result]) => [ids.get(id) ?? id, result] as const);
  const imported = { ...progress, levels: Object.fromEntries(medals) };
  await services.progress.change((current) => mergeProgress(current, imported));
  return ids;
}

function saveWithLevelId(session: Session, id: string): SaveFile {
  const { level, seed, log, world, ...state } = session.save();
  return restoreSessionFromLog({ ...level, id }, seed, log, world.now, state).save();
}

/** Stores an imported run. If the level has a run in progress, the imported run goes to the archive. */
async function storeImportedRun({ storage }: AppServices, run: RunRecord): Promise<void> {
  const existing = await readCurrentRun(storage, run.levelId);
  if (existing?.outcome === 'running') await writeArchivedRun(storage, run);
  else await writeCurrentRun(storage, run);
}

/** Returns the ID of a run's level, or null if this browser lacks that custom level or sandbox template. */
async function findLevelId(services: AppServices, session: Session): Promise<string | null> {
  const { id } = session.level;
  if (isSandboxLevelId(id)) return findSandboxId(id) === null ? null : id;
  // The author may have edited the level since the run was saved, so the same title is enough.
  const isKnown = !isCustomLevelId(id) || sharesTitle(session, services.ownLevels.get()[id]?.text);
  return isKnown || (await isLocalLevel(services, session)) ? id : null;
}

function parseJson(text: string): unknown {
  try {
    const value: unknown = JSON.parse(text);
    return isRecord(value) ? value : null;
  } catch {
    return null;
  }
}

/** The errors that mean that a file is damaged, as opposed to one from a different version or level. */
const DAMAGE_CODES: readonly SaveError['code'][] = ['notJson', 'malformed', 'actor', 'seal', 'hash'];

function describeImportError(error: SaveError): string {
  const problem = describeSaveFileError(error, translate);
  return DAMAGE_CODES.includes(error.code) ? t('app:import.invalidSave', { problem }) : problem;
}
