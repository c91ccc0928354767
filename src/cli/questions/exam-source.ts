import type { QuestionBank } from '#exam';
import type { CompiledLevel } from '#levels';
import type { ExamSource } from '#server';
import { type Output, reportLevelErrors } from '../output.ts';
import { readCustomExamContent, selectBankForExam } from './custom-content.ts';
import { readQuestionBank } from './read-question-bank.ts';
import { validateAnswerKeyInChildProcess } from './validate-in-child-process.ts';

/** Provides the built-in exams and the data folder's custom exams to a class server. */
export function createExamSource(
  folder: string,
  levelOf: (id: string) => CompiledLevel | null,
  output: Output,
): ExamSource {
  // Reading all questions takes about a second, so defer it until they are first needed.
  let cached: QuestionBank | null = null;
  const builtIn = () => {
    cached ??= readQuestionBank();
    return cached;
  };
  const custom = (): QuestionBank | null => {
    const { stock, errors, skipped } = readCustomExamContent(builtIn(), folder);
    reportLevelErrors(output, [...errors, ...skipped]);
    return stock;
  };
  return {
    exams: () => [...(custom()?.exams ?? []), ...builtIn().exams],
    getQuestionBank: (examId) => selectBankForExam(examId, builtIn(), custom()),
    level(id) {
      const level = levelOf(id);
      if (level === null || !('blunders' in level)) return level;
      const { blunders: _, ...playable } = level;
      return playable;
    },
    validateQuestion: (id) => validateAnswerKeyInChildProcess(id, folder),
  };
}
