import { type Clue, type IncidentCause, type LocatedClue, migrateEventId, type World } from '#domain';
import { buildClusterLog, listWindowsEvents, rows } from '#domain/selectors';
import type { SimTime } from '#kernel';
import type { CompiledLevel } from '#levels';

/**
 * Locates the clues to every cause that has occurred in a run, in the order in which the level declares them.
 * A log entry that was not written in this run is omitted.
 */
export function locateClues(level: Pick<CompiledLevel, 'clues'>, world: World): readonly LocatedClue[] {
  return (world.goal.incident?.causes ?? []).flatMap((cause) =>
    listDeclaredClues(level, cause.id).flatMap((clue) => locateClue(world, cause, clue) ?? []),
  );
}

/** Returns the clues that the level declares for a cause. */
export const listDeclaredClues = (
  { clues = {} }: Pick<CompiledLevel, 'clues'>,
  causeId: string,
): readonly Clue[] => (Object.hasOwn(clues, causeId) ? (clues[causeId] ?? []) : []);

/** Locates one clue. Returns null if the cause has not occurred or the log entry does not exist. */
export function locateClue(world: World, cause: IncidentCause, declared: Clue): LocatedClue | null {
  if (cause.occurredAt === null) return null;
  const clue = { ...resolveTarget(declared, cause.hit), cause: cause.id };
  if (clue.kind !== 'event' && clue.kind !== 'clusterLog') return clue;
  const computers =
    clue.computer === undefined ? rows(world, 'node').map(({ name }) => name) : [clue.computer];
  const entries = computers.flatMap<Extract<LocatedClue, { at: SimTime }>>((computer) =>
    clue.kind === 'event'
      ? listWindowsEvents(world, computer)
          .filter((event) => event.eventId === migrateEventId(clue.id, world.generation))
          .map(({ eventId, at, log }) => ({ ...clue, id: eventId, computer, at, log }))
      : buildClusterLog(world, computer)
          .lines.filter(({ type }) => type === clue.entry)
          .map(({ at, component }) => ({ ...clue, computer, at, component })),
  );
  const sorted = entries.toSorted((a, b) => a.at - b.at);
  // A cause from the setup steps has no known start, so use the latest entry that the trainee can find.
  const fromSetup = cause.fault === undefined ? sorted.findLast(({ at }) => at <= 0) : undefined;
  const { occurredAt, fixedAt } = cause;
  // Later entries with the same ID belong to a different cause.
  return (
    fromSetup ?? sorted.find(({ at }) => at >= occurredAt && (fixedAt === null || at <= fixedAt)) ?? null
  );
}

function resolveTarget(clue: Clue, hit: string | null): Clue {
  if (hit === null) return clue;
  if ('name' in clue) return { ...clue, name: clue.name.replace('{hit}', hit) };
  if (clue.kind === 'nodeRisk' || clue.computer === undefined) return clue;
  return { ...clue, computer: clue.computer.replace('{hit}', hit) };
}
