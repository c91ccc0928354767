import { type Command, parseCommand } from '#domain';
import { isIncidentCommand } from '#domain/selectors';
import { minutes, serializeCanonical } from '#kernel';
import { IDLE_MS, isDeskConnected } from './desk-status.ts';
import type { Effort, LogEntry, ReportedDeskState, Struggle } from './messages.ts';

/** A trainee who performs the same action this many times without progress is repeating it. */
const REPEAT_COUNT = 4;
/** An action is forgotten after this many different ones, which allows for a change and its reversal in between. */
const RECENT_ACTIONS = 4;
/** A trainee who works this long without progress is stuck. Par allows ten minutes to diagnose an outage. */
const STUCK_MS = { lab: minutes(10), case: minutes(15), outage: minutes(20) };
/** A trainee who discards more log entries than this is starting over, and not undoing one action. */
const MAX_UNDONE_ENTRIES = 10;
/** Limits the size of a desk's state. */
const MAX_RESOLVED_ITEMS = 200;

const NO_EFFORT: Effort = { activeMs: 0, quietMs: 0, actions: [], resolved: [] };

function addAction(actions: Effort['actions'], command: Command, at: number): Effort['actions'] {
  const key = serializeCanonical(command);
  const recent = actions.filter((one) => at - one.at <= IDLE_MS);
  const same = recent.find((one) => serializeCanonical(one.command) === key);
  const others = recent.filter((one) => one !== same);
  return [...others, { command, count: (same?.count ?? 0) + 1, at }].slice(-RECENT_ACTIONS);
}

function listNewActions(previous: ReportedDeskState, next: ReportedDeskState, entries: readonly LogEntry[]) {
  // After an undo, the desk uploads the remaining log again, in several chunks if it is long.
  const isResent = previous.attempt !== next.attempt || previous.hash === null;
  const logged = isResent ? [] : entries.filter(({ actor }) => actor !== 'instructor');
  const counted = previous.blocked?.at(-1)?.event ?? 0;
  const unlogged = next.blocked?.filter(({ event }) => event > counted) ?? [];
  return [...logged, ...unlogged]
    .map(({ command }) => command)
    .filter(({ type }) => !isIncidentCommand(type));
}

function addActiveTime(effort: Effort, previous: ReportedDeskState, { heard, acted }: ReportedDeskState) {
  const isWorking = isDeskConnected(previous.heard, heard) && !previous.work?.isWaiting;
  const passedMs = isWorking ? Math.max(0, heard - previous.heard) : 0;
  // A break does not count, not even the minutes before the trainee was shown as idle.
  if (heard - previous.acted > IDLE_MS) return { activeMs: effort.activeMs - effort.quietMs, quietMs: 0 };
  return {
    activeMs: effort.activeMs + passedMs,
    quietMs: acted > previous.acted ? 0 : effort.quietMs + passedMs,
  };
}

/** A free restart keeps its round, and so does a return to a much earlier time. */
const isStartingOver = (previous: ReportedDeskState, next: ReportedDeskState): boolean =>
  previous.round !== next.round || (next.hash !== null && previous.seq - next.seq > MAX_UNDONE_ENTRIES);

/**
 * Updates a desk's effort with its next report. Progress is meeting an objective, or resolving something that an
 * objective lacks for the first time.
 *
 * @param entries the new log entries that came with the report
 */
export function trackEffort(
  previous: ReportedDeskState | null,
  next: ReportedDeskState,
  entries: readonly LogEntry[],
): Effort | undefined {
  const { work, heard } = next;
  if (work === undefined) return undefined;
  if (previous?.effort === undefined || previous.work?.met !== work.met || isStartingOver(previous, next))
    return NO_EFFORT;
  const { resolved, actions: earlier } = previous.effort;
  const actions = listNewActions(previous, next, entries).reduce(
    (all, one) => addAction(all, one, heard),
    earlier,
  );
  const fresh = previous.work.items.filter((item) => !work.items.includes(item) && !resolved.includes(item));
  if (fresh.length === 0) return { ...addActiveTime(previous.effort, previous, next), actions, resolved };
  return {
    ...NO_EFFORT,
    // The first reversal of a harmful change looks like progress, but it can be the start of a repetition.
    actions: actions.filter(({ count }) => count === 1),
    resolved: [...resolved, ...fresh].slice(-MAX_RESOLVED_ITEMS),
  };
}

/** Returns why an active desk needs the instructor's attention at the wall-clock time `clock`, if it does. */
export function findStruggle(state: ReportedDeskState, clock: number): Struggle | undefined {
  const { effort, work, heard, acted } = state;
  if (effort === undefined || work === undefined || !isDeskConnected(heard, clock)) return undefined;
  // A change is repeated at least as often as its reversal, and precedes it.
  const [repeated] = effort.actions
    .filter(({ count, at }) => count >= REPEAT_COUNT && clock - at <= IDLE_MS)
    .toSorted((a, b) => b.count - a.count);
  // The command comes from a browser, and may not have been verified.
  const parsed = repeated && parseCommand(repeated.command);
  if (repeated && parsed?.ok) return { kind: 'repeating', command: parsed.value, count: repeated.count };
  const { activeMs } = effort;
  return activeMs >= STUCK_MS[work.situation] && clock - acted <= IDLE_MS
    ? { kind: 'stuck', activeMs }
    : undefined;
}
