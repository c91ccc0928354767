import { causeRoles, type Evidence, type IncidentCause, type LocatedClue, type World } from '#domain';
import {
  findPinnedEvent,
  findPinnedLogLine,
  isRepairOrdered,
  listUnfixedCauses,
  sameName,
  withLocalTimestamps,
} from '#domain/selectors';
import { type CauseText, type CompiledLevel, getCauseText, type LevelText } from '#levels';
import { locateClues } from '#session';

/** A cause that occurred in a run, with everything that the debrief shows about it. */
export interface CauseFinding extends CauseText {
  /** The language of the text, if it stands in for a missing translation. */
  readonly lang: string | undefined;
  readonly cause: IncidentCause;
  readonly isUnfixed: boolean;
  /** The cause is unfixed, but does not rule out gold, because its repair is on the way. */
  readonly isRepairOrdered: boolean;
  readonly clues: readonly { readonly clue: LocatedClue; readonly isPinned: boolean }[];
}

const noText: CauseText = { summary: null, fix: [], takeaway: null, question: null };

/**
 * Returns the causes that occurred in a case, ordered by role and then by time. Null if the level is not a
 * case, or if the run is still in progress and the causes must stay hidden.
 */
export function analyzeCase(
  level: CompiledLevel,
  world: World,
  text: LevelText | null,
): readonly CauseFinding[] | null {
  const { incident, outcome } = world.goal;
  if (incident === undefined || outcome === 'running') return null;
  const clues = locateClues(level, world);
  const unfixed = listUnfixedCauses(world);
  const rank = ({ role }: IncidentCause) => causeRoles.indexOf(role);
  return incident.causes
    .filter(({ occurredAt }) => occurredAt !== null)
    .toSorted((a, b) => rank(a) - rank(b) || (a.occurredAt ?? 0) - (b.occurredAt ?? 0))
    .map((cause) => ({
      ...(text === null ? noText : getCauseText(text, cause.id)),
      lang: text?.lang,
      cause,
      isUnfixed: unfixed.includes(cause),
      isRepairOrdered: unfixed.includes(cause) && cause.isRequired && isRepairOrdered(world, cause),
      clues: clues
        .filter((clue) => clue.cause === cause.id)
        .map((clue) => ({
          clue: withDisplayedTime(world, clue),
          isPinned: incident.evidence.some((one) => showsClue(world, one, clue, cause)),
        })),
    }));
}

/** Gives a log entry the timestamp that its computer displays, which differs if the clock is wrong. */
const withDisplayedTime = (world: World, clue: LocatedClue): LocatedClue =>
  'at' in clue ? (withLocalTimestamps(world, clue.computer, [clue])[0] ?? clue) : clue;

/** Whether pinned evidence shows a clue. A repeated log entry counts as well as the first one. */
function showsClue(world: World, evidence: Evidence, clue: LocatedClue, cause: IncidentCause): boolean {
  const { source, node, id, at } = evidence;
  if (source !== clue.kind || !sameName(node, clue.computer)) return false;
  if (clue.kind === 'event') return findPinnedEvent(world, evidence)?.eventId === clue.id;
  if (clue.kind === 'clusterLog') return findPinnedLogLine(world, evidence)?.type === clue.entry;
  // Pinned output records only the program, so it must come from the time when the cause was present.
  const wasPresent = at >= (cause.occurredAt ?? 0) && at <= (cause.fixedAt ?? world.now);
  return wasPresent && sameName(id.replace(/\.\d+$/, ''), clue.line.split(' ')[0] ?? '');
}
