import type { Session } from '../session-types.ts';
import { followPlan, isFollowedExactly, type NextStep } from './follow-plan.ts';
import { type HelpOptions, planHelp } from './plan-help.ts';
import type { HelpPlan } from './plan-types.ts';

/** The next step, and the plan to pass as `previous` in the next call. */
export interface Advice {
  readonly step: NextStep;
  readonly plan: HelpPlan;
}

/**
 * Returns what to do next in a run: an action, a wait, an undo or a restart (H3). It keeps the previous plan
 * until the trainee departs from it. Only then does it search, which can take seconds.
 */
export function getNextStep(session: Session, options: HelpOptions = {}): Advice {
  const { previous = null } = options;
  const kept = previous && isFollowedExactly(session, previous) ? followPlan(session, previous) : null;
  if (previous !== null && kept !== null) return { step: kept, plan: previous };
  const plan = planHelp(session, options);
  return { step: followPlan(session, plan) ?? { kind: 'wait', until: null }, plan };
}
