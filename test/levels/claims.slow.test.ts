import { afterAll, describe, expect, it } from 'vitest';
import { listMistakenStates } from '#authoring';
import { listBuiltInLevelIds } from '#courseware';
import { WRAP_UP_MS } from '#domain/selectors';
import { exhaust } from '#kernel';
import {
  analyzeRunStepwise,
  type Claim,
  type Finding,
  getLevelActivity,
  runScript,
  type Session,
} from '#session';
import { checkClaim } from '../support/claim-checker.ts';
import { type PlantedMistake, plantMistakes } from '../support/planted-runs.ts';
import { isFullSweep, sample } from '../support/sample.ts';
import { getBuiltInLevel } from './support.ts';

const totals = { claims: 0, planted: 0, unnamed: [] as string[] };

/** Analyzes a run, and fails if the checker finds one of its claims false. */
function analyze(run: Session): readonly Finding[] {
  const { findings, fixes } = exhaust(analyzeRunStepwise(run));
  const claims = [...findings, ...fixes].flatMap((one) => one.claims);
  totals.claims += claims.length;
  expect(
    claims.filter((claim) => !checkClaim(run, claim)).map((claim) => JSON.stringify(claim).slice(0, 600)),
  ).toEqual([]);
  return findings;
}

afterAll(() => {
  const { claims, planted, unnamed } = totals;
  if (isFullSweep())
    console.info(
      `${claims} claims. Of ${planted} planted mistakes, these were not named: ${unnamed.join('; ')}`,
    );
});

const states = listBuiltInLevelIds()
  .filter((id) => getLevelActivity(getBuiltInLevel(id)).score === 'downtime')
  .flatMap((id) =>
    listMistakenStates(getBuiltInLevel(id), 1).map(
      (state) => [`${id.slice(0, 2)}, ${state.kind} ${state.name}`, state] as const,
    ),
  );

describe('no claim about a mistaken run is false (F6)', () => {
  it.each(sample(states, 41))('in level %s', (_, state) => {
    const run = state.create();
    runScript(run, [], run.level.setup.deadlineMs + WRAP_UP_MS + 1);
    analyze(run);
  });
});

describe('independent mistakes are each named (F7, F8), and no claim is false', () => {
  const numbers = Array.from({ length: 500 }, (_, index) => index + 1);
  const isNamedBy =
    ({ commands }: PlantedMistake) =>
    ({ action, status, rank }: Finding) =>
      status === 'mistake' && rank !== 'note' && action !== null && commands.includes(action);

  it.each(sample(numbers, 12))('in run %i', (number) => {
    const { run, mistakes } = plantMistakes(number);
    const findings = analyze(run);
    totals.planted += mistakes.length;
    for (const one of mistakes.filter((mistake) => !findings.some(isNamedBy(mistake))))
      totals.unnamed.push(`${number} (level ${run.level.id.slice(0, 2)}): ${one.kind} ${one.name}`);
  });

  it('names at least 95% of them', () => {
    expect(totals.unnamed.length / totals.planted).toBeLessThanOrEqual(0.05);
  });
});

it('the checker rejects claims that have been falsified', () => {
  const { run } = plantMistakes(100);
  const claims = analyze(run).flatMap((one) => one.claims);
  const falsify = (claim: Claim): readonly Claim[] =>
    'seqs' in claim
      ? [{ ...claim, seqs: [0] }]
      : claim.kind === 'holds'
        ? [{ ...claim, moment: { at: 0, logLength: 0 } }]
        : [];
  const falsified = claims.flatMap(falsify);
  expect(falsified.length).toBeGreaterThan(1);
  expect(falsified.filter((claim) => checkClaim(run, claim))).toEqual([]);
});
