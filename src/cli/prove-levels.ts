import { proveLevel, usualProof } from '#authoring';
import { describeFinding } from '#content';
import { english } from '#i18n/english';
import type { CompiledLevel } from '#levels';
import { dealLevel } from '#session';
import { builtInLevels, loadLevel } from './load-level.ts';
import { exitCodes, type Output } from './output.ts';
import { reportLoadError } from './play.ts';

/**
 * Runs `sim levels`, which compiles and validates the specified levels, or all built-in levels by default.
 */
export function proveLevels(levels: readonly string[], seeds: number | undefined, output: Output): number {
  const names = levels.length > 0 ? levels : builtInLevels();
  let code: number = exitCodes.ok;
  for (const name of names) code = Math.max(code, proveOne(name, seeds ?? usualProof.seeds, output));
  return code;
}

/** Describes how many variant combinations the seeds select. Empty if the level has no variants. */
function differentCases(level: CompiledLevel, seeds: number): string {
  if (level.twists === undefined) return '';
  const drawn = Array.from({ length: seeds }, (_, index) => dealLevel(level, index + 1).drawn?.join(' '));
  return `variant combinations: ${new Set(drawn).size}, `;
}

function proveOne(name: string, seeds: number, output: Output): number {
  const level = loadLevel(name);
  if (!level.ok) return reportLoadError(output, level.error);
  const { faults, remarks } = proveLevel(level.value, {
    seeds,
    deepSeeds: Math.min(seeds, usualProof.deepSeeds),
  });
  const { blunders, objectives } = level.value;
  const isProved = faults.length === 0;
  if (isProved) {
    output.line(
      `${name}: Validation passed (seeds: ${seeds}, ${differentCases(level.value, seeds)}faulty runs: ${blunders.length}, objectives: ${objectives.length}). The reference solution completes the level, an idle run fails, and each faulty run produces its expected result.`,
    );
  } else output.error(`${name}: Validation failed.`);
  for (const fault of faults) output.error(`  ${describeFinding(fault, english)}`);
  for (const remark of remarks) output.line(`  Note: ${describeFinding(remark, english)}`);
  return isProved ? exitCodes.ok : exitCodes.notWon;
}
