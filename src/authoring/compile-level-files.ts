import { err, type Result } from '#kernel';
import { compileLevel, type LevelError, type ProvableLevel } from '#levels';
import { checkPast } from './check-past.ts';
import { levelFilesIn, levelFoldersIn, type ParsedLevel, parseLevelFiles } from './level-files.ts';

/**
 * Compiles a level from files keyed by path, such as `level.yaml` or `my-level/level.yaml`. If there are
 * several levels, the first is used. Every preset that the level uses, including built-in ones, must be
 * present as `presets/<name>.yaml`. Returns the level, or all errors with their source locations.
 */
export function compileLevelFiles(
  files: ReadonlyMap<string, Uint8Array>,
): Result<ProvableLevel, readonly LevelError[]> {
  const [folder = ''] = levelFoldersIn([...files.keys()]);
  return compileParsedLevel(parseLevelFiles(levelFilesIn(files, folder)));
}

/** Compiles a level whose files have already been parsed. */
export function compileParsedLevel({
  sources,
  locate,
  problems,
}: ParsedLevel): Result<ProvableLevel, readonly LevelError[]> {
  if (problems.length > 0) return err(problems);
  const compiled = compileLevel(sources, locate);
  if (!compiled.ok) return compiled;
  const impossible = checkPast(compiled.value, sources, locate);
  return impossible.length > 0 ? err(impossible) : compiled;
}
