/** Loaders for the content that the build embeds as JSON: levels, questions, labs and state machines. */
export { compileLevelToJson, compileTaskLevels } from '../../src/courseware/level-json.ts';
export { readBrowserQuestionBank } from '../../src/courseware/questions/read-browser-bank.ts';
export { readFactCitations } from '../../src/courseware/questions/read-fact-citations.ts';
export { readQuestionSimulations } from '../../src/courseware/questions/read-question-simulations.ts';
export { readRetiredQuestions } from '../../src/courseware/questions/retired-questions.ts';
export { machineSpecs } from '../../src/domain/engine/machine-specs.ts';
