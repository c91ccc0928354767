import { useEffect, useMemo, useRef, useState } from 'react';
import { countScoredUsers, isSameExceptForTime } from '#domain/selectors';
import { type ExplainedRisk, explainRisks, listOpenRisks, type Trial } from '#session';
import type { Game } from '../../../game/game.ts';
import { useSessionValue } from '../../../game/use-frame.ts';
import { allowsFailureTest } from '../../failure-test/availability.ts';
import { startFailureTest } from '../../failure-test/start-failure-test.ts';

/** The real time for which the world must stay unchanged before it is tested again. */
const QUIET_MS = 1500;

/** Returns the open risks, and repeats the failure test behind them after each change. */
export function useOpenRisks({ session, can, disclosure }: Game): readonly ExplainedRisk[] {
  const sample = useRef(session.frame().world);
  const world = useSessionValue(session, (next) => {
    if (!isSameExceptForTime(sample.current, next)) sample.current = next;
    return sample.current;
  });
  const [tested, setTested] = useState<{
    readonly trials: readonly Trial[];
    readonly reported: string;
  } | null>(null);
  const reported = world.ledger.riskReasons.join();
  // During an outage, every trial would end with users down.
  const canTest =
    can.failureTest &&
    world.year === undefined &&
    allowsFailureTest(session.level) &&
    disclosure.internals &&
    countScoredUsers(world) > 0 &&
    Object.keys(world.ledger.open).length === 0;
  useEffect(() => {
    if (!canTest) return setTested(null);
    let stop = () => {};
    const timer = setTimeout(() => {
      stop = startFailureTest(world, ({ status, trials }) => {
        if (status !== 'running') setTested(status === 'finished' ? { trials, reported } : null);
      });
    }, QUIET_MS);
    return () => {
      clearTimeout(timer);
      stop();
    };
  }, [world, canTest, reported]);
  // Earlier risks stay listed until the next result, unless monitoring has reported a change since.
  const trials = canTest && tested?.reported === reported ? tested.trials : null;
  return useMemo(
    () => explainRisks(session, world, listOpenRisks(session, world, trials)),
    [session, world, trials],
  );
}
