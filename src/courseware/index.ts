export { isClutter } from './clutter.ts';
export { customLevelFoldersByName } from './custom-levels.ts';
export type { UsageError } from './errors.ts';
export {
  allFacts,
  CONFIDENCE_LABELS,
  FACT_SUBJECTS,
  type Fact,
  factsRequiringTests,
} from './facts/fact-catalog.ts';
export { formatSourceCitation } from './facts/public-sources.ts';
export { findMisnamedFileErrors, joinIgnoringCase, listFolderEntries, listYamlFiles } from './folders.ts';
export { readLearningModules } from './learning-path/read-modules.ts';
export {
  type LoadError,
  levelsRoot,
  listBuiltInLevelIds,
  loadBuiltInLevelOrTask,
  loadLevel,
} from './load-level.ts';
export { productRoot } from './product-root.ts';
export { createEnglishFormatter } from './prompt-formatter.ts';
export { checkQuestion, type QuestionFindings, type QuestionOrigin } from './questions/check-question.ts';
export {
  listCustomQuestionFiles,
  listNonConflictingCustomLevelFolders,
  readCustomExamContent,
  readCustomObjectives,
  readCustomQuestionBank,
  rereadOnContentChange,
  selectBankForExam,
} from './questions/custom-content.ts';
export { renderBankExhibits } from './questions/deliver-exhibits.ts';
export { formatObjectiveCoverageTable } from './questions/objective-table.ts';
export { getFormFile, listModuleObjectives, readParallelForms } from './questions/parallel-forms.ts';
export {
  formatStatistics,
  measureBlindScores,
  measureExams,
  measureParallelForm,
  measureShares,
  missesTarget,
} from './questions/quality/bank-statistics.ts';
export { listBuiltInLabs, readBuiltInExams } from './questions/read-exams.ts';
export { readBuiltInQuestions, readQuestionBank, toExamQuestion } from './questions/read-question-bank.ts';
export {
  type LocatedQuestion,
  listBuiltInQuestionFiles,
  listRetiredQuestionFiles,
  readExamObjectives,
  readQuestionFile,
} from './questions/read-questions.ts';
export { selectRetiredQuestionsFor } from './questions/retired-questions.ts';
export { displayPath, readJsonFileAsText } from './text-file.ts';
export { readYamlFile } from './yaml-source.ts';
