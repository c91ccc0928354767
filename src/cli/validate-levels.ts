import {
  checkFaultyRuns,
  checkHandoverLaws,
  checkLaws,
  defaultValidationOptions,
  type LawCheck,
  listPlayableLevels,
  listSeedsCoveringVariants,
  validateLevel,
} from '#authoring';
import { describeLevelValidationFinding } from '#content';
import { listBuiltInLevelIds, loadLevel } from '#courseware';
import { translateEnglish } from '#courseware/translate';
import type { CompiledLevel, LevelWithFaultyRuns } from '#levels';
import { instantiateLevel } from '#session';
import { reportDeadEnds } from './dead-ends.ts';
import { reportUncheckedValues, reportUnequalDesigns } from './law-notes.ts';
import { exitCodes, type Output } from './output.ts';
import { reportLoadError } from './play.ts';

const scoringLaws: Readonly<Record<number, string>> = {
  1: 'A covered failover test or a harmless change keeps gold and adds no mistake.',
  2: 'Working at a human pace, within the allowances, keeps gold.',
  3: 'Leaving users down at closing never completes the level.',
  4: 'An unsafe action never earns gold, and the debrief names it once.',
  5: 'A needless outage never earns gold.',
  6: 'Damage never raises par.',
  7: 'Omitting a required repair or undoing a standing objective never earns gold.',
  8: 'The same commands give the same report from a script and from a trainee.',
  9: 'Leaving a weakness never earns gold, and repairing it without harm keeps gold.',
  11: 'The debrief names the reason for a result, and calls a change harmless only if it was.',
};

export interface LevelsOptions {
  readonly seeds?: number;
  readonly laws?: boolean;
}

/**
 * Runs `sim levels`, which compiles and validates the specified levels, or all built-in levels by default.
 */
export function runLevelsCommand(
  levels: readonly string[],
  { seeds = defaultValidationOptions.seeds, laws = false }: LevelsOptions,
  output: Output,
): number {
  const names = levels.length > 0 ? levels : listBuiltInLevelIds();
  let code: number = exitCodes.ok;
  for (const name of names) {
    const level = loadLevel(name);
    const result = level.ok
      ? validateAndReport(name, level.value, { seeds, laws }, output)
      : reportLoadError(output, level.error);
    code = Math.max(code, result);
  }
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

function validateAndReport(
  name: string,
  level: LevelWithFaultyRuns,
  { seeds, laws }: Required<LevelsOptions>,
  output: Output,
): number {
  const { faults, remarks, blindGolds } = validateLevel(level, {
    seeds,
    deepSeeds: Math.min(seeds, defaultValidationOptions.deepSeeds),
  });
  const { blunders, objectives } = level;
  const checks =
    laws && faults.length === 0
      ? [
          ...listSeedsCoveringVariants(level).flatMap((seed) => [
            ...listPlayableLevels(level).flatMap((one) => [...checkLaws(one, seed)]),
            ...checkFaultyRuns(level, seed),
          ]),
          ...checkHandoverLaws(level, 1),
        ]
      : null;
  const isValid = faults.length === 0 && (checks ?? []).every(({ isObeyed }) => isObeyed);
  if (isValid) {
    output.line(
      `${name}: Validation passed (seeds: ${seeds}, ${describeVariantCount(level, seeds)}faulty runs: ${blunders.length}, objectives: ${objectives.length}). The reference solution completes the level. A run with no actions fails as expected. ${remarks.length === 0 ? 'Each faulty run produces the expected result.' : 'Review the notes below.'}`,
    );
  } else output.error(`${name}: Validation failed.`);
  if (blindGolds !== undefined) {
    const counts = Object.entries(blindGolds).map(([strategy, count]) => `${strategy} ${count}`);
    output.line(`  Gold medals for blind strategies on ${seeds} seeds: ${counts.join(', ')}`);
  }
  for (const error of faults) output.error(`  ${describeLevelValidationFinding(error, translateEnglish)}`);
  for (const remark of remarks)
    output.line(`  Note: ${describeLevelValidationFinding(remark, translateEnglish)}`);
  if (faults.length === 0) reportDeadEnds(level, output);
  if (checks !== null) {
    reportLawChecks(checks, output);
    reportUncheckedValues(level, output);
    reportUnequalDesigns(level, output);
  }
  return isValid ? exitCodes.ok : exitCodes.notWon;
}

function reportLawChecks(checks: readonly LawCheck[], output: Output): void {
  const counts = Object.keys(scoringLaws).map(
    (key) => `law ${key}: ${checks.filter(({ law }) => law === Number(key)).length}`,
  );
  output.line(`  Runs that check the laws of scoring: ${counts.join(', ')}`);
  const violations = checks.filter(({ isObeyed }) => !isObeyed);
  for (const { law, seed, variation, report, alternatives = [] } of violations) {
    const par = Math.round((report.floorUserMs ?? 0) / 60_000);
    const result = `medal: ${report.medal}, par: ${par} user-minutes`;
    output.error(
      `  seed ${seed}: The variation "${variation}" breaks law ${law} (${result}): ${scoringLaws[law]}`,
    );
    for (const id of alternatives)
      output.error(
        `    The alternative solution "${id}" excuses this outage. Remove it, or shorten its own outage.`,
      );
  }
  if (violations.length > 0)
    output.error(
      '  Check the reference solution and its alternatives for needless outages and long waits. For the variations, see docs/authors/levels.md.',
    );
}
