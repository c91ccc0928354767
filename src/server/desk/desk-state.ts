import { isInstructorHelp, type LogEntry, type ReportedDeskState, trackEffort } from '#classroom';
import { isModeCommand } from '#domain/selectors';
import { mergeAnswerKeys } from '#session';
import { isStarted } from '../store/checkpoints.ts';

/** An injected fault is not work on the lab, nor is the mode, which the browser starts before the briefing. */
const isWork = (entry: LogEntry): boolean =>
  entry.actor === 'instructor' ? isInstructorHelp(entry) : !isModeCommand(entry.command.type);

/**
 * Completes a desk's report with what must outlast an undo or a change of browser.
 *
 * @param entries the new log entries that came with the report
 */
export function nextDeskState(
  previous: ReportedDeskState | null,
  reported: ReportedDeskState,
  entries: readonly LogEntry[],
): ReportedDeskState {
  const isSameLog = previous?.attempt === reported.attempt && entries.length === 0;
  const isSameRound = previous !== null && previous.round === reported.round;
  const isSameSeed = previous !== null && previous.seedRound === reported.seedRound;
  const firstFinished = isSameLog ? previous.finished : undefined;
  const hints = Math.max(reported.hints, previous?.attempt === reported.attempt ? previous.hints : 0);
  const isUnchanged = isSameLog && previous.now === reported.now && previous.hints === hints;
  return {
    ...reported,
    hints,
    changed: isUnchanged ? previous.changed : reported.heard,
    finished: reported.isFinished ? (firstFinished ?? reported.heard) : undefined,
    isStarted: reported.now > 0 || entries.some(isWork) || (isSameRound && isStarted(previous)),
    hasSeenAnswer: reported.hasSeenAnswer || (isSameSeed && previous.hasSeenAnswer) || undefined,
    seenAnswers: mergeAnswerKeys(previous?.seenAnswers, reported.seenAnswers),
    effort: trackEffort(previous, reported, entries),
  };
}
