export { type ClassClockState, computeClassClockState } from './class-clock.ts';
export * from './course.ts';
export { Desk, getAttemptNumber, type SavedDeskState } from './desk.ts';
export { DeskConnection, type Socket, type SocketHost } from './desk-connection.ts';
export { type DeskProgress, getDeskProgress } from './desk-progress.ts';
export {
  attemptStatus,
  type DeskStatus,
  getDeskStatus,
  rankDesks,
  sortDesksByUrgency,
} from './desk-status.ts';
export { LogReplayer } from './log-replayer.ts';
export * from './messages.ts';
export { isPlaceholderName, placeholderName } from './placeholder-name.ts';
export { getCanceledCommandNumbers } from './scheduled-commands.ts';
