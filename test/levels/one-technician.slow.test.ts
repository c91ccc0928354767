import { describe, expect, it } from 'vitest';
import { seconds } from '#kernel';
import { createSession } from '#session';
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
