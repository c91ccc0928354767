import type { Command } from '#domain';
import { ms } from '#kernel';
import { listOwnActions } from '../counterfactual/suspect-actions.ts';
import { canPlanHelp } from '../help/availability.ts';
import { findReturnPoint, isUndoAllowed, planHelp } from '../help/plan-help.ts';
import type { HelpPlan } from '../help/plan-types.ts';
import { forkAt, listReturnPoints } from '../help/return-points.ts';
import { getWorldAtLogStart } from '../initial-world.ts';
import type { Problem } from '../repairs/problems.ts';
import type { Session } from '../session-types.ts';

/** How a run could have been completed. Help has played it to the end on a copy (F2). */
export type WayOut =
  /** `at` is null if the step could have followed the trainee's last action. */
  | {
      readonly kind: 'step';
      readonly command: Command;
      readonly problem: Problem | null;
      readonly at: number | null;
    }
  | { readonly kind: 'undo'; readonly command: Command; readonly at: number };

/** Returns the time of the trainee's last action before `end`, or else the start of the run. */
export function findLastActionTime(session: Session, end: number): number {
  const start = Math.max(0, getWorldAtLogStart(session).now);
  return listOwnActions(session).findLast(({ at }) => at < end)?.at ?? start;
}

function getFirstStep({ steps }: HelpPlan, at: number | null): WayOut | null {
  const step = steps.find(({ purpose }) => purpose.kind !== 'close');
  if (step === undefined) return null;
  const { command, purpose } = step;
  return { kind: 'step', command, problem: purpose.kind === 'repair' ? purpose.problem : null, at };
}

/** Returns null for a completed run, for one that only had to wait, and if Help finds no way. */
export function findWayOut(run: Session): WayOut | null {
  const { now, goal } = run.frame().world;
  if (goal.outcome === 'won' || !canPlanHelp(run)) return null;
  const session = run.fork(ms(goal.outcome === 'running' ? now : findLastActionTime(run, now)));
  const plan = planHelp(session, { canUndo: false });
  if (plan.retreat === null) return getFirstStep(plan, null);
  const point = isUndoAllowed(session) ? findReturnPoint(session, listReturnPoints(session)) : undefined;
  if (point === undefined) return null;
  const [action] = point.undone;
  return point.isBeforeAction && action !== undefined
    ? { kind: 'undo', command: action.command, at: action.at }
    : getFirstStep(planHelp(forkAt(session, point), { canUndo: false }), point.at);
}
