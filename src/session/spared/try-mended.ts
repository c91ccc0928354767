import { ms } from '#kernel';
import type { Session } from '../session-types.ts';
import { firstOf, liveAgain } from './play-mended.ts';
import type { StoodWeakness } from './spared-types.ts';

/** How long before the failure the trainee takes control. */
const LEAD_MS = 60_000;

/**
 * Forks the session shortly before the failure with these weaknesses fixed, so the trainee can see the
 * difference.
 */
export function tryMended(session: Session, mended: readonly StoodWeakness[]): Session {
  const since = firstOf(mended);
  const outage = Math.min(...mended.map((one) => one.outage));
  const next = session.fork(ms(since));
  const stage = {
    world: () => next.frame().world,
    query: next.query.bind(next),
    submit: next.submit.bind(next),
    advanceTo: next.advanceTo.bind(next),
    nextEventAt: next.nextEventAt.bind(next),
  };
  liveAgain(stage, session.log(), mended, Math.max(since, outage - LEAD_MS));
  return next;
}
