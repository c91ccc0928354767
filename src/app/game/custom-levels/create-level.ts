import { loadLevelFiles } from 'virtual:level-files';
import { createBlankLevelFiles } from '#authoring';
import { i18n } from '#i18n';
import { levelLanguages } from '#levels';
import type { AppServices } from '../../platform/services.ts';
import {
  isCustomLevelId,
  stripCustomPrefix,
  toCustomLevelId,
} from '../../platform/store/custom-level-index.ts';
import {
  compileCustomLevel,
  encodeFilesAsUtf8,
  summarizeCustomLevel,
  withLevelId,
} from './compile-custom-level.ts';
import { type LevelFileContents, readCustomLevelFiles, saveCustomLevel } from './level-store.ts';

/** The first number that can start a custom level's ID. Lower numbers are reserved for built-in levels. */
const FIRST_NUMBER = 30;

/** The name in the ID of a lab from the sandbox. The editor opens such a level in its short form. */
export const SANDBOX_LAB_NAME = 'sandbox-lab';

export const isSandboxLab = (levelId: string): boolean =>
  stripCustomPrefix(levelId).slice(3).startsWith(SANDBOX_LAB_NAME);

/** Returns an ID for `level.yaml` with the lowest free number. Once all numbers are taken, it gets a suffix. */
export function getUnusedLevelId({ ownLevels, progress }: AppServices, name: string): string {
  // Earlier releases stored a medal from a class even if this browser did not have its level.
  const ids = Object.keys({ ...ownLevels.get(), ...progress.get().levels });
  const taken = ids.filter(isCustomLevelId).map(stripCustomPrefix);
  let number = FIRST_NUMBER;
  while (taken.some((id) => id.startsWith(`${number}-`)) && number < 99) number += 1;
  let id = `${number}-${name}`;
  for (let suffix = 2; taken.includes(id); suffix += 1) id = `${number}-${name}-${suffix}`;
  return id;
}

/** Creates a blank custom level, or a copy of the level `from`. Returns the new ID. */
export async function createCustomLevel(services: AppServices, from: string | null): Promise<string> {
  const id = getUnusedLevelId(services, from === null ? 'my-level' : stripCustomPrefix(from).slice(3));
  const language = levelLanguages.find((one) => one === i18n.language);
  const files = from === null ? createBlankLevelFiles(id, language) : await copyOf(services, from, id);
  const levelId = toCustomLevelId(id);
  await saveCustomLevel(
    services,
    levelId,
    files,
    summarizeCustomLevel(await compileCustomLevel(encodeFilesAsUtf8(files), '')),
  );
  return levelId;
}

async function copyOf({ storage }: AppServices, from: string, id: string): Promise<LevelFileContents> {
  const files = isCustomLevelId(from)
    ? await readCustomLevelFiles(storage, from)
    : await loadLevelFiles(from);
  if (files === null) throw new Error(`There is no level ${JSON.stringify(from)}`);
  return withLevelId(files, id);
}
