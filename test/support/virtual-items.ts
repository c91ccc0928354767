import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';

/** Replaces `virtual:items` in Node tests, which do not need the slow rendering of exhibits. */
export const stock = readQuestionBank();
