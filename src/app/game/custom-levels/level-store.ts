import type { AppServices } from '../../platform/services.ts';
import { type CustomLevelSummary, toEditorPlayLevelId } from '../../platform/store/custom-level-index.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { isRecord } from '../../platform/store/parse.ts';
import { deleteRunsForLevel } from '../../platform/store/runs.ts';

/** File contents by name, such as `level.yaml`, `text.en.yaml` and `presets/<name>.yaml`. */
export type LevelFileContents = Readonly<Record<string, string>>;

const KEY_PREFIX = 'level:';

const modes = ['build', 'start', 'solve'] as const;

/** Returns a custom level's files and undo history (`before`), or null if the level does not exist. */
export async function readLevelWithUndoHistory(
  storage: KeyValueStore,
  levelId: string,
): Promise<{ readonly files: LevelFileContents; readonly before: readonly LevelFileContents[] } | null> {
  const stored = await storage.read(KEY_PREFIX + levelId);
  if (!isRecord(stored) || !isRecord(stored['files'])) return null;
  const { files, before } = stored;
  return {
    files: files as LevelFileContents,
    before: Array.isArray(before) ? (before as LevelFileContents[]) : [],
  };
}

/** Returns a custom level's files, or null if the level does not exist. */
export async function readCustomLevelFiles(
  storage: KeyValueStore,
  levelId: string,
): Promise<LevelFileContents | null> {
  return (await readLevelWithUndoHistory(storage, levelId))?.files ?? null;
}

/** Saves a level's files and undo history without updating its course map entry. */
export async function saveLevelFiles(
  storage: KeyValueStore,
  levelId: string,
  files: LevelFileContents,
  before: readonly LevelFileContents[],
): Promise<void> {
  await storage.write(KEY_PREFIX + levelId, { version: 1, files, before });
}

/** Returns the files of every custom level. */
export async function readAllCustomLevels({
  storage,
  ownLevels,
}: AppServices): Promise<readonly LevelFileContents[]> {
  const levels = await Promise.all(
    Object.keys(ownLevels.get()).map((id) => readCustomLevelFiles(storage, id)),
  );
  return levels.filter((level) => level !== null);
}

/**
 * Creates or replaces a custom level. Existing runs are unaffected, because each contains its own copy of the
 * level.
 */
export async function saveCustomLevel(
  { storage, ownLevels }: AppServices,
  levelId: string,
  files: LevelFileContents,
  level: CustomLevelSummary,
): Promise<void> {
  await saveLevelFiles(storage, levelId, files, []);
  await ownLevels.change((now) => ({ ...now, [levelId]: level }));
}

/** Deletes a level with its runs and its medal. */
export async function deleteCustomLevel(services: AppServices, levelId: string): Promise<void> {
  const { storage, ownLevels, progress } = services;
  await ownLevels.change(({ [levelId]: _, ...rest }) => rest);
  await progress.change(({ levels: { [levelId]: _, ...levels }, ...rest }) => ({ ...rest, levels }));
  for (const id of [levelId, ...modes.map((mode) => toEditorPlayLevelId(levelId, mode))])
    await deleteRunsForLevel(storage, id);
  await storage.remove(KEY_PREFIX + levelId);
}
