import { useMemo } from 'react';
import type { World } from '#domain';
import { getParSoFar, isRealTimeShift, type Session } from '#session';

/** Returns the downtime budget of a real-time shift in user-ms, or null if the run has none. */
export function useShiftPar(session: Session, world: World): number | null {
  const { entries, open } = world.ledger;
  const outageStart = Math.min(...Object.values(open).map(({ began }) => began));
  const settledEntries = entries.filter(({ from }) => from < outageStart).length;
  // biome-ignore lint/correctness/useExhaustiveDependencies: par can require a replay, so it is updated only after each outage
  return useMemo(() => (isRealTimeShift(world) ? getParSoFar(session) : null), [session, settledEntries]);
}
