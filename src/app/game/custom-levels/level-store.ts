import { isRecord } from '#kernel';
import type { AppServices } from '../../platform/services.ts';
import { type CrossTabStore, openCrossTabStore } from '../../platform/store/cross-tab-store.ts';
import { type CustomLevelSummary, toEditorPlayLevelId } from '../../platform/store/custom-level-index.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { deleteRunsForLevel } from '../../platform/store/runs.ts';

/** File contents by name, such as `level.yaml`, `text.en.yaml` and `presets/<name>.yaml`. */
export type LevelFileContents = Readonly<Record<string, string>>;

const KEY_PREFIX = 'level:';

const modes = ['build', 'start', 'solve'] as const;

/** A custom level as it is stored. */
export interface StoredLevel {
  readonly version: 1;
  readonly files: LevelFileContents;
  /** For each change that can be undone, the previous contents of its files. A new file is an empty string. */
  readonly before: readonly LevelFileContents[];
}

function parseStoredLevel(stored: unknown): StoredLevel | null {
  if (!isRecord(stored) || !isRecord(stored['files'])) return null;
  const { files, before } = stored;
  return {
    version: 1,
    files: files as LevelFileContents,
    before: Array.isArray(before) ? (before as LevelFileContents[]) : [],
  };
}

/** Returns a custom level's files, or null if the level does not exist. */
export async function readCustomLevelFiles(
  storage: KeyValueStore,
  levelId: string,
): Promise<LevelFileContents | null> {
  return parseStoredLevel(await storage.read(KEY_PREFIX + levelId))?.files ?? null;
}

/** Opens a level that several tabs can edit, or returns null. Changes do not update its course map entry. */
export async function openStoredLevel(
  storage: KeyValueStore,
  levelId: string,
): Promise<CrossTabStore<StoredLevel> | null> {
  const key = KEY_PREFIX + levelId;
  const opened = parseStoredLevel(await storage.read(key));
  if (opened === null) return null;
  return openCrossTabStore(storage, key, (stored) => parseStoredLevel(stored) ?? opened);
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
  await storage.write(KEY_PREFIX + levelId, { version: 1, files, before: [] } satisfies StoredLevel);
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
