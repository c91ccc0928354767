export { type AnswerCost, type Answers, answersTo } from './answers.ts';
export { continueSession, createSession, restoreSession } from './create-session.ts';
export { dealLevel, stepsFor, twistsMet } from './deal-level.ts';
export { createDirector, type Director, type ObjectiveView } from './director.ts';
export { openSave } from './open-save.ts';
export { createPacer, type Pacer, type PacerHost } from './pacer.ts';
export { bareStage, runScript, stageOf } from './play-script.ts';
export {
  FIRST_RECORDED_RULES,
  fullLog,
  isReplayable,
  recordRun,
  recordSession,
  segmentsOf,
  truncateRun,
} from './recorded-run.ts';
export { type ReplayFailure, replaySegment } from './replay-segment.ts';
export { type Lived, laterSave } from './save-file.ts';
export { namesNobody, withNames } from './script-names.ts';
export { passUntil, type RefusedStep, type ScriptRun, type Stage } from './script-runner.ts';
export type * from './session-types.ts';
export { findSpared, type SparedProgress, sparedIn } from './spared/find-spared.ts';
export type * from './spared/spared-types.ts';
export { tryMended } from './spared/try-mended.ts';
export { advanceSetup, pastOf, startWorld } from './start-world.ts';
