import { lostUserMs, totalUsers, usersWithoutMail } from '#domain/selectors';
import { fullLog, type Session } from '#session';

/** What a trainer sees of a desk at a glance, read from its world. */
export interface DeskRow {
  readonly now: number;
  readonly outcome: 'running' | 'won' | 'lost';
  readonly withoutMail: number;
  /** People who have mail, and all who should have it. */
  readonly served: number;
  readonly users: number;
  readonly lostUserMs: number;
  /** The objective that is worked on; null when all are met. */
  readonly objective: string | null;
  readonly met: number;
  readonly objectives: number;
  /** What the trainer did with the trainee's keyboard. */
  readonly helped: number;
}

/** Reads the row of a desk. */
export function deskRow(session: Session): DeskRow {
  const { world } = session.frame();
  const { objectives, outcome } = world.goal;
  const met = new Set(objectives.flatMap(({ id, metAt }) => (metAt === null ? [] : [id])));
  const open = objectives.find(({ id, after }) => !met.has(id) && after.every((other) => met.has(other)));
  const withoutMail = usersWithoutMail(world);
  const users = totalUsers(world);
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
  };
}
