import { proveLevel, usualProof } from '#authoring';
import { describeFinding } from '#content';
import { english } from '#i18n/english';
import type { CompiledLevel } from '#levels';
import { dealLevel } from '#session';
import { builtInLevels, loadLevel } from './load-level.ts';
import { exitCodes, type Output } from './output.ts';
import { reportLoadError } from './play.ts';

/** `levels`: checks every level, or those named, and proves the sound ones. */
export function proveLevels(levels: readonly string[], seeds: number | undefined, output: Output): number {
  const names = levels.length > 0 ? levels : builtInLevels();
  let code: number = exitCodes.ok;
  for (const name of names) code = Math.max(code, proveOne(name, seeds ?? usualProof.seeds, output));
  return code;
}

/** How many cases these seeds draw; empty where each is the same. */
function differentCases(level: CompiledLevel, seeds: number): string {
  if (level.twists === undefined) return '';
  const drawn = Array.from({ length: seeds }, (_, index) => dealLevel(level, index + 1).drawn?.join(' '));
  return `which are ${new Set(drawn).size} different cases, `;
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
      `${name}: proved. Solution wins on ${seeds} seeds, ${differentCases(level.value, seeds)}doing nothing loses, ${blunders.length} blunders get their verdict, ${objectives.length} objectives.`,
    );
  } else output.error(`${name}: not proved.`);
  for (const fault of faults) output.error(`  ${describeFinding(fault, english)}`);
  for (const remark of remarks) output.line(`  Note: ${describeFinding(remark, english)}`);
  return isProved ? exitCodes.ok : exitCodes.notWon;
}
