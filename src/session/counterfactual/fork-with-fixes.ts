import { ms } from '#kernel';
import type { Session } from '../session-types.ts';
import type { ExistingWeakness } from './counterfactual-types.ts';
import { earliestWeaknessTime, replayLogWithFixes } from './replay-with-fixes.ts';

/** How long before the failure the trainee takes control. */
const LEAD_MS = 60_000;

/**
 * Forks the session shortly before the failure with these weaknesses fixed, so the trainee can see the
 * difference.
 */
export function forkWithFixes(session: Session, toFix: readonly ExistingWeakness[]): Session {
  const since = earliestWeaknessTime(toFix);
  const outage = Math.min(...toFix.map((one) => one.outage));
  const fork = session.fork(ms(since));
  const target = {
    world: () => fork.frame().world,
    query: fork.query.bind(fork),
    submit: fork.submit.bind(fork),
    advanceTo: fork.advanceTo.bind(fork),
    nextEventAt: fork.nextEventAt.bind(fork),
  };
  replayLogWithFixes(target, session.log(), toFix, Math.max(since, outage - LEAD_MS));
  return fork;
}
