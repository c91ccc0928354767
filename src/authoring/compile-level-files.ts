import { err, type Result } from '#kernel';
import { compileLevel, type LevelError, type LevelWithFaultyRuns } from '#levels';
import { findLocatedSetupErrors } from './find-located-setup-errors.ts';
import { createLevelFileReader, findLevelFolders, type ParsedLevel, parseLevelFiles } from './level-files.ts';

/**
 * Compiles a level from files keyed by path, such as `level.yaml` or `my-level/level.yaml`. If there are
 * several levels, the first is used. Every preset that the level uses, including built-in ones, must be
 * present as `presets/<name>.yaml`. Returns the level, or all errors with their source locations.
 */
export function compileLevelFiles(
  files: ReadonlyMap<string, Uint8Array>,
): Result<LevelWithFaultyRuns, readonly LevelError[]> {
  const [folder = ''] = findLevelFolders([...files.keys()]);
  return compileParsedLevel(parseLevelFiles(createLevelFileReader(files, folder)));
}

/** Compiles a level whose files have already been parsed, and checks that its setup steps succeed. */
export function compileParsedLevel(parsed: ParsedLevel): Result<LevelWithFaultyRuns, readonly LevelError[]> {
  const compiled = compileWithoutSimulation(parsed);
  if (!compiled.ok) return compiled;
  const setupErrors = findLocatedSetupErrors(compiled.value, parsed.sources, parsed.locate);
  return setupErrors.length > 0 ? err(setupErrors) : compiled;
}

/** Compiles a level whose files have already been parsed, but does not run its setup steps. */
export function compileWithoutSimulation({
  sources,
  locate,
  problems,
}: ParsedLevel): Result<LevelWithFaultyRuns, readonly LevelError[]> {
  return problems.length > 0 ? err(problems) : compileLevel(sources, locate);
}
