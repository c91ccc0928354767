import type { QuestionBank } from '#exam';
import { renderBankExhibits } from './deliver-exhibits.ts';
import { readQuestionBank } from './read-question-bank.ts';
import { findSuccessors, readRetiredQuestions } from './retired-questions.ts';

/**
 * Reads the question bank exactly as the browser receives it. A release archives the same data, because an
 * exam in progress finds its bank by hash.
 */
export function readBrowserQuestionBank(): QuestionBank {
  const bank = renderBankExhibits(readQuestionBank());
  if (!bank.ok) throw new Error(bank.error.join('\n'));
  return { ...bank.value, successors: findSuccessors(readRetiredQuestions(), bank.value.items) };
}
