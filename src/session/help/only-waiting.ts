import { isWrappingUp } from '#domain/selectors';
import { getLevelActivity } from '../activities.ts';
import { WorkBudget } from '../counterfactual/work-budget.ts';
import { EngineError } from '../engine-error.ts';
import type { Session } from '../session-types.ts';
import { Trial } from './trial.ts';

/** The work that the check may take, in simulation steps. */
const WAIT_STEPS = 1_500;

/** The answer for a run changes only with its commands, however much time passes. */
const answers = new WeakMap<Session, { readonly commands: string; readonly isEnough: boolean }>();

function playWaiting(session: Session): boolean {
  const budget = new WorkBudget(WAIT_STEPS);
  const trial = Trial.start(session, budget);
  try {
    budget.attempt(() => trial.waitUntil(isWrappingUp));
  } catch (error) {
    if (!(error instanceof EngineError)) throw error;
  }
  return isWrappingUp(trial.world) || trial.world.goal.outcome === 'won';
}

/** Whether a lab or case meets its remaining objectives without another command. The session does not change. */
export function hasOnlyWaitingLeft(session: Session): boolean {
  const { world } = session.frame();
  if (getLevelActivity(session.level).score !== 'downtime') return false;
  if (world.goal.outcome !== 'running' || isWrappingUp(world)) return false;
  const commands = `${session.log().length} ${session.takenBack()}`;
  const known = answers.get(session);
  const isEnough = known?.commands === commands ? known.isEnough : playWaiting(session);
  answers.set(session, { commands, isEnough });
  return isEnough;
}
