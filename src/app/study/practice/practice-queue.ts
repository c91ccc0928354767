import { stock } from 'virtual:items';
import { createRandomSeed } from '../../game/random-seed.ts';
import { findModule } from '../../platform/progress/course-order.ts';
import {
  getReviewQueue,
  type ReviewQueue,
  type ReviewSchedule,
} from '../../platform/progress/review-schedule.ts';
import type { Route } from '../../platform/routes/route.ts';
import { PRACTICE_ROUTE } from '../../platform/routes/study-routes.ts';
import { isTaughtInModule } from './module-questions.ts';
import { questionRoute } from './question-route.ts';
import { orderForPractice } from './select-questions.ts';

const questions = orderForPractice(stock.items);

/** Returns the review queue of one objective or module, or of all questions if `scope` is null. */
export function getPracticeQueue(scope: string | null, schedule: ReviewSchedule): ReviewQueue {
  const module = findModule(scope ?? '');
  const selected = questions.filter((item) =>
    module === undefined ? scope === null || item.objective === scope : isTaughtInModule(item, module),
  );
  return getReviewQueue(selected, schedule, new Date(), stock.successors);
}

/** Returns the route to the next due or new question, or to the practice page if there is none. */
export function getNextQuestionRoute(scope: string | null, schedule: ReviewSchedule): Route {
  const { due, fresh } = getPracticeQueue(scope, schedule);
  const item = due[0] ?? fresh[0];
  if (item === undefined) return PRACTICE_ROUTE;
  return questionRoute({ id: item.id, seed: createRandomSeed(), answer: [], scope });
}
