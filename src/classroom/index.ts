export * from './adjustment.ts';
export * from './archive.ts';
export type * from './attempt-result.ts';
export { type ClassClockState, computeClassClockState } from './class-clock.ts';
export * from './class-record.ts';
export { type ClassTiming, getCommandSimulatedTime, getTypicalSimulatedTime } from './command-time.ts';
export * from './course-plan.ts';
export { Desk, getAttemptNumber, type RestartKind, type SavedDeskState } from './desk.ts';
export { DeskConnection } from './desk-connection.ts';
export type { Socket, SocketHost } from './desk-connection-machine.ts';
export { type DeskProgress, getDeskProgress } from './desk-progress.ts';
export {
  attemptStatus,
  type DeskStatus,
  getDeskStatus,
  rankDesks,
  sortDesksByUrgency,
} from './desk-status.ts';
export { createTextLineSchema, MAX_DISPLAY_NAME_LENGTH, MAX_TEXT_LENGTH, toNameKey } from './fields.ts';
export * from './gradebook.ts';
export * from './grading.ts';
export { LogReplayer } from './log-replayer.ts';
export * from './messages.ts';
export { isPlaceholderName, placeholderName } from './placeholder-name.ts';
export { getQuizReviewTime } from './quiz-review.ts';
export * from './requests.ts';
export * from './retention.ts';
export { locksAdmissionOnImport } from './roster.ts';
export { getRoundSeed, type Round } from './round.ts';
export { getCanceledCommandNumbers } from './scheduled-commands.ts';
export { findSimilarNames, toPlainLetters, toSimilarityKeys } from './similar-names.ts';
export * from './total.ts';
