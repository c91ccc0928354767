import { isLevelFile, levelFoldersIn, MOST_FILES, readLevelZip, tooMany } from '#authoring';
import { describeLevelError } from '#content';
import { sizeFault, yamlLimits } from '#files';
import { loadTexts, translate } from '#i18n';
import { err, ok, type Result } from '#kernel';
import type { LevelError } from '#levels';
import type { Services } from '../services/services.ts';
import { isOwnId, type OwnLevel, ownIdOf } from '../store/own-levels.ts';
import type { ChosenFile } from './chosen-files.ts';
import { bytesOf, checkLevel, ownLevelOf } from './compile-own.ts';
import { type LevelTexts, writeOwnLevel } from './level-store.ts';

/** Something that is wrong with a level, in words. */
export interface LevelProblem {
  /** File, line and column. */
  readonly place: string;
  /** The key in the file. */
  readonly path: string;
  readonly message: string;
  readonly remedy: string;
}

/** A level that passed every check and is not kept yet. */
export interface CheckedImport {
  readonly levelId: string;
  readonly files: LevelTexts;
  readonly level: OwnLevel;
}

/** What lies in chosen files: sound levels, and what is wrong with the others. */
export interface LevelImport {
  readonly levels: readonly CheckedImport[];
  readonly problems: readonly LevelProblem[];
}

/** A save names its level, and has room for eighty letters. */
const LONGEST_ID = 60;

/** Reads and checks the levels in a folder or a zip. Nothing is kept. */
export async function readLevels(chosen: readonly ChosenFile[]): Promise<LevelImport> {
  await loadTexts('game');
  const files = await filesIn(chosen);
  if (!files.ok) return { levels: [], problems: [problemOf(files.error)] };
  const folders = levelFoldersIn([...files.value.keys()]);
  const levels: CheckedImport[] = [];
  const problems: LevelProblem[] = [];
  // Without any level the check says what is missing.
  for (const folder of folders.length === 0 ? [''] : folders) {
    const checked = await checkLevel(files.value, folder);
    const { parsed, compiled } = checked;
    if (!compiled.ok) problems.push(...compiled.error.map(problemOf));
    else if (compiled.value.id.length > LONGEST_ID) {
      const params = { bound: '≤', limit: LONGEST_ID, found: compiled.value.id.length };
      problems.push(
        problemOf({ ...parsed.locate(['level', 'id']), path: 'id', code: 'value.range', params }),
      );
    } else {
      const own = [...parsed.texts].filter(
        ([name]) => !name.startsWith('presets/') || hasPreset(files.value, name),
      );
      levels.push({
        levelId: ownIdOf(compiled.value.id),
        files: Object.fromEntries(own),
        level: ownLevelOf(checked),
      });
    }
  }
  return { levels, problems };
}

/** Takes levels from a file of progress; one that is here already stays as it is. */
export async function addLevels(services: Services, levels: readonly LevelTexts[]): Promise<void> {
  for (const texts of levels) {
    const checked = await checkLevel(bytesOf(texts), '');
    const { id } = (checked.parsed.sources.level ?? {}) as { readonly id?: unknown };
    const levelId = ownIdOf(String(id));
    if (isOwnId(levelId) && services.ownLevels.get()[levelId] === undefined)
      await writeOwnLevel(services, levelId, texts, ownLevelOf(checked));
  }
}

/** Keeps levels that were read. */
export async function keepLevels(services: Services, levels: readonly CheckedImport[]): Promise<void> {
  for (const { levelId, files, level } of levels) await writeOwnLevel(services, levelId, files, level);
}

/** A level error in the language in use. */
export function problemOf(error: LevelError): LevelProblem {
  const place = `${error.file}:${error.line}:${error.column}`;
  return { place, path: error.path, ...describeLevelError(error, translate) };
}

/** A preset that came with the level, and not with the product. */
function hasPreset(files: ReadonlyMap<string, Uint8Array>, name: string): boolean {
  return [...files.keys()].some((path) => path === name || path.endsWith(`/${name}`));
}

async function filesIn(
  chosen: readonly ChosenFile[],
): Promise<Result<ReadonlyMap<string, Uint8Array>, LevelError>> {
  const files = new Map<string, Uint8Array>();
  for (const { path, file } of chosen) {
    if (/\.zip$/i.test(path)) {
      const zip = readLevelZip(path, new Uint8Array(await file.arrayBuffer()));
      if (!zip.ok) return zip;
      for (const [name, bytes] of zip.value) files.set(name, bytes);
    } else if (isLevelFile(path)) {
      const tooLarge = sizeFault(file.size, yamlLimits);
      if (tooLarge !== null) return err({ file: path, path: '', ...tooLarge });
      if (files.size >= MOST_FILES) return err(tooMany(path));
      files.set(path, new Uint8Array(await file.arrayBuffer()));
    }
  }
  return ok(files);
}
