export { closeAsItStands, hadReportGrace, withArchivedPar } from './archived-results.ts';
export { findArchivedQuestionBank, findPlayedLevel, loadArchivedQuestionBanks } from './archives.ts';
export { listArchivedKeyFiles, listArchiveFiles } from './list-archive-files.ts';
export { openAnySave, resumeAnySave } from './open-any-save.ts';
export { replayEarlierRuleSegments, replayRun } from './replay-run.ts';
