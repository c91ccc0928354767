import { levelIndex, loadLevel } from 'virtual:levels';
import { describeSaveFileError } from '#content';
import { i18n, loadTranslations, t, translate } from '#i18n';
import type { CompiledLevel } from '#levels';
import { openAnySave } from '#released';
import { mergeProgress } from '../progress/merge-progress.ts';
import { isProgressFile, parseProgressFile } from '../progress/parse-progress-file.ts';
import { findDesignByLevelId, isSandboxLevelId } from '../routes/sandbox-designs.ts';
import type { AppServices } from '../services/services.ts';
import { getLevelTitleAndSummary } from '../shell/level-title.ts';
import { isCustomLevelId } from '../store/custom-level-index.ts';
import { isRecord } from '../store/parse.ts';
import { type RunRecord, readCurrentRun, writeArchivedRun, writeCurrentRun } from '../store/runs.ts';
import { replaceCurrentRun } from './active-game.ts';

/** The outcome of importing a save or a progress file. */
export type ImportResult =
  /** A save was imported. The caller resumes it, or opens its debrief if the run has ended. */
  | { readonly kind: 'run'; readonly levelId: string; readonly hasEnded: boolean }
  | { readonly kind: 'progress'; readonly text: string }
  | { readonly kind: 'refused'; readonly text: string };

/** Imports a progress file or a save. The file is validated first, so an invalid file changes nothing. */
export async function importSaveOrProgress(text: string, services: AppServices): Promise<ImportResult> {
  // The error messages are in the game translations, which the title screen does not load.
  await loadTranslations('game');
  const value = parseJson(text);
  if (isProgressFile(value)) return importProgress(value, services);
  return importRun(value ?? text, services);
}

async function importRun(value: unknown, services: AppServices): Promise<ImportResult> {
  const levels = await loadAllLevels();
  const opened = await openAnySave(value, (id) => levels.get(id) ?? null);
  if (!opened.ok) {
    return {
      kind: 'refused',
      text: t('app:import.runRefused', { problem: describeSaveFileError(opened.error, translate) }),
    };
  }
  const session = opened.value;
  const levelId = session.level.id;
  if (isLevelMissing(services, levelId)) {
    return { kind: 'refused', text: t('app:import.runRefused', { problem: t('app:import.levelMissing') }) };
  }
  const existing = await readCurrentRun(services.storage, levelId);
  // A sandbox run never ends, so it is archived to make way for the imported one.
  if (existing?.outcome === 'running' && !isSandboxLevelId(levelId)) {
    const { title } = getLevelTitleAndSummary(levelId, i18n.language, services.ownLevels.get());
    return { kind: 'refused', text: t('app:import.runExists', { level: title }) };
  }
  const { outcome } = session.frame().world.goal;
  await replaceCurrentRun(services, session, value);
  return { kind: 'run', levelId, hasEnded: outcome !== 'running' };
}

/**
 * Imports a progress file's settings, medals, study data and custom levels. Each run is accepted or rejected
 * separately.
 */
async function importProgress(value: unknown, services: AppServices): Promise<ImportResult> {
  const file = parseProgressFile(value);
  if (file === null) return { kind: 'refused', text: t('app:import.progressVersion') };
  const { importStudyData } = await import('../progress/import-study-data.ts');
  await services.settings.change(() => file.settings);
  await services.progress.change((current) => mergeProgress(current, file.progress));
  await importStudyData(services.storage, file.study);
  if (file.levels.length > 0) {
    const { importLevelsFromProgressFile: addLevels } = await import('../custom-levels/import-levels.ts');
    await addLevels(services, file.levels);
  }
  const levels = await loadAllLevels();
  const warnings: string[] = [];
  let count = 0;
  for (const run of file.runs) {
    const opened = await openAnySave(run.save, (id) => levels.get(id) ?? null);
    if (opened.ok && !isLevelMissing(services, opened.value.level.id)) {
      await storeImportedRun(services, { ...run, levelId: opened.value.level.id });
      count += 1;
    } else {
      const problem = opened.ok
        ? t('app:import.levelMissing')
        : describeSaveFileError(opened.error, translate);
      warnings.push(
        t('app:import.runLeftOut', {
          level: getLevelTitleAndSummary(run.levelId, i18n.language, services.ownLevels.get()).title,
          problem,
        }),
      );
    }
  }
  return { kind: 'progress', text: [t('app:import.progressDone', { count }), ...warnings].join(' ') };
}

/** Stores an imported run. If the level has a run in progress, the imported run goes to the archive. */
async function storeImportedRun({ storage }: AppServices, run: RunRecord): Promise<void> {
  const existing = await readCurrentRun(storage, run.levelId);
  if (existing?.outcome === 'running') await writeArchivedRun(storage, run);
  else await writeCurrentRun(storage, run);
}

/** Whether the ID refers to a custom level or sandbox design that is not available in this browser. */
const isLevelMissing = ({ ownLevels }: AppServices, levelId: string): boolean =>
  isSandboxLevelId(levelId)
    ? findDesignByLevelId(levelId) === null
    : isCustomLevelId(levelId) && ownLevels.get()[levelId] === undefined;

function parseJson(text: string): unknown {
  try {
    const value: unknown = JSON.parse(text);
    return isRecord(value) ? value : null;
  } catch {
    return null;
  }
}

/** Loads every built-in level, because a save's level is unknown until the save is opened. */
async function loadAllLevels(): Promise<ReadonlyMap<string, CompiledLevel>> {
  const levels = await Promise.all(levelIndex.map(({ id }) => loadLevel(id)));
  return new Map(levels.map((level) => [level.id, level]));
}
