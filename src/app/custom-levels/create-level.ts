import { loadLevelFiles } from 'virtual:level-files';
import { editYaml, newLevelFiles } from '#authoring';
import type { Services } from '../services/services.ts';
import { isOwnId, ownIdOf, writtenIdOf } from '../store/own-levels.ts';
import { bytesOf, checkLevel, ownLevelOf } from './compile-own.ts';
import { type LevelTexts, readOwnLevel, writeOwnLevel } from './level-store.ts';

/** The course has the numbers below. */
const FIRST_NUMBER = 30;

/** Begins a level: from nothing, or as a copy of any other. Gives its id. */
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
