export {
  canPlayOnYourOwn,
  getLevelActivity,
  type LevelActivity,
  type LevelActivityKind,
  levelActivities,
  toChallengeId,
  toYearLevelId,
} from './activities.ts';
export {
  findAnswerHints,
  hasSeenAnswerHint,
  isAnswerKnown,
  listAnswerKeys,
  mergeAnswerKeys,
} from './answer-hints.ts';
export { type BillLine, getBill } from './challenge/bill.ts';
export { buildDesign, DESIGN_SEED } from './challenge/build-design.ts';
export { checkBays } from './challenge/check-sheet.ts';
export { isConsoleChange } from './challenge/console-changes.ts';
export { getChallengeRules, listDesignParts } from './challenge/design-parts.ts';
export type { DesignProblem } from './challenge/design-problem.ts';
export { type DesignRecord, listDesignRecords } from './challenge/design-records.ts';
export { estimateRecovery, getSiteFailover } from './challenge/estimate-recovery.ts';
export {
  type DesignEvaluation,
  evaluateDesign,
  evaluateDesignStepwise,
  getRepairMs,
  type RatedTrial,
  sumYearlyMinutes,
} from './challenge/evaluate-design.ts';
export { listPowerLoads, type PowerLoad } from './challenge/power-loads.ts';
export { listKnownDesigns, listReferenceDesigns } from './challenge/reference-designs.ts';
export { refitDesign } from './challenge/refit-design.ts';
export {
  awardDesignMedal,
  findBestAttempt,
  findDesignScores,
  getDesignKey,
  getDesignScores,
  listDesignMedalLimits,
  rememberDesignScores,
} from './challenge/score-design.ts';
export { getRaidLevel, storagePrices } from './challenge/storage-options.ts';
export { listTestStates, type TestState } from './challenge/test-states.ts';
export { configurePrivateConnection, configurePublicConnection } from './cluster-plan/cluster-commands.ts';
export { createClusterLevel, createEmptyRacksLevel, SANDBOX_SEED } from './cluster-plan/cluster-level.ts';
export { createDomainSetup, SERVICE_PASSWORD } from './cluster-plan/cluster-plan.ts';
export { formCluster, installExchange } from './cluster-plan/exchange-commands.ts';
export {
  formFailoverCluster,
  getWitnessShare,
  setRemoteWitness,
} from './cluster-plan/file-server-commands.ts';
export { unlimitedSpares } from './cluster-plan/free-play-level.ts';
export { createHardware } from './cluster-plan/hardware.ts';
export { formatDisk } from './cluster-plan/shared-disks.ts';
export {
  type ApproachComparison,
  type ApproachOutcome,
  compareSolutionToAlternatives,
} from './compare-approaches.ts';
export { analyzeRunStepwise, closeCopy, type RunAnalysis } from './counterfactual/analyze-run.ts';
export { findClosestMistake } from './counterfactual/closest-mistake.ts';
export type {
  AllFixesCounterfactual,
  CounterfactualList,
  ExistingWeakness,
  Mistake,
  NeedlessChange,
  SingleFixCounterfactual,
  TimedCommand,
} from './counterfactual/counterfactual-types.ts';
export {
  findClosedLogGap,
  listMailLossCauses,
  listRequiredDismounts,
} from './counterfactual/database-actions.ts';
export { explainsExcessDowntime, findMistakes } from './counterfactual/find-mistakes.ts';
export { forkWithFixes } from './counterfactual/fork-with-fixes.ts';
export { findNeedlessChanges } from './counterfactual/needless-changes.ts';
export { findLateRepair, listExposedCauses } from './counterfactual/outage-reasons.ts';
export {
  findFutileMove,
  findManualRecoveries,
  findVersionMismatch,
} from './counterfactual/recovery-attempts.ts';
export type { Moment } from './counterfactual/replay-without.ts';
export { listCausesFixedBy } from './counterfactual/replay-without.ts';
export { isRepairCall, listOwnActions } from './counterfactual/suspect-actions.ts';
export { continueSession, createSession, restoreSessionFromLog } from './create-session.ts';
export { EngineError } from './engine-error.ts';
export { type ExplainedRisk, explainRisks, followsFromDownNode } from './explain-risks.ts';
export { findRemedy } from './failure-test/find-remedy.ts';
export { forkForFailureTest } from './failure-test/fork.ts';
export {
  type FailedPart,
  type Failure,
  listFailures,
  listRatedFailures,
} from './failure-test/list-failures.ts';
export { type RiskArea, type RiskIndicator, readRiskIndicator } from './failure-test/risk-indicator.ts';
export {
  injectFailure,
  runTrial,
  simulateAftermath,
  sortTrials,
  TRIAL_LIMIT_MS,
  type Trial,
} from './failure-test/run-trial.ts';
export { listNlbHostFaults, listScopedFaults } from './fault-scopes.ts';
export type { Claim, Fact, Finding, Place, Scene } from './findings/finding-types.ts';
export { withoutAnswers } from './findings/list-findings.ts';
export type { Fix } from './findings/list-fixes.ts';
export { listAvoidableOutages, listDecisiveOverdueIncidents } from './findings/lost-time.ts';
export { listYearFindings } from './findings/year-findings.ts';
export { getExamReport, gradeTask, type TaskResult } from './grade-task.ts';
export { findFolderLine } from './guides/exchange-guides.ts';
export type { CommandPlace } from './guides/guide.ts';
export {
  getUsualPlace,
  needsDirectory,
  type Task,
  type TaskKey,
  toTask,
} from './guides/guides.ts';
export { type CommandLines, findCommandLines } from './guides/lines/command-lines.ts';
export { cmdlet, literal } from './guides/lines/quoting.ts';
export {
  canManageNode,
  findManagedNode,
  getResourceLabel,
  MANAGEMENT_WORKSTATION,
} from './guides/management.ts';
export {
  findAdminNode,
  findCommandDevice,
  findConnection,
  findOwnNode,
  listActiveMembers,
  listCableEnds,
  listDirectoryClients,
} from './guides/targets.ts';
export { canPlanHelp, hidesCauses } from './help/availability.ts';
export {
  type Clues,
  getClues,
  listOpenSymptoms,
  revealsRootCause,
  type Symptom,
} from './help/clues.ts';
export { type EarlyTest, findEarlyTest, findPointBefore, reviewEarlyTest } from './help/early-test.ts';
export { followHelp, type HelpCounts, type HelpedRun } from './help/follow-help.ts';
export { followPlan, isFollowedExactly, type NextStep, serves } from './help/follow-plan.ts';
export { createHelpPlanner, type HelpRequest, toHelpRequest } from './help/help-request.ts';
export { type Advice, getNextStep } from './help/next-step.ts';
export { hasOnlyWaitingLeft } from './help/only-waiting.ts';
export type { HelpOptions } from './help/plan-help.ts';
export type { HelpPlan, Obstacle, Purpose, Retreat, ReturnPoint } from './help/plan-types.ts';
export { returnTo } from './help/return-points.ts';
export {
  closeOpenIncident,
  getStage,
  reportAsItStands,
  withoutMode,
} from './incident.ts';
export { getInitialWorld, runSetupSteps, simulateNextSetupEvent } from './initial-world.ts';
export {
  filterByVariants,
  getBackupPolicy,
  instantiateLevel,
  listEncounteredVariants,
} from './instantiate-level.ts';
export { listDeclaredClues, locateClue, locateClues } from './locate-clues.ts';
export { createObjectiveTracker, type ObjectiveTracker, type ObjectiveView } from './objective-tracker.ts';
export {
  areStepsHidden,
  earnsMark,
  findStartCommand,
  isOnYourOwn,
  listMarkObstacles,
  startRunWith,
} from './on-your-own.ts';
export { isQuietShift, listOpenRisks, type OpenRisk } from './open-risks.ts';
export { openSave, resumeSave } from './open-save.ts';
export { getTimeLimit, hasOutage, isAutomaticRecovery, needsOnlyTime } from './pace/automatic-pace.ts';
export type { PaceStatus } from './pace/pace-machine.ts';
export { createPacer } from './pace/pacer.ts';
export type { Pacer, PacerHost } from './pace/pacer-types.ts';
export { getScriptWaits } from './pace/script-waits.ts';
export type { SkipPlan } from './pace/skip-plan.ts';
export {
  getActor,
  runScript,
  runScriptAsTrainee,
  sessionToScriptTarget,
  worldToScriptTarget,
} from './play-script.ts';
export { isRealTimeShift, START_REAL_TIME, startScriptedShift } from './real-time-shift.ts';
export {
  FIRST_RECORDED_RULES_VERSION,
  findLogEntry,
  fullLog,
  listRunSegments,
  saveToRecordedRun,
  sessionToRecordedRun,
  truncateRun,
} from './recorded-run.ts';
export { measureRecovery } from './recovery-metrics.ts';
export { type ActiveFault, isFaultPresent, listActiveFaults } from './repairs/active-faults.ts';
export { listDamage, type Problem, previewRepair } from './repairs/problems.ts';
export { toNewResource } from './repairs/procedure.ts';
export { findPropertyCommand } from './repairs/property-commands.ts';
export { findFirstOccurrence, listOppositeEvents } from './repeated-events.ts';
export { hasRepeatedIncident } from './repeated-incidents.ts';
export { type ReplayFailure, replaySegment } from './replay-segment.ts';
export { allowsUndo, isClockForced, isRealTime } from './restrictions.ts';
export { fillRunPlaceholders } from './run-placeholders.ts';
export {
  createRunbook,
  finishWork,
  type Interruption,
  type Runbook,
  type RunbookEntry,
  type RunbookStep,
} from './runbook.ts';
export { type RunSnapshot, toSaveFile, upgradeVersion1Save } from './save-file.ts';
export { replayHistory } from './saved-history.ts';
export { sumLoss } from './scoring/allowances.ts';
export { isWorkUnfinished, listHandoverWeaknesses } from './scoring/handover.ts';
export { listTests } from './scoring/readiness.ts';
export { getReferenceRun, slowToHumanPace } from './scoring/reference-run.ts';
export { getOutcome, getParSoFar } from './scoring/score-run.ts';
export { getTimedResult, type TimedResult } from './scoring/timed-result.ts';
export { hasUnresolvedPlaceholders, resolvePlaceholders } from './script-placeholders.ts';
export {
  giveSteps,
  runScriptOnTarget,
  runStepwise,
  type ScriptResult,
  type ScriptTarget,
  simulateUntil,
} from './script-runner.ts';
export type {
  AdvanceableSession,
  Frame,
  HistoryRequest,
  MedalCriteria,
  Pace,
  RecordedRun,
  RunSegment,
  SavedHistory,
  SaveError,
  SaveFile,
  SaveFileV1,
  Session,
  SubmitResult,
} from './session-types.ts';
export { listStatusOutcomes, type StatusOutcome } from './status-outcomes.ts';
export { type ChartTransition, listTransitions } from './transitions.ts';
export {
  type EditorDraft,
  EMPTY_WORKSPACE,
  isEmptyWorkspace,
  isWorkspace,
  mergeFiles,
  pickScripts,
  type Workspace,
} from './workspace.ts';
export { buildYear } from './year/build-year.ts';
export {
  findExposureEnd,
  type Gap,
  isBrief,
  isHarmless,
  listNodeAbsences,
  listPossibleHarm,
  wasLeftUnplugged,
} from './year/exposure.ts';
export { carelessOperators, type Operator, scriptedOperator } from './year/operators.ts';
export { createOriginFinder, type OutageOrigin } from './year/outage-origins.ts';
export { playYear } from './year/play-year.ts';
export { forkAtReview } from './year/retry-quarter.ts';
export { isPermanentCommand, isStrictYear } from './year/year-level.ts';
export { listYearStory, type StoryEvent, type StoryItem } from './year/year-story.ts';
