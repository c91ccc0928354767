import { useEffect, useRef, useState } from 'react';
import type { World } from '#domain';
import { countScoredUsers, isSameExceptForTime } from '#domain/selectors';
import { type RiskIndicator, readRiskIndicator, type Trial } from '#session';
import type { Game } from '../../game/game.ts';
import { useSessionValue } from '../../game/use-frame.ts';
import { allowsFailureTest } from './availability.ts';
import { startFailureTest } from './start-failure-test.ts';

/** The real time for which the world must stay unchanged before it is tested again. */
const QUIET_MS = 1500;

/** Returns the content of the "At risk" indicator, and repeats the failure test behind it after each change. */
export function useRiskIndicator({ session, can, disclosure }: Game): RiskIndicator {
  const sample = useRef(session.frame().world);
  const world = useSessionValue(session, (next) => {
    if (!isSameExceptForTime(sample.current, next)) sample.current = next;
    return sample.current;
  });
  const [tested, setTested] = useState<{ world: World; trials: readonly Trial[] } | null>(null);
  // During an outage, every trial would end with users down.
  const canTest =
    can.failureTest &&
    allowsFailureTest(session.level) &&
    disclosure.internals &&
    countScoredUsers(world) > 0 &&
    Object.keys(world.ledger.open).length === 0;
  useEffect(() => {
    if (!canTest) return setTested(null);
    let stop = () => {};
    const timer = setTimeout(() => {
      stop = startFailureTest(world, ({ status, trials }) => {
        if (status !== 'running') setTested(status === 'finished' ? { world, trials } : null);
      });
    }, QUIET_MS);
    return () => {
      clearTimeout(timer);
      stop();
    };
  }, [world, canTest]);
  // Earlier risks stay listed until the next result, but an earlier all-clear does not.
  const isUsable = canTest && (tested?.world === world || tested?.trials.some(({ recovered }) => !recovered));
  return readRiskIndicator(
    world,
    session.level.monitoring ?? 'full',
    isUsable ? (tested?.trials ?? null) : null,
  );
}
