import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readCustomExamContent, readQuestionBank, renderBankExhibits, selectBankForExam } from '#courseware';
import type { QuestionBank } from '#exam';
import type { CompiledLevel } from '#levels';
import type { QuizSource } from '#server';
import { type Output, reportLevelErrors } from './output.ts';
import { validateAnswerKeyInChildProcess } from './validate-in-child-process.ts';

/**
 * Parsing the questions and simulating their exhibits would block the server for seconds, so the bundled
 * program includes the result. A source checkout does that work when the questions are first needed.
 */
function loadBuiltInBank(): QuestionBank {
  const prebuilt = join(dirname(fileURLToPath(import.meta.url)), 'question-bank.json');
  return existsSync(prebuilt)
    ? (JSON.parse(readFileSync(prebuilt, 'utf8')) as QuestionBank)
    : readQuestionBank();
}

/** Provides the built-in exams and the data folder's custom exams to a class server. */
export function createExamSource(
  folder: string,
  levelOf: (id: string) => CompiledLevel | null,
  output: Output,
): Required<QuizSource> {
  let cached: QuestionBank | null = null;
  const builtIn = () => {
    cached ??= loadBuiltInBank();
    return cached;
  };
  const custom = (): QuestionBank | null => {
    const { stock, errors, skipped } = readCustomExamContent(builtIn(), folder);
    reportLevelErrors(output, [...errors, ...skipped]);
    return stock;
  };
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
    exams: () => [...(custom()?.exams ?? []), ...builtIn().exams],
    getQuestionBank: (examId) => withExhibits(selectBankForExam(examId, builtIn(), custom()), examId),
    level(id) {
      const level = levelOf(id);
      if (level === null || !('blunders' in level)) return level;
      const { blunders: _, ...playable } = level;
      return playable;
    },
    validateQuestion: (id) => validateAnswerKeyInChildProcess(id, folder),
  };
}
