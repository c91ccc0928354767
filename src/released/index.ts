export { findArchivedQuestionBank, findPlayedLevel } from './archives.ts';
export { openAnySave } from './open-any-save.ts';
export { replayEarlierRuleSegments, replayRun } from './replay-run.ts';
