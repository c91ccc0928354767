export { type Answer, getCorrectAnswer, isCompleteAnswer, isCorrectAnswer } from './answer.ts';
export {
  type AnswerTest,
  isSimulatedQuestion,
  listAllAnswerTests,
  listTestsForAnswer,
  type QuestionSimulation,
} from './answer-tests.ts';
export { createExamAttempt, listObjectiveCaseStudyIds } from './draw-tasks.ts';
export {
  awardsCertificate,
  canRegradeWithBank,
  createExamEvidence,
  createSignedExamEvidence,
  type ExamEvidence,
  type ExamEvidenceMismatch,
  examEvidenceSchema,
  findExamEvidenceMismatches,
  formatCertificateNumber,
  getSignaturePayload,
  hasValidChecksum,
  listWithdrawnTasks,
  type SignedExamEvidence,
  wasDrawnFromBank,
} from './evidence.ts';
export {
  applyExamAction,
  type ExamAction,
  type ExamAttempt,
  type ExamTask,
  examAttemptSchema,
  isTaskComplete,
} from './exam-attempt.ts';
export { type Exam, examSchema, getTimeLimitMs, isQuiz, QUIZ_EXAM_ID } from './exam-schema.ts';
export {
  advanceTimerAndApplyAction,
  clampStartTimes,
  type ElapsedExamTime,
  getElapsedOnResume,
  getRemainingAttempts,
} from './exam-time.ts';
export {
  type ExamResult,
  type GradableRunReport,
  getShareForScore,
  gradeExam,
  gradeRun,
  type ObjectiveResult,
  PASS_SCORE,
} from './grading.ts';
export {
  getKeyFilePrefix,
  type KeyHold,
  type KeySet,
  keyHoldsSchema,
  keySets,
} from './hosted/answer-keys.ts';
export { getCandidateStatus, isWorking, sortCandidatesByUrgency } from './hosted/candidate-state.ts';
export {
  applyExamActions,
  applyExtensions,
  changeExamSchedule,
  type ExtensionChange,
  filterAcceptedSubmissions,
  finalizeExamAttempt,
  GRACE_MS,
  getCandidateDeadline,
  getCandidateTimeAllowance,
  type ReceivedExamAction,
  type TimedExamAction,
} from './hosted/hosted-time.ts';
export {
  type AnswerKeyValidation,
  type Appeal,
  answerKeyValidationSchema,
  type CandidateExamStatus,
  type CandidatePaperReview,
  type CandidateRow,
  type CertificateLookupResult,
  candidateExamStatusSchema,
  candidatePaperReviewSchema,
  type ExamDetailsBeforeStart,
  type ExamPaper,
  type ExamProgressUpdate,
  type ExamResultAmendments,
  type ExamScore,
  type ExamSessionOverview,
  type ExamSessionSettings,
  examScoreSchema,
  examSessionOverviewSchema,
  type HostableExam,
  type HostedExamResult,
  hostableExamSchema,
  type IssuedCertificate,
  issuedCertificateSchema,
  type LabRun,
  type LiveSessionDetails,
  MAX_CENTER_NAME_LENGTH,
  type OpenExamResponse,
  type OpenExtension,
  type ReviewedLab,
  type StoredExamSettings,
  type UnverifiedLabDecision,
  type WithdrawnTask,
} from './hosted/hosted-types.ts';
export { maskQuestion, unmaskAnswer } from './hosted/mask-question.ts';
export {
  analyzeQuestions,
  type LabStatistics,
  type QuestionAnalysis,
  type QuestionStatistics,
  questionAnalysisSchema,
} from './hosted/question-analysis.ts';
export {
  type GradableLabReport,
  type GradingVersion,
  getDiagnosisPoints,
  getMedalPoints,
  getPassGrade,
  gradeLab,
} from './lab-grade.ts';
export {
  assessGainCertainty,
  type CourseTestResults,
  courseTestResultsSchema,
  type FormResult,
  type Gain,
  gradeForm,
  MIN_CLASS_SIZE,
  measureGain,
  type TestResults,
} from './learning-gain.ts';
export {
  type Assessment,
  FORM_LENGTH,
  type FormName,
  formNames,
  getFormOfSeed,
  getOtherForm,
  type ParallelForms,
  selectFormQuestions,
  toFormSeed,
} from './parallel-forms.ts';
export {
  getLevelWorth,
  getPerformanceTaskWorth,
  isPerformanceTask,
  levelPools,
  listPool,
  PERFORMANCE_TASK_PREFIX,
} from './performance-task.ts';
export type { ExamLab, FactCitation, QuestionBank } from './question-bank.ts';
export {
  type CaseStudyText,
  type ExamObjective,
  type ExamQuestion,
  type ExamSupplement,
  type ExhibitDefinition,
  type HotAreaScreenSpec,
  type PictureSetup,
  type QuestionDefinition,
  type QuestionExhibit,
  type QuestionKind,
  type QuestionText,
  questionFileSchema,
  type SetupDetail,
  type SimulatedQuestion,
  type Syllabus,
  syllabusSchema,
} from './question-schema.ts';
export { findSupplement, selectCoreContent } from './supplements.ts';
