import { getYear, QUARTER_MS } from '#domain';
import { ms } from '#kernel';
import { createSession } from '../create-session.ts';
import type { Session } from '../session-types.ts';

function rewind(session: Session, quarter: number): Session {
  if (quarter === 1) return createSession(session);
  const at = (quarter - 1) * QUARTER_MS;
  const fork = session.fork(ms(at - 1));
  fork.advanceTo(ms(at));
  return fork;
}

/** Returns a copy of a year at the review that precedes a quarter, before anything was bought there. */
export function forkAtReview(session: Session, quarter: number): Session {
  const fork = rewind(session, quarter);
  const { marks = [] } = getYear(session.frame().world);
  for (const mark of new Set([...marks, 'retried' as const])) fork.submit({ type: 'markYear', mark });
  return fork;
}
