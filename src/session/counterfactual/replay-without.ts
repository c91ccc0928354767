import { type Command, CopyOnWriteTables, executeCommand, type Objective, type World } from '#domain';
import {
  countAllAffectedUsers,
  hasLostMail,
  listUnfixedRequiredCauseIds,
  lostUserMs,
} from '#domain/selectors';
import { type CommandLogEntry, ms } from '#kernel';
import { getWorldAtLogStart } from '../initial-world.ts';
import type { Session } from '../session-types.ts';
import { advanceWorld } from '../timeline.ts';
import { findRedirectedFault, startReplay } from './replay-start.ts';
import { WorkBudget } from './work-budget.ts';

export type LogEntry = CommandLogEntry<Command>;

/** A place in a run: a time, and the number of commands before it. Many can share one time (F9). */
export interface Moment {
  readonly at: number;
  readonly logLength: number;
}

/** The result of replaying a run with some of its commands omitted. */
export interface OmissionReplay {
  readonly omitted: readonly LogEntry[];
  /** The world at the end of the replay. */
  readonly world: World;
  readonly lostUserMs: number;
  /** The time up to which the replay is comparable. From then on, the run's own downtime counts. */
  readonly until: number;
  /** Whether the replay achieved everything that the original run did. */
  readonly isComplete: boolean;
}

/** How much later than the original run a replay can achieve the same results. */
const GRACE_MS = 600_000;

/** An objective that depends on itself. It is never met, so a replay cannot end before the original run. */
const unreachable: Objective = {
  id: '',
  predicate: { kind: 'everyoneServed' },
  after: [''],
  metAt: null,
  isStanding: false,
  lapse: null,
};

/** Returns the log entries that were accepted. Setup steps are numbered separately, so they are skipped. */
export function listAcceptedEntries(session: Session): readonly LogEntry[] {
  const events = session.frame().world.events.slice(getWorldAtLogStart(session).events.length);
  const accepted = new Set(events.flatMap(({ type, data }) => (type === 'command.accepted' ? data.seq : [])));
  return session.log().filter(({ seq }) => accepted.has(seq));
}

function achievesAsMuch(replay: World, original: World): boolean {
  const isMet = (id: string) => replay.goal.objectives.some((one) => one.id === id && one.metAt !== null);
  const unfixed = listUnfixedRequiredCauseIds(original);
  return (
    original.goal.objectives.every(({ id, metAt }) => metAt === null || isMet(id)) &&
    listUnfixedRequiredCauseIds(replay).every((id) => unfixed.includes(id)) &&
    countAllAffectedUsers(replay) <= countAllAffectedUsers(original) &&
    (!hasLostMail(replay) || hasLostMail(original))
  );
}

/** Replays a run without some commands. Faults keep their times and, if `pinsTargets`, what they hit. */
export function replayUntil(
  session: Session,
  omitted: readonly LogEntry[],
  { at: until, logLength = Infinity }: Pick<Moment, 'at'> & Partial<Moment>,
  budget: WorkBudget,
  pinsTargets = false,
): World {
  const logStart = getWorldAtLogStart(session);
  const from = Math.min(...omitted.map(({ at }) => at)) - 1;
  const start = from < logStart.now ? logStart : session.worldAt(ms(from));
  const lastSeq = session.log().slice(0, logLength).at(-1)?.seq ?? 0;
  const tables = new CopyOnWriteTables();
  let world = startReplay(start, session.frame().world, [...start.goal.objectives, unreachable], pinsTargets);
  for (const entry of listAcceptedEntries(session)) {
    if (
      entry.at <= from ||
      entry.at > until ||
      entry.seq > lastSeq ||
      omitted.some(({ seq }) => seq === entry.seq)
    )
      continue;
    world = advanceWorld(world, entry.at, budget.visit, tables);
    budget.spend('command');
    if (world.goal.outcome === 'running') world = executeCommand(world, entry, tables).world;
  }
  return advanceWorld(world, ms(until), budget.visit, tables);
}

/**
 * Replays a run without the given commands. The other commands and the faults keep their times. A fault that
 * targets the owner of a group affects the owner in the replay, so a move gets no credit or blame for it. If the
 * budget is exhausted, the result is the original run, marked as incomplete.
 */
export function replayWithout(
  session: Session,
  omitted: readonly LogEntry[],
  budget: WorkBudget,
): OmissionReplay {
  const { world } = session.frame();
  return (
    budget.attempt(() => measureWithout(session, omitted, budget)) ?? {
      omitted,
      world,
      lostUserMs: lostUserMs(world),
      until: world.now,
      isComplete: false,
    }
  );
}

/** Lists the IDs of the causes that a run would not have fixed without one of its commands. */
export function listCausesFixedBy(session: Session, entry: LogEntry): readonly string[] {
  const end = session.frame().world;
  const replay = replayUntil(session, [entry], { at: end.now + GRACE_MS }, new WorkBudget(), true);
  const unfixed = listUnfixedRequiredCauseIds(end);
  return listUnfixedRequiredCauseIds(replay).filter((id) => !unfixed.includes(id));
}

function measureWithout(session: Session, omitted: readonly LogEntry[], budget: WorkBudget): OmissionReplay {
  const end = session.frame().world;
  const world = replayUntil(session, omitted, { at: end.now }, budget);
  const isComplete =
    achievesAsMuch(world, end) ||
    achievesAsMuch(advanceWorld(world, ms(end.now + GRACE_MS), budget.visit), end);
  const redirected = isComplete ? undefined : findRedirectedFault(world, end);
  if (redirected === undefined)
    return { omitted, world, lostUserMs: lostUserMs(world), until: end.now, isComplete };
  // The trainee's repairs now address the wrong node. From this fault on, count the actual downtime.
  const before = ms(redirected.at - 1);
  const [replayed, actual] = [replayUntil(session, omitted, { at: before }, budget), session.worldAt(before)];
  return {
    omitted,
    world: replayed,
    until: before,
    lostUserMs: lostUserMs(replayed) + lostUserMs(end) - lostUserMs(actual),
    isComplete: omitted.every(({ at }) => at <= before) && achievesAsMuch(replayed, actual),
  };
}
