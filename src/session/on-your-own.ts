// The harder way to play a lab or case: from its request alone. See ADR 0050.
import type { Command, ScoreReport, World } from '#domain';
import { canPlayOnYourOwn, getLevelActivity } from './activities.ts';
import { START_REAL_TIME } from './real-time-shift.ts';
import type { Session } from './session-types.ts';

export const isOnYourOwn = ({ goal }: World): boolean => goal.onYourOwn !== undefined;

/** Whether the objectives that are not met yet must stay out of sight. */
export const areStepsHidden = ({ goal }: World): boolean =>
  goal.outcome === 'running' && goal.onYourOwn?.aids.includes('help') === false;

interface RunOptions {
  readonly onYourOwn?: boolean | undefined;
  /** A class, course plan or package can still ask for a case without pause and undo. */
  readonly realTime?: boolean | undefined;
}

/** Returns the command that starts a run with these options, or null if there is none or the run has begun. */
export function findStartCommand(session: Session, options: RunOptions, isGraded = false): Command | null {
  const isOwn =
    options.onYourOwn === true && canPlayOnYourOwn(getLevelActivity(session.level), session.level);
  const own: Command = { type: 'startOnYourOwn', ...(isGraded && { isGraded }) };
  const command = isOwn ? own : options.realTime === true ? START_REAL_TIME : null;
  return command !== null && session.query(command).ok ? command : null;
}

/** Applies the options to a run that has not begun, and returns it. */
export function startRunWith(session: Session, options: RunOptions, isGraded = false): Session {
  const command = findStartCommand(session, options, isGraded);
  if (command !== null) session.submit(command);
  return session;
}

export type MarkObstacle = 'help' | 'undo' | 'medal' | 'diagnosis';

/** Lists what keeps a finished run on one's own from earning the mark. Only a case has `unfixedCauses`. */
export function listMarkObstacles(report: ScoreReport): readonly MarkObstacle[] {
  const applies: Record<MarkObstacle, boolean> = {
    help: report.onYourOwn?.includes('help') === true,
    undo: report.takenBack !== undefined,
    medal: report.medal !== 'gold',
    diagnosis: report.unfixedCauses !== undefined && report.diagnosis?.grade !== 'correct',
  };
  return (Object.keys(applies) as MarkObstacle[]).filter((obstacle) => applies[obstacle]);
}

export const earnsMark = (report: ScoreReport): boolean =>
  report.onYourOwn !== undefined && report.outcome === 'won' && listMarkObstacles(report).length === 0;
