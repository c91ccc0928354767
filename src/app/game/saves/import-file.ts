import { levelIndex, loadLevel } from 'virtual:levels';
import { describeSaveFileError } from '#content';
import { i18n, loadTranslations, t, translate } from '#i18n';
import type { CompiledLevel } from '#levels';
import { openAnySave } from '#released';
import { restoreSessionFromLog, type SaveFile, type Session } from '#session';
import { mergeProgress } from '../../platform/progress/merge-progress.ts';
import { isProgressFile, parseProgressFile } from '../../platform/progress/parse-progress-file.ts';
import type { ProgressFile } from '../../platform/progress/progress-file.ts';
import { findSandboxId, isSandboxLevelId } from '../../platform/routes/sandbox-ids.ts';
import type { AppServices } from '../../platform/services.ts';
import { isCustomLevelId } from '../../platform/store/custom-level-index.ts';
import { isRecord } from '../../platform/store/parse.ts';
import {
  type RunRecord,
  readCurrentRun,
  writeArchivedRun,
  writeCurrentRun,
} from '../../platform/store/runs.ts';
import { getLevelTitleAndSummary } from '../../shell/level-title.ts';
import { isLocalLevel, sharesTitle } from '../custom-levels/level-identity.ts';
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
  const levelId = await findLevelId(services, session);
  if (levelId === null) {
    return { kind: 'refused', text: t('app:import.runRefused', { problem: t('app:import.levelMissing') }) };
  }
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
  const levels = await loadAllLevels();
  const warnings: string[] = [];
  let count = 0;
  for (const run of file.runs) {
    const opened = await openAnySave(run.save, (id) => levels.get(id) ?? null);
    const levelId = opened.ok
      ? (ids.get(opened.value.level.id) ?? (await findLevelId(services, opened.value)))
      : null;
    if (opened.ok && levelId !== null) {
      const save = levelId === opened.value.level.id ? run.save : saveWithLevelId(opened.value, levelId);
      await storeImportedRun(services, { ...run, levelId, save });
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

/** Returns the IDs that the file's custom levels have in this browser, by their IDs in the file. */
async function importLevelsAndMedals(
  services: AppServices,
  { levels, progress }: ProgressFile,
): Promise<ReadonlyMap<string, string>> {
  const importer = levels.length === 0 ? null : await import('../custom-levels/import-levels.ts');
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

/** Loads every built-in level, because a save's level is unknown until the save is opened. */
async function loadAllLevels(): Promise<ReadonlyMap<string, CompiledLevel>> {
  const levels = await Promise.all(levelIndex.map(({ id }) => loadLevel(id)));
  return new Map(levels.map((level) => [level.id, level]));
}
