import type { Services } from '../services/services.ts';
import type { Keeper } from '../store/keeper.ts';
import { type OwnLevel, workshopIdOf } from '../store/own-levels.ts';
import { isRecord } from '../store/parse.ts';
import { forgetRuns } from '../store/runs.ts';

/** File contents by name, such as `level.yaml`, `text.en.yaml` and `presets/<name>.yaml`. */
export type LevelTexts = Readonly<Record<string, string>>;

const LEVEL = 'level:';

const workshops = ['build', 'start', 'solve'] as const;

/** Returns a custom level's files and undo history (`before`), or null if the level does not exist. */
export async function readKeptLevel(
  keeper: Keeper,
  levelId: string,
): Promise<{ readonly files: LevelTexts; readonly before: readonly LevelTexts[] } | null> {
  const kept = await keeper.read(LEVEL + levelId);
  if (!isRecord(kept) || !isRecord(kept['files'])) return null;
  const { files, before } = kept;
  return { files: files as LevelTexts, before: Array.isArray(before) ? (before as LevelTexts[]) : [] };
}

/** Returns null if the level does not exist. */
export async function readOwnLevel(keeper: Keeper, levelId: string): Promise<LevelTexts | null> {
  return (await readKeptLevel(keeper, levelId))?.files ?? null;
}

/** Saves a level's files and undo history without updating its course map entry. */
export async function keepLevelFiles(
  keeper: Keeper,
  levelId: string,
  files: LevelTexts,
  before: readonly LevelTexts[],
): Promise<void> {
  await keeper.write(LEVEL + levelId, { version: 1, files, before });
}

/** Returns the files of every custom level. */
export async function readOwnLevels({ keeper, ownLevels }: Services): Promise<readonly LevelTexts[]> {
  const levels = await Promise.all(Object.keys(ownLevels.get()).map((id) => readOwnLevel(keeper, id)));
  return levels.filter((level) => level !== null);
}

/**
 * Creates or replaces a custom level. Existing runs are unaffected, because each contains its own copy of the
 * level.
 */
export async function writeOwnLevel(
  { keeper, ownLevels }: Services,
  levelId: string,
  files: LevelTexts,
  level: OwnLevel,
): Promise<void> {
  await keepLevelFiles(keeper, levelId, files, []);
  await ownLevels.change((now) => ({ ...now, [levelId]: level }));
}

/** Deletes a level with its runs and its medal. */
export async function removeOwnLevel(services: Services, levelId: string): Promise<void> {
  const { keeper, ownLevels, progress } = services;
  await ownLevels.change(({ [levelId]: _, ...rest }) => rest);
  await progress.change(({ levels: { [levelId]: _, ...levels }, ...rest }) => ({ ...rest, levels }));
  for (const id of [levelId, ...workshops.map((workshop) => workshopIdOf(levelId, workshop))])
    await forgetRuns(keeper, id);
  await keeper.remove(LEVEL + levelId);
}
