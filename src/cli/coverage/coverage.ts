import { existsSync } from 'node:fs';
import { FACT_SUBJECTS, factsRequiringTests } from '#courseware';
import { exitCodes, type JsonOption, type Output, reportLevelErrors, reportUsageError } from '../output.ts';
import { findTestsByFact, TEST_FOLDER, type TestsByFact } from './find-tests.ts';
import reasons from './reasons.json' with { type: 'json' };

/** One entry in the output of `sim coverage --json`. */
export interface FactCoverage {
  readonly id: string;
  /** The tests and scenarios that cite the fact. */
  readonly proofs: readonly string[];
  /** The reason why an untested fact is exempt. */
  readonly reason: string | null;
}

const SUBJECT_WIDTH = 30;

/** Runs `sim coverage`. Returns 1 if a core fact has neither a test nor an exemption. */
export function runCoverageCommand({ json }: JsonOption, output: Output): number {
  if (!existsSync(TEST_FOLDER))
    return reportUsageError(output, {
      message: `The "${TEST_FOLDER}" folder was not found.`,
      remedy: 'Run this command from the root of the source repository.',
    });
  const tests = findTestsByFact();
  if (!tests.ok) return reportLevelErrors(output, tests.error);
  const list = computeFactCoverage(Object.keys(factsRequiringTests), reasons, tests.value);
  if (json) output.line(JSON.stringify(list, null, 2));
  else for (const line of reportLines(list)) output.line(line);
  return list.some(isMissing) ? exitCodes.notWon : exitCodes.ok;
}

/** Matches facts with their tests. An exemption is reported only for a fact that has no tests. */
export function computeFactCoverage(
  ids: readonly string[],
  exemptions: Readonly<Record<string, string>>,
  tests: TestsByFact,
): readonly FactCoverage[] {
  return ids.map((id) => {
    const proofs = tests.get(id) ?? [];
    return { id, proofs, reason: proofs.length > 0 ? null : (exemptions[id] ?? null) };
  });
}

const isMissing = ({ proofs, reason }: FactCoverage): boolean => proofs.length === 0 && reason === null;

function reportLines(list: readonly FactCoverage[]): readonly string[] {
  const lines = list.flatMap((row) => {
    const [first = row.reason === null ? 'MISSING' : `Exempt: ${row.reason}`, ...more] = row.proofs;
    return [
      `${row.id.padEnd(6)}${factsRequiringTests[row.id]?.title ?? ''}`,
      `${' '.repeat(8)}${first}`,
      ...more.map((proof) => `${' '.repeat(8)}${proof}`),
    ];
  });
  return [...lines, '', ...summaryLines(list), ...missingLines(list)];
}

function summaryLines(list: readonly FactCoverage[]): readonly string[] {
  const row = (name: string, facts: readonly FactCoverage[]): string =>
    [
      name.padEnd(SUBJECT_WIDTH),
      String(facts.length).padStart(5),
      String(facts.filter(({ proofs }) => proofs.length > 0).length).padStart(8),
      String(facts.filter(({ reason }) => reason !== null).length).padStart(8),
      String(facts.filter(isMissing).length).padStart(8),
    ].join('');
  return [
    `${''.padEnd(SUBJECT_WIDTH)}${'facts'.padStart(5)}${'tested'.padStart(8)}${'exempt'.padStart(8)}${'missing'.padStart(8)}`,
    ...Object.entries(FACT_SUBJECTS).flatMap(([prefix, name]) => {
      const facts = list.filter(({ id }) => id.startsWith(`${prefix}-`));
      return facts.length === 0 ? [] : [row(`${prefix} ${name}`, facts)];
    }),
    row('all', list),
  ];
}

function missingLines(list: readonly FactCoverage[]): readonly string[] {
  const missing = list.filter(isMissing).map(({ id }) => id);
  return missing.length === 0 ? [] : ['', `Facts without a test or an exemption: ${missing.join(' ')}`];
}
