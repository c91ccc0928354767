import { loadLevelFiles } from 'virtual:level-files';
import { editYaml, newLevelFiles } from '#authoring';
import type { Services } from '../services/services.ts';
import { isOwnId, ownIdOf, writtenIdOf } from '../store/own-levels.ts';
import { bytesOf, checkLevel, ownLevelOf } from './compile-own.ts';
import { type LevelTexts, readOwnLevel, writeOwnLevel } from './level-store.ts';

/** Lower numbers are reserved for built-in levels. */
const FIRST_NUMBER = 30;

/** Creates a blank custom level, or a copy of the level `from`. Returns the new ID. */
export async function createLevel(services: Services, from: string | null): Promise<string> {
  const taken = Object.keys(services.ownLevels.get()).map((id) => writtenIdOf(id).slice(0, 2));
  let number = FIRST_NUMBER;
  while (taken.includes(String(number)) && number < 99) number += 1;
  const name = from === null ? 'my-level' : writtenIdOf(from).slice(3);
  const id = `${number}-${name}`;
  const files = from === null ? newLevelFiles(id) : await copyOf(services, from, id);
  const levelId = ownIdOf(id);
  await writeOwnLevel(services, levelId, files, ownLevelOf(await checkLevel(bytesOf(files), '')));
  return levelId;
}

async function copyOf({ keeper }: Services, from: string, id: string): Promise<LevelTexts> {
  const files = isOwnId(from) ? await readOwnLevel(keeper, from) : await loadLevelFiles(from);
  if (files === null) throw new Error(`There is no level ${JSON.stringify(from)}`);
  return { ...files, 'level.yaml': editYaml(files['level.yaml'] ?? '', ['id'], id) };
}
