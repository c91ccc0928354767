import { isTraineeCause, listUndoneObjectiveIds } from '#domain';
import { ms } from '#kernel';
import type { Session } from '../session-types.ts';
import type { LogEntry } from './replay-without.ts';
import { listOwnActions } from './suspect-actions.ts';

/** The number of actions to search, from the end of the run, because each needs a replay. */
const MAX_SEARCHED_ACTIONS = 16;

/**
 * Finds the action that undid a standing objective. Returns undefined if the effects of several actions
 * overlapped when the objective lapsed.
 */
export function findUndoingAction(session: Session, objective: string): LogEntry | undefined {
  const { events, now } = session.frame().world;
  const actions = listOwnActions(session).slice(-MAX_SEARCHED_ACTIONS);
  const index = actions.findLastIndex(
    ({ at }) => at === 0 || !listUndoneObjectiveIds(session.worldAt(ms(at - 1))).includes(objective),
  );
  const action = actions[index];
  if (action === undefined) return undefined;
  const until = actions[index + 1]?.at ?? now + 1;
  const isOnlyCause = events.every(
    ({ at, cause }) => at < action.at || at >= until || !isTraineeCause(cause) || cause.seq === action.seq,
  );
  return isOnlyCause ? action : undefined;
}
