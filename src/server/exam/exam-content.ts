import { simVersion } from '#domain';
import {
  type AnswerKeyValidation,
  type Exam,
  isPerformanceTask,
  levelPools,
  listPool,
  type QuestionBank,
} from '#exam';
import type { CompiledLevel } from '#levels';

/** Provides the exams, questions and levels from which exam sessions are created. */
export interface ExamSource {
  exams(): readonly Exam[];
  getQuestionBank(examId: string): QuestionBank;
  level(id: string): CompiledLevel | null;
  /** Validates a question's answer key in the simulator. Returns null if the question no longer exists. */
  validateQuestion(id: string): Promise<AnswerKeyValidation | null>;
}

/**
 * Everything needed to draw and grade an exam session's tasks. It is stored with the session, so that a later
 * release cannot change it.
 */
export interface ExamSessionContent {
  /** The rules version when the exam session was created. */
  readonly simVersion: number;
  readonly exam: Exam;
  readonly stock: QuestionBank;
  readonly levels: Readonly<Record<string, CompiledLevel>>;
}

/**
 * Collects an exam's questions and labs. Returns null if the exam does not exist or a level cannot be loaded.
 */
export function collectExamSessionContent(
  { getQuestionBank, level }: Pick<ExamSource, 'getQuestionBank' | 'level'>,
  examId: string,
): ExamSessionContent | null {
  const stock = getQuestionBank(examId);
  const exam = stock.exams.find(({ id }) => id === examId);
  if (exam === undefined) return null;
  const asked = exam.tasks.flatMap((task) =>
    levelPools.flatMap((pool) => (task[pool] ? listPool(stock.rooms, pool, task.objective) : [])),
  );
  const levels: Record<string, CompiledLevel> = {};
  for (const { level: id } of new Set(asked)) {
    const found = level(id);
    if (found === null) return null;
    levels[id] = found;
  }
  return { simVersion, exam, stock: { ...stock, exams: [exam] }, levels };
}

/** Returns the IDs of the questions and performance tasks that a session can ask. */
export function listKeyedTasks({ exam, stock, levels }: ExamSessionContent): ReadonlySet<string> {
  const questions = stock.items.filter(({ objective, study }) =>
    exam.tasks.some(
      (task) => task.objective === objective && (study === undefined ? task.items : task.cases),
    ),
  );
  return new Set([...questions.map(({ id }) => id), ...Object.keys(levels).filter(isPerformanceTask)]);
}

/** Returns a level for use in an exam, without its solution, hints, coach, lessons or task conditions. */
export function stripSolutionAndHints({
  coach: _coach,
  clues: _clues,
  tempting: _answers,
  ...level
}: CompiledLevel): CompiledLevel {
  const texts = Object.entries(level.texts).map(([language, source]) => {
    const { twists: _twists, tempting: _tempting, mistakes: _mistakes, causes: _causes, ...text } = source;
    const objectives = Object.entries(text.objectives).map(([id, { title }]) => [id, { title, hints: [] }]);
    return [language, { ...text, objectives: Object.fromEntries(objectives), lessons: [] }];
  });
  return {
    ...level,
    isTest: true,
    reference: [],
    ...(level.alternatives === undefined ? {} : { alternatives: [] }),
    objectives: level.objectives.map(({ id }) => ({ id, hints: 0 })),
    texts: Object.fromEntries(texts),
    ...(level.task && {
      task: {
        ...level.task,
        handbook: '',
        checks: level.task.checks.map(({ id }) => ({ id, conditions: [] })),
      },
    }),
    ...('blunders' in level ? { blunders: [] } : {}),
  };
}
