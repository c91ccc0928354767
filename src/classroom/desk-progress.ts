import { z } from 'zod/mini';
import type { Command, DesignScores, Weakness } from '#domain';
import {
  countAllAffectedUsers,
  countScoredUsers,
  type GradedDiagnosis,
  isWrappingUp,
  lostUserMs,
} from '#domain/selectors';
import type { CommandLogEntry } from '#kernel';
import { readonlyArray, readonlyObject, trusted } from '#schema';
import {
  fullLog,
  getLevelActivity,
  getOutcome,
  type LevelActivity,
  listHandoverWeaknesses,
  type Session,
} from '#session';
import { getYearProgress, type YearProgress } from './year-progress.ts';

/** The summary of a trainee's run that the instructor dashboard shows. */
export const deskProgressSchema = readonlyObject({
  now: z.number(),
  outcome: z.enum(['running', 'won', 'lost']),
  withoutMail: z.number(),
  /** The number of users who can access their mailboxes, out of `users`. */
  served: z.number(),
  users: z.number(),
  lostUserMs: z.number(),
  /** The ID of the current objective, or null if all objectives are met. */
  objective: z.nullable(z.string()),
  met: z.number(),
  objectives: z.number(),
  /** The number of commands that the instructor issued in this run, not counting faults and their withdrawal. */
  helped: z.number(),
  /** Present while the objectives of a case are met but its incident is still open. */
  isWrappingUp: z.exactOptional(z.literal(true)),
  /** Present while the objectives of any other lab are met but the trainee has not handed it over. */
  isHandingOver: z.exactOptional(z.literal(true)),
  /** The weaknesses that rule out gold, once the objectives are met. Absent if there are none. */
  weaknesses: z.exactOptional(readonlyArray(trusted<Weakness>())),
  /** Present once a case is completed. Null if the incident was closed without a diagnosis. */
  diagnosis: z.exactOptional(z.nullable(trusted<GradedDiagnosis>())),
  /**
   * Present in a design challenge, which has no users and no outages. It holds the scores of the submitted design,
   * or else of the best tested one, and is null if no design has been evaluated.
   */
  design: z.exactOptional(z.nullable(trusted<DesignScores>())),
  /** Present in a year in production, which has no objectives. */
  year: z.exactOptional(trusted<YearProgress>()),
});
export type DeskProgress = z.infer<typeof deskProgressSchema>;

/** Whether the instructor acted on the trainee's behalf, rather than injecting or withdrawing a fault. */
export const isInstructorHelp = ({ actor, command }: CommandLogEntry<Command>): boolean =>
  actor === 'instructor' && command.type !== 'injectFault' && !('withdraws' in command);

const progressReaders = {
  downtime: getLabProgress,
  design: getDesignProgress,
  year: (session) => ({ ...getLabProgress(session), year: getYearProgress(session.frame().world) }),
} satisfies Record<LevelActivity['score'], (session: Session) => DeskProgress>;

export const getDeskProgress = (session: Session): DeskProgress =>
  progressReaders[getLevelActivity(session.level).score](session);

/** Returns the kind of score that a summary holds. */
export function getScoreKind(row: DeskProgress | null): LevelActivity['score'] {
  if (row?.year !== undefined) return 'year';
  return row?.design === undefined ? 'downtime' : 'design';
}

function getDesignProgress(session: Session): DeskProgress {
  const progress = getLabProgress(session);
  const { world } = session.frame();
  const isWon = progress.outcome === 'won';
  return {
    ...progress,
    withoutMail: 0,
    served: 0,
    users: 0,
    lostUserMs: 0,
    objective: isWon ? null : (world.goal.objectives[0]?.id ?? null),
    met: Number(isWon),
    design: session.report().design ?? null,
  };
}

function listLeftWeaknesses(session: Session): readonly Weakness[] {
  if (isWrappingUp(session.frame().world)) return listHandoverWeaknesses(session);
  return getOutcome(session) === 'won' ? (session.report().assessment?.weaknesses ?? []) : [];
}

function getLabProgress(session: Session): DeskProgress {
  const { world } = session.frame();
  const { objectives, incident } = world.goal;
  const outcome = getOutcome(session);
  const met = new Set(objectives.flatMap(({ id, metAt }) => (metAt === null ? [] : [id])));
  const open = objectives.find(({ id, after }) => !met.has(id) && after.every((other) => met.has(other)));
  const withoutMail = countAllAffectedUsers(world);
  const users = countScoredUsers(world);
  const weaknesses = listLeftWeaknesses(session).map(({ weakness, subject }) => ({ weakness, subject }));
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
    helped: fullLog(session).filter(isInstructorHelp).length,
    ...(isWrappingUp(world) &&
      (getLevelActivity(session.level).hasDiagnosis ? { isWrappingUp: true } : { isHandingOver: true })),
    ...(weaknesses.length > 0 && { weaknesses }),
    ...(incident !== undefined && outcome === 'won' ? { diagnosis: session.report().diagnosis ?? null } : {}),
  };
}
