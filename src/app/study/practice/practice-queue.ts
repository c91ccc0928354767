import { stock } from 'virtual:items';
import { createRandomSeed } from '../../game/random-seed.ts';
import {
  getReviewQueue,
  type ReviewQueue,
  type ReviewSchedule,
} from '../../platform/progress/review-schedule.ts';
import type { Route } from '../../platform/routes/route.ts';
import { PRACTICE_ROUTE } from '../../platform/routes/study-routes.ts';
import { questionRoute } from './question-route.ts';
import { orderForPractice } from './select-questions.ts';

const questions = orderForPractice(stock.items);

/** Returns the review queue for one objective, or for all objectives if `objective` is null. */
export const getPracticeQueue = (objective: string | null, schedule: ReviewSchedule): ReviewQueue =>
  getReviewQueue(
    questions.filter((item) => objective === null || item.objective === objective),
    schedule,
    new Date(),
    stock.successors,
  );

/** Returns the route to the next due or new question, or to the practice page if there is none. */
export function getNextQuestionRoute(objective: string | null, schedule: ReviewSchedule): Route {
  const { due, fresh } = getPracticeQueue(objective, schedule);
  const item = due[0] ?? fresh[0];
  if (item === undefined) return PRACTICE_ROUTE;
  return questionRoute({ id: item.id, seed: createRandomSeed(), answer: [], objective });
}
