import { addDelay, ms } from '#kernel';
import type { ServiceId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { hasHiddenWeakness, listIntroducedWeaknesses } from './handover/track-weaknesses.ts';
import type { OngoingOutage } from './ledger.ts';
import { isAnyNodeInTransition } from './node-transitions.ts';
import { isSettling, isWaitingForCaches } from './recovery-phase.ts';
import { listServices } from './services/services.ts';
import { listUndoneObjectiveIds } from './standing-objectives.ts';

/** How long a run stays open after its objectives are met, unless the trainee closes it. */
export const WRAP_UP_MS = 3_600_000;
/** How long closing waits for a recovery that is in progress. */
export const CLOSING_MS = 600_000;
const CLOSING_POLL_MS = 5_000;

export const areObjectivesMet = ({ goal: { objectives } }: World): boolean =>
  objectives.length > 0 && objectives.every(({ metAt }) => metAt !== null);

/** Whether the objectives are met and the run waits for the trainee to close it. */
export const isWrappingUp = ({ goal }: World): boolean =>
  goal.outcome === 'running' && goal.wrapUpFrom !== null;

/** Whether the objectives are met and the run has not ended yet. No planned fault occurs during this time. */
export const isEnding = (world: World): boolean => isWrappingUp(world) || world.goal.closesBy !== null;

/** Counts the users whose outage would prevent completion. Mailbox moves and expiring DNS caches do not count. */
export function countUsersDown(
  world: World,
  isExcused: (service: ServiceId, outage: OngoingOutage) => boolean = () => false,
): number {
  return listServices(world).reduce((sum, { id }) => {
    const outage = world.ledger.open[id];
    return outage === undefined ||
      outage.moving === true ||
      isWaitingForCaches(world, id) ||
      isExcused(id, outage)
      ? sum
      : sum + outage.users;
  }, 0);
}

/** Whether users are down, an objective that was met no longer holds, or the trainee has left a weakness. */
export const hasOpenWork = (world: World): boolean =>
  countUsersDown(world) > 0 ||
  listUndoneObjectiveIds(world).length > 0 ||
  listIntroducedWeaknesses(world).length > 0;

export function endRun(tx: Tx, outcome: 'won' | 'lost'): void {
  tx.setGoal({ ...tx.world.goal, outcome, endedAt: tx.world.now, closesBy: null });
  tx.emit('level.ended', 'level', { outcome });
}

function beginWrapUp(tx: Tx): void {
  tx.setGoal({ ...tx.world.goal, wrapUpFrom: tx.world.now, closesBy: null });
  tx.emit('incident.resolved', 'level', { minutes: WRAP_UP_MS / 60_000 });
  tx.schedule('goal', { type: 'WRAP_UP_OVER' }, WRAP_UP_MS);
}

/** Ends the run once recovery has finished. If the trainee has had no wrap-up yet, one opens instead. */
export function continueClosing(tx: Tx): void {
  const { world } = tx;
  const { closesBy, wrapUpFrom } = world.goal;
  if (closesBy === null) return;
  if (world.now < closesBy && isSettling(world))
    tx.schedule('goal', { type: 'CONTINUE_CLOSING' }, CLOSING_POLL_MS);
  else if (wrapUpFrom === null) beginWrapUp(tx);
  else endRun(tx, countUsersDown(world) === 0 ? 'won' : 'lost');
}

export function beginClosing(tx: Tx): void {
  const { goal, now } = tx.world;
  if (goal.closesBy !== null) return;
  tx.setGoal({ ...goal, closesBy: addDelay(now, ms(CLOSING_MS)) });
  continueClosing(tx);
}

/**
 * Handles a run whose objectives are met. A case always has a wrap-up. Any other level ends as soon as no work
 * is open, which is known only after a server that the trainee has stopped or restarted has come to rest.
 */
export function settleEnding(tx: Tx): void {
  const { world } = tx;
  if (!areObjectivesMet(world)) return;
  const isCase = world.goal.incident !== undefined;
  const isUndecided = () => isAnyNodeInTransition(world) && hasHiddenWeakness(world);
  if (!isCase && !hasOpenWork(world) && !isUndecided()) endRun(tx, 'won');
  else if (!isEnding(world)) (isCase ? beginWrapUp : beginClosing)(tx);
}

/** Fails a run whose objectives are not met by its deadline. */
export function failAtDeadline(tx: Tx): void {
  if (tx.world.goal.outcome === 'running' && !isEnding(tx.world)) endRun(tx, 'lost');
}
