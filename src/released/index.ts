export { findArchivedQuestions, findPlayedLevel } from './archives.ts';
export { openAnySave } from './open-any-save.ts';
export { replayEarlierRules, replayRun } from './replay-run.ts';
