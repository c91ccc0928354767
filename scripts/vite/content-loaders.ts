/** Loaders for the content that the build embeds as JSON: levels, the question bank and question labs. */
export { compileLevelToJson } from '../../src/cli/level-json.ts';
export { readQuestionBank } from '../../src/cli/questions/read-question-bank.ts';
export { readQuestionSetups } from '../../src/cli/questions/read-question-setups.ts';
