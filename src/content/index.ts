export { describeStaticAddress } from './address-summary.ts';
export {
  localizeBuiltInGroupParams,
  localizeBuiltInName,
  localizeWindowsPath,
  toCanonicalAccountName,
  toCanonicalWindowsPath,
} from './built-in-names.ts';
export { describeCause, describeComponent } from './cause-name.ts';
export { describeClue } from './clue-text.ts';
export { formatClusterLogEntry, toCalendarDate } from './cluster-log-entry.ts';
export { explainClusterLogLine } from './cluster-log-meaning.ts';
export {
  clusterLogComponentDescriptionKey,
  clusterLogLevelDescriptionKey,
  formatClusterLogMessage,
} from './cluster-log-text.ts';
export {
  capitalize,
  commandNameKey,
  describeCommand,
  describeCommandPlace,
  describeDeed,
  describeStep,
  describeTaskPart,
} from './command-text.ts';
export {
  describeConstraint,
  describeRemainingProblems,
  describeSafePractice,
  describeUnsafeAct,
  describeWeakness,
  describeWeaknessFix,
} from './conduct-text.ts';
export {
  describeLevelError,
  describeLevelValidationFinding,
  describeSaveFileError,
  type LevelErrorText,
} from './error-text.ts';
export {
  describeDomainEvent,
  getFaultEndMessageParams,
  localizeEventParams,
  timelineMessageKey,
} from './event-text.ts';
export { describeFact, describeFinding, type FindingContext, joinFindingText } from './finding-text.ts';
export { translateFor } from './generation-text.ts';
export { formatJobName } from './job-text.ts';
export { describeMissingPart } from './missing-part-text.ts';
export { createPagerCard, type PagerCard, type PagerSeverity } from './pager.ts';
export { type PlanRow, renderPlanRows } from './plan-rows.ts';
export { formatPortLabel } from './port-label.ts';
export { describeProblem, nameProblem } from './problem-text.ts';
export { configAnalysisMessageKey, describeReason, reasonMessageKey } from './reason-text.ts';
export { describeResourceFailure } from './resource-failure-text.ts';
export { resourceTypeTextKeys } from './resource-type-text.ts';
export { faultTargetName } from './target-name.ts';
export { downtimeKindMessageKey, localizeEnumValue } from './values.ts';
export {
  type CurrentEventKey,
  explainCurrentEvent,
  explainWindowsEvent,
  findWindowsEventFactId,
  listEventsInReferenceEntry,
  listReferencedEvents,
  type ReferencedEvent,
  type WindowsEventFactId,
} from './windows-event-reference.ts';
export {
  describeWindowsEvent,
  formatWindowsEventLevel,
  formatWindowsEventMessage,
  type WindowsEventText,
} from './windows-event-text.ts';
export { nameIncident } from './year-text.ts';
