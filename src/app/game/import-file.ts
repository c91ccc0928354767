import { levelIndex, loadLevel } from 'virtual:levels';
import { describeSaveError } from '#content';
import { i18n, loadTexts, t, translate } from '#i18n';
import type { CompiledLevel } from '#levels';
import { openAnySave } from '#released';
import { mergeProgress } from '../progress/progress.ts';
import { isProgressFile, parseProgressFile } from '../progress/progress-file.ts';
import type { Services } from '../services/services.ts';
import { levelTexts } from '../shell/level-title.ts';
import { isOwnId } from '../store/own-levels.ts';
import { isRecord } from '../store/parse.ts';
import { keepAside, type RunRecord, readRun, writeRun } from '../store/runs.ts';
import { putAside } from './enter-game.ts';

/** The outcome of importing a save or a progress file. */
export type ImportResult =
  /** A save was imported. The caller resumes it, or opens its debrief if the run has ended. */
  | { readonly kind: 'run'; readonly levelId: string; readonly hasEnded: boolean }
  | { readonly kind: 'progress'; readonly text: string }
  | { readonly kind: 'refused'; readonly text: string };

/** Imports a progress file or a save. The file is validated first, so an invalid file changes nothing. */
export async function importFile(text: string, services: Services): Promise<ImportResult> {
  // The error messages are in the game translations, which the title screen does not load.
  await loadTexts('game');
  const value = parseJson(text);
  if (isProgressFile(value)) return importProgress(value, services);
  return importRun(value ?? text, services);
}

async function importRun(value: unknown, services: Services): Promise<ImportResult> {
  const levels = await allLevels();
  const opened = await openAnySave(value, (id) => levels.get(id) ?? null);
  if (!opened.ok) {
    return {
      kind: 'refused',
      text: t('app:import.runRefused', { problem: describeSaveError(opened.error, translate) }),
    };
  }
  const session = opened.value;
  const levelId = session.level.id;
  if (lacksLevel(services, levelId)) {
    return { kind: 'refused', text: t('app:import.runRefused', { problem: t('app:import.levelMissing') }) };
  }
  const kept = await readRun(services.keeper, levelId);
  if (kept?.outcome === 'running') {
    const { title } = levelTexts(levelId, i18n.language, services.ownLevels.get());
    return { kind: 'refused', text: t('app:import.runExists', { level: title }) };
  }
  const { outcome } = session.frame().world.goal;
  // Close the active game, which would otherwise be shown instead of the imported one.
  await putAside(services, levelId);
  await writeRun(services.keeper, {
    version: 1,
    levelId,
    save: value,
    outcome,
    hints: {},
    joined: [],
    updatedAt: Date.now(),
  });
  return { kind: 'run', levelId, hasEnded: outcome !== 'running' };
}

/** Always imports medals and settings. Each run is accepted or rejected individually. */
async function importProgress(value: unknown, services: Services): Promise<ImportResult> {
  const file = parseProgressFile(value);
  if (file === null) return { kind: 'refused', text: t('app:import.progressVersion') };
  await services.settings.change(() => file.settings);
  await services.progress.change((now) => mergeProgress(now, file.progress));
  if (file.levels.length > 0) {
    const { addLevels } = await import('../custom-levels/take-levels.ts');
    await addLevels(services, file.levels);
  }
  const levels = await allLevels();
  const answers: string[] = [];
  let count = 0;
  for (const run of file.runs) {
    const opened = await openAnySave(run.save, (id) => levels.get(id) ?? null);
    if (opened.ok && !lacksLevel(services, opened.value.level.id)) {
      await takeRun(services, { ...run, levelId: opened.value.level.id });
      count += 1;
    } else {
      const problem = opened.ok ? t('app:import.levelMissing') : describeSaveError(opened.error, translate);
      answers.push(
        t('app:import.runLeftOut', {
          level: levelTexts(run.levelId, i18n.language, services.ownLevels.get()).title,
          problem,
        }),
      );
    }
  }
  return { kind: 'progress', text: [t('app:import.progressDone', { count }), ...answers].join(' ') };
}

/** Stores an imported run. If the level has a run in progress, the imported run goes to the archive. */
async function takeRun({ keeper }: Services, run: RunRecord): Promise<void> {
  const kept = await readRun(keeper, run.levelId);
  if (kept?.outcome === 'running') await keepAside(keeper, run);
  else await writeRun(keeper, run);
}

/** Whether the ID refers to a custom level that is not stored in this browser. */
const lacksLevel = ({ ownLevels }: Services, levelId: string): boolean =>
  isOwnId(levelId) && ownLevels.get()[levelId] === undefined;

function parseJson(text: string): unknown {
  try {
    const value: unknown = JSON.parse(text);
    return isRecord(value) ? value : null;
  } catch {
    return null;
  }
}

/** Loads every built-in level, because a save's level is unknown until the save is opened. */
async function allLevels(): Promise<ReadonlyMap<string, CompiledLevel>> {
  const levels = await Promise.all(levelIndex.map(({ id }) => loadLevel(id)));
  return new Map(levels.map((level) => [level.id, level]));
}
