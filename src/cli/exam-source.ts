import {
  readCustomExamContent,
  readParallelForms,
  readQuestionBank,
  renderBankExhibits,
  rereadOnContentChange,
  selectBankForExam,
} from '#courseware';
import type { QuestionBank } from '#exam';
import type { CompiledLevel } from '#levels';
import type { QuizSource } from '#server';
import { type Output, reportLevelErrors } from './output.ts';
import { validateAnswerKeyInChildProcess } from './validate-in-child-process.ts';

/** Provides the built-in exams and the data folder's custom exams to a class server. */
export function createExamSource(
  folder: string,
  levelOf: (id: string) => CompiledLevel | null,
  output: Output,
): Required<QuizSource> {
  const custom = rereadOnContentChange(folder, (): QuestionBank | null => {
    const { stock, errors, skipped } = readCustomExamContent(readQuestionBank(), folder);
    reportLevelErrors(output, [...errors, ...skipped]);
    return stock;
  });
  /** Renders the exhibits that an exam can draw. If one fails, the bank no longer offers any exam. */
  const withExhibits = (bank: QuestionBank, examId: string): QuestionBank => {
    const tasks = bank.exams.find(({ id }) => id === examId)?.tasks ?? [];
    const rendered = renderBankExhibits(bank, (item) =>
      tasks.some((task) => task.objective === item.objective),
    );
    if (rendered.ok) return rendered.value;
    for (const message of rendered.error) output.error(message);
    return { ...bank, exams: [] };
  };
  return {
    withExhibits,
    getParallelForms: readParallelForms,
    exams: () => [...(custom()?.exams ?? []), ...readQuestionBank().exams],
    getQuestionBank: (examId) =>
      withExhibits(selectBankForExam(examId, readQuestionBank(), custom()), examId),
    level(id) {
      const level = levelOf(id);
      if (level === null || !('blunders' in level)) return level;
      const { blunders: _, ...playable } = level;
      return playable;
    },
    validateQuestion: (id) => validateAnswerKeyInChildProcess(id, folder),
  };
}
