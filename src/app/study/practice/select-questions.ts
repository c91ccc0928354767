import type { ExamQuestion } from '#exam';
import { shuffled } from '#kernel';
import { type AnswerHistory, listAnswerEvents } from '../../platform/progress/answer-history.ts';
import type { QuizSettings } from '../../platform/progress/quiz.ts';
import { assessQuestion } from '../../platform/progress/readiness.ts';
import { isReviewed, type ReviewSchedule } from '../../platform/progress/review-schedule.ts';

type Questions = readonly ExamQuestion[];

/** The stored data that shows which questions a trainee has seen. */
export interface StudyRecords {
  readonly schedule: ReviewSchedule;
  readonly history: AnswerHistory;
}

const isUnseen = ({ id }: ExamQuestion, { schedule, history }: StudyRecords): boolean =>
  !isReviewed(schedule, id) && listAnswerEvents(history, id).length === 0;

const filters = {
  all: () => true,
  unseen: isUnseen,
  missed: ({ id }, { history }) => assessQuestion(listAnswerEvents(history, id))?.isMissed === true,
} as const satisfies Record<QuizSettings['filter'], typeof isUnseen>;

const groupByObjective = (items: Questions): readonly Questions[] =>
  [...new Set(items.map(({ objective }) => objective))].map((id) =>
    items.filter(({ objective }) => objective === id),
  );

/** Mixes the objectives, keeping the order within each. `rank` gives a question's position in the result. */
const mixObjectives = (items: Questions, rank: (index: number, size: number) => number): Questions =>
  groupByObjective(items)
    .flatMap((group) => group.map((item, index) => ({ item, position: rank(index, group.length) })))
    .sort((a, b) => a.position - b.position)
    .map(({ item }) => item);

/** Separates the first question on each topic (`point`) from the questions that repeat a topic. */
function splitRepeatedPoints(items: Questions): readonly [Questions, Questions] {
  const isFirst = (item: ExamQuestion) =>
    item.point === undefined || items.find(({ point }) => point === item.point) === item;
  return [items.filter(isFirst), items.filter((item) => !isFirst(item))];
}

/**
 * Returns the fixed order in which new questions are practiced. Each objective is spread evenly over the
 * list. Within an objective, repeated topics come late and case studies come last.
 */
export function orderForPractice(items: Questions): Questions {
  const standalone = items.filter(({ study }) => study === undefined);
  const caseStudies = items.filter(({ study }) => study !== undefined);
  const ordered = [...splitRepeatedPoints(shuffled(standalone, 0, 'practice')).flat(), ...caseStudies];
  return mixObjectives(ordered, (index, size) => index / size);
}

/** Returns the questions that match a custom quiz's objectives and filter. */
export const listQuizCandidates = (
  items: Questions,
  { objectives, filter }: Pick<QuizSettings, 'objectives' | 'filter'>,
  records: StudyRecords,
): Questions =>
  items.filter((item) => (objectives?.includes(item.objective) ?? true) && filters[filter](item, records));

/** Draws evenly from the objectives, and repeats a topic only if the length requires it. */
export function drawQuizQuestions(candidates: Questions, length: number, seed: number): Questions {
  const ordered = splitRepeatedPoints(shuffled(candidates, seed, 'quiz')).flatMap((part) =>
    mixObjectives(part, (index) => index),
  );
  return ordered.slice(0, length);
}

/** Draws one standalone question for each objective. It avoids repeated topics, then seen questions. */
export function drawPlacementQuestions(items: Questions, records: StudyRecords, seed: number): Questions {
  const standalone = items.filter(({ study }) => study === undefined);
  const groups = groupByObjective(shuffled(standalone, seed, 'placement'));
  const drawn: ExamQuestion[] = [];
  // Objectives with few questions choose first, because they have the fewest alternatives.
  for (const group of groups.toSorted((a, b) => a.length - b.length)) {
    const free = group.filter(({ point }) => point === undefined || drawn.every((q) => q.point !== point));
    const pool = free.length > 0 ? free : group;
    const item = pool.find((one) => isUnseen(one, records)) ?? pool[0];
    if (item !== undefined) drawn.push(item);
  }
  return shuffled(drawn, seed, 'placement order');
}
