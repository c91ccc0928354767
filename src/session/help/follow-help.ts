import { ms } from '#kernel';
import { createSession } from '../create-session.ts';
import { getActor } from '../play-script.ts';
import type { Session } from '../session-types.ts';
import type { NextStep } from './follow-plan.ts';
import { type Advice, getNextStep } from './next-step.ts';
import type { HelpPlan, Retreat } from './plan-types.ts';
import { returnTo } from './return-points.ts';

/** What it took to finish a run by doing only what Help says. */
export interface HelpCounts {
  /** The commands that Help asked for. */
  readonly actions: number;
  /** The earlier commands that it had undone. A return to an earlier time can undo none. */
  readonly undone: number;
  readonly restarts: number;
}

export interface HelpedRun extends HelpCounts {
  /** The run at its end. After a restart, it is a new session. */
  readonly session: Session;
  /** The undo operations and restarts that Help asked for. */
  readonly retreats: readonly Retreat[];
}

export interface FollowOptions {
  readonly untilMs?: number;
  /** Ends the run early when it returns true. */
  readonly isEnough?: (session: Session) => boolean;
  /** Receives each step before it is carried out. */
  readonly onStep?: (step: NextStep, session: Session) => void;
}

/** These limits end a run in which Help goes in circles. */
const MAX_ACTIONS = 300;
const MAX_RETREATS = 5;

/** Does only what Help says, without delay, until the run ends. A lost run is started again once. */
export function followHelp(
  start: Session,
  { untilMs = Infinity, isEnough, onStep }: FollowOptions = {},
): HelpedRun {
  let session = start;
  let previous: HelpPlan | null = null;
  const counts = { actions: 0, undone: 0, restarts: 0 };
  const retreats: Retreat[] = [];
  while (
    session.frame().world.now < untilMs &&
    counts.actions < MAX_ACTIONS &&
    retreats.length < MAX_RETREATS
  ) {
    if (isEnough?.(session) === true) break;
    const { outcome } = session.frame().world.goal;
    const advice: Advice | null = outcome === 'running' ? getNextStep(session, { previous }) : null;
    const step: NextStep | undefined = advice?.step;
    previous = advice?.plan ?? null;
    if (step !== undefined) onStep?.(step, session);
    if (step?.kind === 'undo' || step?.kind === 'restart') retreats.push(step);
    if (outcome === 'lost' || step?.kind === 'restart') {
      if (counts.restarts > 0) break;
      counts.restarts += 1;
      [session, previous] = [createSession(start), null];
    } else if (step === undefined || step.kind === 'none') break;
    else if (step.kind === 'undo') {
      counts.undone += step.to.undone.length;
      returnTo(session, step.to);
    } else if (step.kind === 'act') {
      counts.actions += 1;
      session.submit(step.command, getActor(step.command));
    } else {
      const next = Math.min(untilMs, step.until ?? Infinity, session.nextEventAt() ?? Infinity);
      if (next === Infinity) break;
      session.advanceTo(ms(Math.max(next, session.frame().world.now + 1)));
    }
  }
  return { ...counts, retreats, session };
}
