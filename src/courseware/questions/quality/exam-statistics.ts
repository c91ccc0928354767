import {
  createExamAttempt,
  type Exam,
  type ExamAttempt,
  type ExamQuestion,
  getCorrectAnswer,
  gradeExam,
  type QuestionBank,
} from '#exam';
import { mean } from './blind-strategies.ts';

const FORM_COUNT = 200;

/** Draws an exam's forms with consecutive seeds. */
export const drawForms = (exam: Exam, bank: QuestionBank): readonly ExamAttempt[] =>
  Array.from({ length: FORM_COUNT }, (_, seed) => createExamAttempt(exam, bank, seed));

const listQuestionIds = ({ tasks }: ExamAttempt): readonly string[] =>
  tasks.flatMap(({ kind, id }) => (kind === 'item' ? [id] : []));

/** Returns the share of a form's questions that are also on another form, averaged over all pairs. */
export function getAverageOverlap(forms: readonly ExamAttempt[]): number {
  const counts = new Map<string, number>();
  for (const id of forms.flatMap(listQuestionIds)) counts.set(id, (counts.get(id) ?? 0) + 1);
  const shareOfOtherForms = (id: string) => ((counts.get(id) ?? 1) - 1) / (forms.length - 1);
  return mean(forms.map((form) => mean(listQuestionIds(form).map(shareOfOtherForms))));
}

/** A form's questions, and how many of them a candidate with full credit for all other tasks needs to pass. */
export interface PassRequirement {
  readonly questions: readonly ExamQuestion[];
  readonly needed: number;
}

export function findPassRequirement(exam: Exam, form: ExamAttempt, { items }: QuestionBank): PassRequirement {
  const ids = listQuestionIds(form);
  const questions = items.filter(({ id }) => ids.includes(id));
  const perfect = new Map(
    form.tasks.map(({ id }) => [id, { medal: 'gold', objectives: [{ metAtMs: 0 }] }] as const),
  );
  const passesWith = (count: number) => {
    const keys = new Map(questions.slice(0, count).map((item) => [item.id, getCorrectAnswer(item)]));
    const tasks = form.tasks.map((task) =>
      task.kind === 'item' ? { ...task, answer: [...(keys.get(task.id) ?? [])] } : task,
    );
    return gradeExam(exam, { tasks }, { items: questions }, perfect).isPassed;
  };
  let needed = 0;
  while (needed <= questions.length && !passesWith(needed)) needed += 1;
  return { questions, needed };
}

/** Returns the exact probability of reaching the requirement, given the chance of answering each question. */
export function getPassChance(
  { questions, needed }: PassRequirement,
  chanceOf: (item: ExamQuestion) => number,
): number {
  // `distribution[k]` is the probability of exactly k correct answers so far.
  let distribution = [1];
  for (const chance of questions.map(chanceOf))
    distribution = [...distribution, 0].map(
      (same, k) => same * (1 - chance) + (distribution[k - 1] ?? 0) * chance,
    );
  return distribution.slice(needed).reduce((sum, value) => sum + value, 0);
}
