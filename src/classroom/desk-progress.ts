import {
  countAllAffectedUsers,
  countScoredUsers,
  type GradedDiagnosis,
  gradeDiagnosis,
  isWrappingUp,
  lostUserMs,
} from '#domain/selectors';
import { fullLog, getOutcome, type Session } from '#session';

/** The summary of a trainee's run that the instructor dashboard shows. */
export interface DeskProgress {
  readonly now: number;
  readonly outcome: 'running' | 'won' | 'lost';
  readonly withoutMail: number;
  /** The number of users who can access their mailboxes, out of `users`. */
  readonly served: number;
  readonly users: number;
  readonly lostUserMs: number;
  /** The ID of the current objective, or null if all objectives are met. */
  readonly objective: string | null;
  readonly met: number;
  readonly objectives: number;
  /** The number of commands that the instructor issued in this run, not counting injected faults. */
  readonly helped: number;
  /** Present while the objectives of a case are met but its incident is still open. */
  readonly isWrappingUp?: true;
  /** Present once a case is completed. Null if the incident was closed without a diagnosis. */
  readonly diagnosis?: GradedDiagnosis | null;
}

export function getDeskProgress(session: Session): DeskProgress {
  const { world } = session.frame();
  const { objectives, incident } = world.goal;
  const outcome = getOutcome(session);
  const met = new Set(objectives.flatMap(({ id, metAt }) => (metAt === null ? [] : [id])));
  const open = objectives.find(({ id, after }) => !met.has(id) && after.every((other) => met.has(other)));
  const withoutMail = countAllAffectedUsers(world);
  const users = countScoredUsers(world);
  return {
    now: world.now,
    outcome,
    withoutMail,
    served: users - withoutMail,
    users,
    lostUserMs: outcome === 'running' ? lostUserMs(world) : session.report().lostUserMs,
    objective: open?.id ?? null,
    met: met.size,
    objectives: objectives.length,
    helped: fullLog(session).filter(
      ({ actor, command }) => actor === 'instructor' && command.type !== 'injectFault',
    ).length,
    ...(isWrappingUp(world) ? { isWrappingUp: true } : {}),
    ...(incident !== undefined && outcome === 'won' ? { diagnosis: gradeDiagnosis(world) } : {}),
  };
}
