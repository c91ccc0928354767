export { type ClassTime, classTime } from './class-clock.ts';
export { attemptOf, Desk, type DeskMemory } from './desk.ts';
export { DeskLine, type LineHost, type Wire } from './desk-line.ts';
export { type DeskRow, deskRow } from './desk-row.ts';
export { Follower } from './follower.ts';
export { withdrawnIn } from './given-orders.ts';
export * from './messages.ts';
export { attemptStatus, byNeed, type Need, needOf } from './needs.ts';
export { isNumberedName, numberedName } from './numbered-name.ts';
