import { useEffect, useMemo } from 'react';
import { type DesignAttempt, type DesignScores, getChallengeState } from '#domain';
import { hashOf } from '#kernel';
import { findBestAttempt } from '#session';
import { type ControlledDesignTest, useDesignScores, useDesignTest } from '../results/use-design-test.ts';
import type { Workbench } from './workbench.ts';

/** An attempt's scores are undefined until it has been tested to the end. */
export type ScoredAttempt = DesignAttempt & { readonly scores: DesignScores | undefined };

export interface Attempts {
  /** Sorted by number. */
  readonly all: readonly ScoredAttempt[];
  /** The attempt whose results are displayed: the one in the racks, or else the one that was tested last. */
  readonly shown: DesignAttempt | undefined;
  readonly test: ControlledDesignTest | null;
  /** Whether the design in the racks differs from the shown attempt. */
  readonly isOutdated: boolean;
}

/** Derives the test from the run, so that results return after a reload and appear for a watching instructor. */
export function useAttempts({ session, world, design }: Workbench): Attempts {
  const { attempts, submitted } = getChallengeState(world);
  const hashes = useMemo(() => attempts.map((attempt) => hashOf(attempt.design)), [attempts]);
  const current = useMemo(() => hashOf(design), [design]);
  const index = hashes.indexOf(submitted === null ? current : hashOf(submitted));
  const shown = attempts.at(index);
  const test = useDesignTest(session.level, shown?.design ?? null);
  const designs = attempts.map((attempt) => attempt.design);
  // A canceled test must not continue in the background.
  const scores = useDesignScores(session.level, designs, test?.status !== 'finished');
  const all = attempts.map((attempt, position) => ({ ...attempt, scores: scores[position] }));
  return {
    all: all.toSorted((a, b) => a.number - b.number),
    shown,
    test,
    isOutdated: shown !== undefined && hashes.at(index) !== current,
  };
}

/** Records the best attempt in the run, so that later experiments cannot lower the grade at a deadline. */
export function useBestAttemptMark(
  { session, rules, world }: Workbench,
  { all }: Attempts,
  canMark: boolean,
): void {
  const marked = getChallengeState(world).best;
  const best = findBestAttempt(rules, all, marked);
  useEffect(() => {
    if (canMark && best !== null && best !== marked)
      session.submit({ type: 'markBestAttempt', attempt: best });
  }, [session, canMark, best, marked]);
}
