export { clusterLogMeaning } from './cluster-log-meaning.ts';
export { clusterLogComponentKey, clusterLogLevelKey, describeClusterLogLine } from './cluster-log-text.ts';
export { commandKey, describeCommand } from './command-text.ts';
export { describeFinding, describeLevelError, describeSaveError, type LevelErrorText } from './error-text.ts';
export { describeEvent, eventKey, eventParams, faultEndParams } from './event-text.ts';
export { jobWords } from './job-words.ts';
export { keptName, keptPath, ownName, ownPath, withOwnNames } from './own-names.ts';
export { type PagerCard, type PagerTone, pagerCard } from './pager.ts';
export { analysisKey, describeReason, reasonKey } from './reason-text.ts';
export { portWords } from './port-words.ts';
export { targetName } from './target-name.ts';
export { lossKey, valueText } from './values.ts';
export {
  eventMeaning,
  type ReferencedEvent,
  type ReferenceId,
  referencedEvents,
  referenceIdOf,
} from './windows-event-reference.ts';
export { describeWindowsEvent, type WindowsEventText } from './windows-event-text.ts';
