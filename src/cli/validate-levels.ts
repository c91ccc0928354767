import { defaultValidationOptions, validateLevel } from '#authoring';
import { describeLevelValidationFinding } from '#content';
import { listBuiltInLevelIds, loadLevel } from '#courseware';
import { translateEnglish } from '#i18n/english';
import type { CompiledLevel } from '#levels';
import { instantiateLevel } from '#session';
import { exitCodes, type Output } from './output.ts';
import { reportLoadError } from './play.ts';

/**
 * Runs `sim levels`, which compiles and validates the specified levels, or all built-in levels by default.
 */
export function runLevelsCommand(
  levels: readonly string[],
  seeds: number | undefined,
  output: Output,
): number {
  const names = levels.length > 0 ? levels : listBuiltInLevelIds();
  let code: number = exitCodes.ok;
  for (const name of names)
    code = Math.max(code, validateAndReport(name, seeds ?? defaultValidationOptions.seeds, output));
  return code;
}

/** Describes how many variant combinations the seeds select. Empty if the level has no variants. */
function describeVariantCount(level: CompiledLevel, seeds: number): string {
  if (level.twists === undefined) return '';
  const drawn = Array.from({ length: seeds }, (_, index) =>
    instantiateLevel(level, index + 1).drawn?.join(' '),
  );
  return `variant combinations: ${new Set(drawn).size}, `;
}

function validateAndReport(name: string, seeds: number, output: Output): number {
  const level = loadLevel(name);
  if (!level.ok) return reportLoadError(output, level.error);
  const { faults, remarks, blindGolds } = validateLevel(level.value, {
    seeds,
    deepSeeds: Math.min(seeds, defaultValidationOptions.deepSeeds),
  });
  const { blunders, objectives } = level.value;
  const isValid = faults.length === 0;
  if (isValid) {
    output.line(
      `${name}: Validation passed (seeds: ${seeds}, ${describeVariantCount(level.value, seeds)}faulty runs: ${blunders.length}, objectives: ${objectives.length}). The reference solution completes the level. A run with no actions fails as expected. Each faulty run produces the expected result.`,
    );
  } else output.error(`${name}: Validation failed.`);
  if (blindGolds !== undefined) {
    const counts = Object.entries(blindGolds).map(([strategy, count]) => `${strategy} ${count}`);
    output.line(`  Gold medals for blind strategies on ${seeds} seeds: ${counts.join(', ')}`);
  }
  for (const error of faults) output.error(`  ${describeLevelValidationFinding(error, translateEnglish)}`);
  for (const remark of remarks)
    output.line(`  Note: ${describeLevelValidationFinding(remark, translateEnglish)}`);
  return isValid ? exitCodes.ok : exitCodes.notWon;
}
