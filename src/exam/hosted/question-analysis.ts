import { z } from 'zod/mini';
import { readonlyArray, readonlyObject, titlesSchema } from '#schema';
import { type Answer, isCorrectAnswer } from '../answer.ts';
import { type ExamEvidence, listWithdrawnTasks } from '../evidence.ts';
import type { ExamQuestion } from '../question-schema.ts';
import { questionOutline } from './hosted-types.ts';

/** How the candidates who received a question answered it. */
export const questionStatisticsSchema = readonlyObject({
  item: questionOutline,
  asked: z.number(),
  correct: z.number(),
  unanswered: z.number(),
  isWithdrawn: z.boolean(),
  /**
   * One row for each option, in file order. A sequence question has one count for each position, and a
   * matching question has one for each partner. Other questions have one count: how often it was selected.
   */
  counts: readonlyArray(readonlyArray(z.number())),
});
export type QuestionStatistics = z.infer<typeof questionStatisticsSchema>;

export const labStatisticsSchema = readonlyObject({
  id: z.string(),
  /** The level's title, by language. */
  titles: titlesSchema,
  /** The number of papers in which the lab counts toward the score. */
  graded: z.number(),
  /** From 0 to 100. */
  meanGrade: z.number(),
});
export type LabStatistics = z.infer<typeof labStatisticsSchema>;

export const questionAnalysisSchema = readonlyObject({
  /** The number of graded papers. */
  papers: z.number(),
  /** The hardest question comes first. */
  questions: readonlyArray(questionStatisticsSchema),
  labs: readonlyArray(labStatisticsSchema),
});
export type QuestionAnalysis = z.infer<typeof questionAnalysisSchema>;

function countChoices(
  { kind, options }: ExamQuestion,
  answers: readonly Answer[],
): QuestionStatistics['counts'] {
  const count = (matches: (answer: Answer) => boolean) => answers.filter(matches).length;
  return options.map(({ id }, row) => {
    if (kind === 'sequence') return options.map((_, position) => count((answer) => answer[position] === id));
    if (kind === 'match') return options.map((partner) => count((answer) => answer[row] === partner.id));
    return [count((answer) => answer.includes(id))];
  });
}

/** Summarizes graded papers by question and by lab. An unanswered question counts as incorrect. */
export function analyzeQuestions(
  papers: readonly ExamEvidence[],
  items: readonly ExamQuestion[],
  titlesOf: (levelId: string) => LabStatistics['titles'],
): QuestionAnalysis {
  const answersById = new Map<string, Answer[]>();
  const gradesById = new Map<string, number[]>();
  const add = <T>(lists: Map<string, T[]>, id: string, value: T) =>
    lists.get(id)?.push(value) ?? lists.set(id, [value]);
  for (const paper of papers)
    for (const task of paper.sitting.tasks)
      if (task.kind === 'item') add(answersById, task.id, task.answer);
      else if (!listWithdrawnTasks(paper).includes(task.id))
        add(gradesById, task.id, paper.result.rooms[task.id] ?? 0);
  const withdrawn = new Set(papers.flatMap(listWithdrawnTasks));
  const questions = items.flatMap((item): readonly QuestionStatistics[] => {
    const answers = answersById.get(item.id);
    if (answers === undefined) return [];
    return [
      {
        item,
        asked: answers.length,
        correct: answers.filter((answer) => isCorrectAnswer(item, answer)).length,
        unanswered: answers.filter((answer) => answer.length === 0).length,
        isWithdrawn: withdrawn.has(item.id),
        counts: countChoices(item, answers),
      },
    ];
  });
  return {
    papers: papers.length,
    questions: questions.toSorted((a, b) => a.correct / a.asked - b.correct / b.asked),
    labs: [...gradesById].map(([id, grades]) => ({
      id,
      titles: titlesOf(id),
      graded: grades.length,
      meanGrade: grades.reduce((sum, grade) => sum + grade, 0) / grades.length,
    })),
  };
}
