export {
  type Adjustment,
  type AdjustmentRecord,
  adjustmentSchema,
  adjustOptions,
  adjustPolicy,
  getCutoff,
} from './adjustment.ts';
export {
  ARCHIVE_LIMITS_MB,
  BYTES_PER_MB,
  type LegacyActivity,
  type LegacyArchive,
  type LegacyAttempt,
  legacyArchiveSchema,
  legacyRunSchema,
} from './archive.ts';
export {
  type AttemptResult,
  type UngradedReason,
  ungradedReasons,
  type VerificationFailure,
} from './attempt-result.ts';
export { type ClassClockState, computeClassClockState } from './class-clock.ts';
export {
  type ClassFindings,
  classFindingsSchema,
  type ReportedFinding,
  type ReviewedRun,
} from './class-findings.ts';
export {
  type ActivitySchedule,
  type ClassRecord,
  type ClassSettings,
  type CourseSettings,
  classRecordSchema,
  classSettingsSchema,
  DEFAULT_LAB_OPTIONS,
  DEFAULT_WEIGHT,
  type GradingPolicy,
  type GradingRule,
  getLevelStorageKey,
  getWeight,
  gradingRules,
  type LabOptions,
  type QuizReviewTime,
  type QuizSelection,
  questionSources,
  quizReviewTimes,
  type Seat,
  seatSchema,
} from './class-record.ts';
export { type ClassTiming, getCommandSimulatedTime, getTypicalSimulatedTime } from './command-time.ts';
export {
  ACTIVITY_MINUTES,
  type ActivityKind,
  type ActivitySettings,
  type ActivityState,
  type ActivityUpdate,
  activityStates,
  activityUpdateSchema,
  type CoursePlan,
  coursePlanSchema,
  courseUpdateSchema,
  enterActivitySchema,
  gradingUpgradeSchema,
  MAX_ATTEMPT_LIMIT,
  MAX_COURSE_ACTIVITIES,
  MAX_COURSE_DAY,
  MAX_QUIZ_QUESTIONS,
  MAX_ROSTER_SIZE,
  MAX_WEIGHT,
  type NewCourseRequest,
  newCourseSchema,
  type PlannedActivity,
  type PlannedLab,
  type PlannedQuiz,
  plannedActivitySchema,
  rosterRequestSchema,
} from './course-plan.ts';
export { Desk, getAttemptNumber, type RestartKind, type SavedDeskState } from './desk.ts';
export { DeskConnection } from './desk-connection.ts';
export type { Socket, SocketHost } from './desk-connection-machine.ts';
export { type DeskProgress, getDeskProgress, getScoreKind, isInstructorHelp } from './desk-progress.ts';
export {
  attemptStatus,
  type DeskStatus,
  getDeskStatus,
  isDeskConnected,
  OFFLINE_AFTER_MS,
  rankDesks,
  sortDesksByUrgency,
  withCompletedAttempt,
} from './desk-status.ts';
export { createTextLineSchema, MAX_DISPLAY_NAME_LENGTH, MAX_TEXT_LENGTH, toNameKey } from './fields.ts';
export {
  type CourseActivity,
  type CourseCatalog,
  type CourseProgress,
  courseActivitySchema,
  courseCatalogSchema,
  courseProgressSchema,
  type ExamSitting,
  type Grade,
  type Gradebook,
  type GradebookCell,
  type GradebookRow,
  type GradedDesk,
  gradebookSchema,
  gradedDeskSchema,
  gradeStatuses,
  type LabResult,
  type OwnResult,
  ownResultSchema,
} from './gradebook.ts';
export {
  adjustActivity,
  compareDowntime,
  findUngradedAttempts,
  getCountedAttempt,
  getGradingOutlook,
  hasPassed,
  hasPassMark,
  hasStartedInTime,
  isAssigned,
  isFinishedAttempt,
  isGradableAttempt,
  isUnfinished,
  selectCountedAttempt,
} from './grading.ts';
export {
  type Authorship,
  findKeptGrades,
  findKeptGradesOf,
  findVoiding,
  findVoidingAfter,
  type GradesByRule,
  gradingSettings,
  type HistoryActivity,
  type HistoryEntry,
  type HistoryRecord,
  hasAnyGrade,
  type KeptGrade,
  listEntriesOfRemoval,
  type PolicyChange,
  type RemovalOptions,
  type RemovalPreview,
  removalOptionsSchema,
  removalPreviewSchema,
  type StoredTrainee,
  selectHighestGrades,
  storedTraineeSchema,
  toGradesByRule,
} from './history.ts';
export {
  type ChangeImpact,
  changeImpactSchema,
  compareStandings,
  type ImpactValue,
  type InterruptedWork,
  type Interruption,
  interruptions,
  type ProposedChange,
  proposedChangeSchema,
  type Standing,
  type TraineeImpact,
  WAITING_EXTENSION_MS,
} from './impact.ts';
export { canPlayInTeams, getLabActivity, type LabFlags, toLabFlags } from './lab-activity.ts';
export { LogReplayer } from './log-replayer.ts';
export {
  type ClassSpeed,
  CONTROL_LEASE_MS,
  clientMessageSchema,
  type DeskOverview,
  type DeskSyncState,
  type DeskView,
  type DisconnectReason,
  deskOverviewSchema,
  deskViewSchema,
  type InjectableFault,
  type InstructorCommand,
  type InstructorCommandBody,
  injectableFaultSchema,
  instructorCommandSchema,
  type LogAck,
  type LogEntry,
  type LogUploadMessage,
  logEntrySchema,
  MAX_CLIENT_MESSAGE_LENGTH,
  type ReportedDeskState,
  rulesVersionFields,
  type ServerMessage,
  storedCommandSchema,
} from './messages.ts';
export { isPlaceholderName, placeholderName } from './placeholder-name.ts';
export {
  type Ballot,
  POLL_LEASE_MS,
  type Poll,
  pollSchema,
  type Vote,
  type VoteCounts,
  voteCountsSchema,
  voteSchema,
} from './poll.ts';
export { getQuizReviewTime } from './quiz-review.ts';
export { readPlan } from './read-plan.ts';
export { lacksOnlyReport, REPORT_GRACE_MS, withTimelyReport } from './report-grace.ts';
export {
  ADMINISTRATOR_NAME,
  classLockRequestSchema,
  instructorSignInSchema,
  type JoinRequest,
  joinRequestSchema,
  MIN_PASSWORD_LENGTH,
  type NewClassRequest,
  newClassSchema,
  newInstructorSchema,
  passwordChangeSchema,
  requestIdSchema,
  seatNameRequestSchema,
  seatSelectionSchema,
  workspaceSchema,
} from './requests.ts';
export {
  getExpiryTime,
  getOpenEndTime,
  isExpired,
  isExpiring,
  MAX_RETENTION_DAYS,
  omitActivities,
  retentionRequestSchema,
} from './retention.ts';
export {
  MAX_DETAIL_LENGTH,
  type TraineeDetails,
  traineeDetailFields,
  traineeDetailsSchema,
  withNameNumber,
} from './roster.ts';
export { getRoundSeed, getRunSeed, type Round } from './round.ts';
export { getCanceledCommandNumbers } from './scheduled-commands.ts';
export { formatSeatToken, isSameSeat, parseSeatToken, SIGNED_OUT } from './seat-token.ts';
export { findSimilarNames, toPlainLetters, toSimilarityKeys } from './similar-names.ts';
export { findStruggle, trackEffort } from './struggle.ts';
export {
  divideIntoTeams,
  findFreeRole,
  getCommandRole,
  isCommandInRoles,
  listPerformedRoles,
  parseTeamActor,
  type Teammate,
  type TeamRole,
  type TeamSize,
  teammateSchema,
  teamRoles,
  teamSizes,
} from './team/roles.ts';
export { getTeamDisconnectReason, TeamConnection, type TeamTransport } from './team/team-connection.ts';
export {
  type LineupTeam,
  type TeamLineup,
  teamLineupSchema,
  teamPlacementSchema,
} from './team/team-lineup.ts';
export {
  isValidTeamMessage,
  listActionCommands,
  MAX_SHARED_OUTPUT_LENGTH,
  MAX_TEAM_MESSAGE_LENGTH,
  type MemberAction,
  TEAM_POLL_MS,
  type TeamAction,
  type TeamClock,
  type TeamCursor,
  type TeamEvent,
  type TeamEventRequest,
  type TeamUpdate,
  type TeamVisit,
  teamEventRequestSchema,
  teamUpdateRequestSchema,
  teamVisitRequestSchema,
  toCommandAction,
  withPredecessors,
} from './team/team-messages.ts';
export { TeamRun } from './team/team-run.ts';
export {
  computeTotal,
  determineGrade,
  getCountedWeight,
  isCounted,
  isTotalPending,
  sumGrades,
} from './total.ts';
export {
  type DeliveryProblem,
  type UndeliveredGrades,
  undeliveredGradesSchema,
} from './undelivered-grades.ts';
export { DEFAULT_DESIGN, hasOwnDesigns, OWN_DESIGN, type YearSettings } from './year-activity.ts';
export type { YearEvent, YearProgress } from './year-progress.ts';
