import {
  createTooManyFilesError,
  findLevelFolders,
  isYamlFilePath,
  MAX_FILES_PER_IMPORT,
  readLevelZip,
} from '#authoring';
import { describeLevelError } from '#content';
import { findSizeError, yamlLimits } from '#files';
import { loadTranslations, translate } from '#i18n';
import { err, ok, type Result, serializeCanonical } from '#kernel';
import type { LevelError } from '#levels';
import type { AppServices } from '../../platform/services.ts';
import { type CustomLevelSummary, toCustomLevelId } from '../../platform/store/custom-level-index.ts';
import type { ChosenFile } from './chosen-files.ts';
import {
  compileCustomLevel,
  encodeFilesAsUtf8,
  summarizeCustomLevel,
  withLevelId,
} from './compile-custom-level.ts';
import { type LevelFileContents, readCustomLevelFiles, saveCustomLevel } from './level-store.ts';

/** A localized level error. */
export interface LocalizedLevelError {
  /** File, line and column. */
  readonly place: string;
  /** The YAML key path within the file. */
  readonly path: string;
  readonly message: string;
  readonly remedy: string;
}

/** An imported level that passed all checks but has not been saved yet. */
export interface ImportableLevel {
  readonly levelId: string;
  readonly files: LevelFileContents;
  readonly level: CustomLevelSummary;
}

/** The valid levels in the selected files, and the errors in the invalid ones. */
export interface LevelImportResult {
  readonly levels: readonly ImportableLevel[];
  readonly problems: readonly LocalizedLevelError[];
}

/**
 * The longest ID in an imported level. With its prefix and suffix, it must fit the 80 characters in a save.
 */
const MAX_ID_LENGTH = 60;

/** Reads and checks the levels in a folder or ZIP file without saving them. */
export async function readLevelImport(chosen: readonly ChosenFile[]): Promise<LevelImportResult> {
  await loadTranslations();
  const files = await filesIn(chosen);
  if (!files.ok) return { levels: [], problems: [localizeLevelError(files.error)] };
  const folders = findLevelFolders([...files.value.keys()]);
  const levels: ImportableLevel[] = [];
  const problems: LocalizedLevelError[] = [];
  // If no level folder was found, check the root so that the error names the missing file.
  for (const folder of folders.length === 0 ? [''] : folders) {
    const checked = await compileCustomLevel(files.value, folder);
    const { parsed, compiled } = checked;
    if (!compiled.ok) problems.push(...compiled.error.map(localizeLevelError));
    else if (compiled.value.id.length > MAX_ID_LENGTH) {
      const params = { bound: '≤', limit: MAX_ID_LENGTH, found: compiled.value.id.length };
      problems.push(
        localizeLevelError({ ...parsed.locate(['level', 'id']), path: 'id', code: 'value.range', params }),
      );
    } else {
      const own = [...parsed.texts].filter(
        ([name]) => !name.startsWith('presets/') || hasPreset(files.value, name),
      );
      levels.push({
        levelId: toCustomLevelId(compiled.value.id),
        files: Object.fromEntries(own),
        level: summarizeCustomLevel(checked),
      });
    }
  }
  return { levels, problems };
}

/**
 * Adds levels without replacing any. A level whose ID belongs to a different level gets a suffix, and a level that
 * this browser already has is skipped. Returns each level's ID in this browser, by its original ID.
 */
export async function addCustomLevels(
  services: AppServices,
  levels: readonly LevelFileContents[],
): Promise<ReadonlyMap<string, string>> {
  const ids = new Map<string, string>();
  for (const files of levels) {
    const checked = await compileCustomLevel(encodeFilesAsUtf8(files), '');
    const { id } = (checked.parsed.sources.level ?? {}) as { readonly id?: unknown };
    if (typeof id !== 'string') continue;
    for (let number = 1; ; number += 1) {
      const freeId = number === 1 ? id : `${id}-${number}`;
      const levelId = toCustomLevelId(freeId);
      const renamed = number === 1 ? files : withLevelId(files, freeId);
      const stored = await readCustomLevelFiles(services.storage, levelId);
      if (stored !== null && serializeCanonical(stored) !== serializeCanonical(renamed)) continue;
      if (stored === null) await saveCustomLevel(services, levelId, renamed, summarizeCustomLevel(checked));
      ids.set(toCustomLevelId(id), levelId);
      break;
    }
  }
  return ids;
}

/** Saves levels, replacing those that have the same IDs. */
export async function saveImportedLevels(
  services: AppServices,
  levels: readonly ImportableLevel[],
): Promise<void> {
  for (const { levelId, files, level } of levels) await saveCustomLevel(services, levelId, files, level);
}

export function localizeLevelError(error: LevelError): LocalizedLevelError {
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
    } else if (isYamlFilePath(path)) {
      const tooLarge = findSizeError(file.size, yamlLimits);
      if (tooLarge !== null) return err({ file: path, path: '', ...tooLarge });
      if (files.size >= MAX_FILES_PER_IMPORT) return err(createTooManyFilesError(path));
      files.set(path, new Uint8Array(await file.arrayBuffer()));
    }
  }
  return ok(files);
}
