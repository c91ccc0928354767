import { isClueVisible } from '#authoring';
import type { Clue, StateClue, World } from '#domain';
import { listWindowsEvents, rows } from '#domain/selectors';
import type { CompiledLevel } from '#levels';
import { causeLimits } from './lab-cause.ts';

const MAX_STATE_CLUES = 2;

/** The worlds that show what a fault or mistake changed. */
interface CauseHistory {
  /** The ID under which a fault appears as the cause of events. Null for a mistake. */
  readonly faultId: string | null;
  /** The world just before the cause arose. */
  readonly before: World;
  /** The world in which the lab starts. */
  readonly start: World;
}

/** Finds the evidence that a trainee can see when the lab starts: those of `states` that are new, and events. */
export function findClues(
  level: Pick<CompiledLevel, 'tools'>,
  history: CauseHistory,
  states: readonly StateClue[],
): readonly Clue[] {
  const isVisible = (world: World, clue: StateClue) => isClueVisible(level, world, { ...clue, cause: '' });
  const changed = states.filter((clue) => isVisible(history.start, clue) && !isVisible(history.before, clue));
  return [...changed.slice(0, MAX_STATE_CLUES), ...listEventClues(level, history)].slice(
    0,
    causeLimits.clues,
  );
}

/**
 * Lists the warnings and errors that first appeared after the cause arose, unless another fault caused them, and
 * any new event that the fault logged itself. For a mistake, only the events that its command led to count.
 */
function listEventClues(
  level: Pick<CompiledLevel, 'tools'>,
  { faultId, before, start }: CauseHistory,
): readonly Clue[] {
  const later = new Map(start.events.slice(before.events.length).map((event) => [String(event.id), event]));
  const first = start.events[before.events.length]?.cause;
  const seq = first?.kind === 'command' ? first.seq : null;
  const entries = rows(start, 'node').flatMap(({ name: computer }) =>
    listWindowsEvents(start, computer).map((entry) => ({
      ...entry,
      computer,
      origin: later.get(entry.id.slice(0, entry.id.lastIndexOf('.'))),
    })),
  );
  const known = new Set(entries.filter(({ origin }) => origin === undefined).map(({ eventId }) => eventId));
  const found = entries.filter(({ origin, eventId, level: severity, computer, at, log }) => {
    if (origin === undefined || known.has(eventId)) return false;
    const { cause } = origin;
    const isOwn = faultId !== null || (cause.kind === 'command' && cause.seq === seq);
    const isRelevant = cause.kind === 'fault' ? cause.fault === faultId : isOwn && severity !== 'information';
    return (
      isRelevant && isClueVisible(level, start, { kind: 'event', id: eventId, computer, at, log, cause: '' })
    );
  });
  const isInformation = ({ level: severity }: (typeof found)[number]) => Number(severity === 'information');
  const ids = found
    .toSorted((a, b) => isInformation(a) - isInformation(b) || a.at - b.at)
    .map((one) => one.eventId);
  return [...new Set(ids)].map((eventId) => ({ kind: 'event', id: eventId }));
}
