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

/** A localized level error. */
export interface LevelProblem {
  /** File, line and column. */
  readonly place: string;
  /** The YAML key path within the file. */
  readonly path: string;
  readonly message: string;
  readonly remedy: string;
}

/** An imported level that passed all checks but has not been saved yet. */
export interface CheckedImport {
  readonly levelId: string;
  readonly files: LevelTexts;
  readonly level: OwnLevel;
}

/** The valid levels in the selected files, and the errors in the invalid ones. */
export interface LevelImport {
  readonly levels: readonly CheckedImport[];
  readonly problems: readonly LevelProblem[];
}

/** The full level ID must fit within the 80 characters that a save allows. */
const LONGEST_ID = 60;

/** Reads and checks the levels in a folder or ZIP file without saving them. */
export async function readLevels(chosen: readonly ChosenFile[]): Promise<LevelImport> {
  await loadTexts('game');
  const files = await filesIn(chosen);
  if (!files.ok) return { levels: [], problems: [problemOf(files.error)] };
  const folders = levelFoldersIn([...files.value.keys()]);
  const levels: CheckedImport[] = [];
  const problems: LevelProblem[] = [];
  // If no level folder was found, check the root so that the error names the missing file.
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

/** Imports the levels from a progress file. Existing levels are not overwritten. */
export async function addLevels(services: Services, levels: readonly LevelTexts[]): Promise<void> {
  for (const texts of levels) {
    const checked = await checkLevel(bytesOf(texts), '');
    const { id } = (checked.parsed.sources.level ?? {}) as { readonly id?: unknown };
    const levelId = ownIdOf(String(id));
    if (isOwnId(levelId) && services.ownLevels.get()[levelId] === undefined)
      await writeOwnLevel(services, levelId, texts, ownLevelOf(checked));
  }
}

export async function keepLevels(services: Services, levels: readonly CheckedImport[]): Promise<void> {
  for (const { levelId, files, level } of levels) await writeOwnLevel(services, levelId, files, level);
}

export function problemOf(error: LevelError): LevelProblem {
  const place = `${error.file}:${error.line}:${error.column}`;
  return { place, path: error.path, ...describeLevelError(error, translate) };
}

/** Whether a preset is among the imported files, rather than built in. */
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
