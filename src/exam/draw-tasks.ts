import { drawRandom, shuffled } from '#kernel';
import type { ExamAttempt, ExamTask } from './exam-attempt.ts';
import type { Exam } from './exam-schema.ts';
import { selectFormQuestions } from './parallel-forms.ts';
import { levelPools, listPool } from './performance-task.ts';
import type { QuestionBank } from './question-bank.ts';
import type { ExamQuestion } from './question-schema.ts';

/** Returns the IDs of the case studies for an exam objective. */
export const listObjectiveCaseStudyIds = (
  items: readonly ExamQuestion[],
  objective: string,
): readonly string[] => [
  ...new Set(items.flatMap((item) => (item.objective === objective && item.study ? [item.study] : []))),
];

/** A standalone question, or all questions of a case study. */
type QuestionSet = readonly ExamQuestion[];

/** Picks `count` sets, repeating a topic (`point`) from `drawn` or from another set only if it must. */
function pickDistinctTopics(
  sets: readonly QuestionSet[],
  count: number,
  drawn: readonly Pick<ExamQuestion, 'point'>[],
): QuestionSet {
  const seen = [...drawn];
  const isNew = (item: ExamQuestion) =>
    item.point === undefined || (seen.find(({ point }) => point === item.point) ?? item) === item;
  const distinct: QuestionSet[] = [];
  const repeated: QuestionSet[] = [];
  for (const set of sets)
    if (set.every(isNew)) {
      distinct.push(set);
      seen.push(...set);
    } else repeated.push(set);
  return [...distinct, ...repeated].slice(0, count).flat();
}

/**
 * Creates an attempt by drawing the exam's tasks deterministically from the seed. The questions in a case
 * study stay together. Performance tasks follow the questions, and labs come last.
 */
export function createExamAttempt(
  exam: Exam,
  { items, rooms }: Pick<QuestionBank, 'items' | 'rooms'>,
  seed: number,
): ExamAttempt {
  const toTask = ({ id, objective }: ExamQuestion): ExamTask => ({
    kind: 'item',
    id,
    objective,
    isFlagged: false,
    answer: [],
    at: null,
  });
  const levels = drawLevels(exam, rooms, seed);
  const levelTopics = rooms
    .filter(({ level }) => levels.some(({ id }) => id === level))
    .flatMap(({ points = [] }) => points.map((point) => ({ point })));
  // Case studies are drawn before other questions, because they have the fewest alternatives.
  const studies: ExamQuestion[] = [];
  for (const { objective, cases: count = 0 } of exam.tasks) {
    const ids = shuffled(listObjectiveCaseStudyIds(items, objective), seed, `cases of ${objective}`);
    const sets = ids.map((study) => items.filter((item) => item.study === study));
    studies.push(...pickDistinctTopics(sets, count, [...levelTopics, ...studies]));
  }
  const eligible = selectFormQuestions(items, seed);
  const questions: ExamQuestion[] = [];
  for (const { objective, items: count } of exam.tasks) {
    const standalone = eligible.filter((item) => item.objective === objective && item.study === undefined);
    const sets = shuffled(standalone, seed, objective).map((item) => [item]);
    questions.push(...pickDistinctTopics(sets, count, [...levelTopics, ...studies, ...questions]));
  }
  return {
    exam: exam.id,
    seed,
    tasks: [...shuffled(questions.map(toTask), seed, 'questions'), ...studies.map(toTask), ...levels],
    now: 0,
    finishedAt: null,
  };
}

/** Draws the performance tasks and then the labs. No level is drawn twice. */
function drawLevels(exam: Exam, levels: QuestionBank['rooms'], seed: number): readonly ExamTask[] {
  const drawn: ExamTask[] = [];
  for (const pool of levelPools)
    for (const { objective, [pool]: count = 0 } of exam.tasks) {
      const free = listPool(levels, pool, objective).filter(({ level }) =>
        drawn.every(({ id }) => id !== level),
      );
      for (const { level: id } of shuffled(free, seed, `${pool} of ${objective}`).slice(0, count)) {
        const { value } = drawRandom(undefined, seed, id);
        const times = { begunAt: null, endedAt: null };
        drawn.push({ kind: 'room', id, objective, isFlagged: false, seed: value % 1_000_000, ...times });
      }
    }
  return drawn;
}
