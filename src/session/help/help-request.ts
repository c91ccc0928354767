// Lets a worker make the plan. A request and its plan are plain data.
import { resumeSession } from '../create-session.ts';
import type { ResumableRun, Session } from '../session-types.ts';
import { type HelpOptions, planHelp } from './plan-help.ts';
import type { HelpPlan } from './plan-types.ts';

export interface HelpRequest {
  readonly run: ResumableRun;
  readonly options: HelpOptions;
}

export function toHelpRequest(session: Session, options: HelpOptions): HelpRequest {
  const { level, seed, base } = session;
  const { world } = session.frame();
  const state = { at: world.now, log: session.log(), hash: session.hash(), takenBack: session.takenBack() };
  return { run: { level: { ...level, texts: {} }, seed, base, world, report: null, ...state }, options };
}

/** Returns a function that answers the requests of one run. It plays the level's solution only once. */
export function createHelpPlanner(): (request: HelpRequest) => HelpPlan {
  let level: ResumableRun['level'] | undefined;
  return ({ run, options }) => {
    level ??= run.level;
    return planHelp(resumeSession({ ...run, level }), options);
  };
}
