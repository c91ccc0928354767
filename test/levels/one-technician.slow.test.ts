import { describe, expect, it } from 'vitest';
import { exhaust, seconds } from '#kernel';
import { analyzeRunStepwise, createSession, findClosestMistake } from '#session';
import { startVariant } from '../support/level-variants.ts';
import { playPolicy, type ShiftPolicy } from '../support/shift-policies.ts';
import { getBuiltInLevel } from './support.ts';

const level = getBuiltInLevel('75-one-technician');
const SEEDS = Array.from({ length: 20 }, (_, index) => index + 1);

const countGolds = (policy: ShiftPolicy, reactionMs = seconds(90)): number =>
  SEEDS.filter(
    (seed) => playPolicy(createSession({ level, seed }), policy, reactionMs).report().medal === 'gold',
  ).length;

/** Each fixed policy finds and repairs every fault, but makes the same choices whatever it sees. */
const fixedPolicies = (['always', 'never'] as const).flatMap((moves) =>
  (['firstAlert', 'latestAlert'] as const).flatMap((priority) =>
    [false, true].map((triesAnotherPort) => ({ moves, priority, triesAnotherPort })),
  ),
);

it.each([
  ['failover-works', 'firstAlert', 'repairOrder', 'repairs-path-first'],
  ['router-down', 'firstAlert', 'repairOrder', 'repairs-dns-first'],
  ['router-restarts', 'latestAlert', 'repairOrder', 'calls-for-restarting-router'],
  ['dns-blocks-failover', 'latestAlert', 'repairOrder', 'repairs-adapter-first'],
  ['dns-blocks-failover', 'firstAlert', 'step.moveGroup', null],
] as const)(
  'in %s, waiting and following the %s leads to the finding %s',
  (variant, priority, id, mistake) => {
    const policy = { moves: 'never', priority, triesAnotherPort: false } as const;
    const session = playPolicy(startVariant(level.id, variant), policy, seconds(75));
    expect(exhaust(analyzeRunStepwise(session)).findings[0]?.id).toBe(id);
    if (mistake !== null) expect(findClosestMistake(session)).toBe(mistake);
  },
);

describe('level 75 on 20 seeds', () => {
  it.for([30, 150])('rewards a decision by the evidence after %i seconds', async (delay, { annotate }) => {
    const policy = { moves: 'byEvidence', priority: 'byEvidence', triesAnotherPort: true } as const;
    const golds = countGolds(policy, seconds(delay));
    await annotate(`Gold medals: ${golds}`);
    expect(golds).toBeGreaterThanOrEqual(0.9 * SEEDS.length);
  });

  it.for(fixedPolicies)('rewards the policy %o at most half of the time', async (policy, { annotate }) => {
    const golds = countGolds(policy);
    await annotate(`Gold medals: ${golds}`);
    expect(golds).toBeLessThanOrEqual(SEEDS.length / 2);
  });
});
