import { stock } from 'virtual:items';
import { createRandomSeed } from '../../game/random-seed.ts';
import { findModule } from '../../platform/progress/course-order.ts';
import { isTaughtInModule } from '../../platform/progress/module-questions.ts';
import {
  getReviewQueue,
  type ReviewQueue,
  type ReviewSchedule,
} from '../../platform/progress/review-schedule.ts';
import type { Route } from '../../platform/routes/route.ts';
import { CERTIFICATIONS, PRACTICE_ROUTE, readinessRoute } from '../../platform/routes/study-routes.ts';
import { questionRoute } from './question-route.ts';
import { orderForPractice } from './select-questions.ts';

const questions = orderForPractice(stock.items);

/** Returns the objectives that a scope names: a single one, or all those of a certification exam. */
const listObjectives = (scope: string | null) =>
  stock.objectives.filter(({ id, exam }) => id === scope || exam === scope);

/** Returns the review queue of one objective, exam or module, or of all questions if `scope` is null. */
export function getPracticeQueue(scope: string | null, schedule: ReviewSchedule): ReviewQueue {
  const module = findModule(scope ?? '');
  const objectives = listObjectives(scope).map(({ id }) => id);
  const selected = questions.filter((item) =>
    module === undefined
      ? scope === null || objectives.includes(item.objective)
      : isTaughtInModule(item, module),
  );
  return getReviewQueue(selected, schedule, new Date(), stock.successors);
}

/** Returns the page at which practice ends: the readiness page of the scope's exam, or else the practice page. */
export function getPracticeEndRoute(scope: string | null): Route {
  const certification = CERTIFICATIONS.find((id) => id === listObjectives(scope)[0]?.exam);
  return certification === undefined ? PRACTICE_ROUTE : readinessRoute(certification);
}

/** Returns the route to the next due or new question. If there is none, practice ends. */
export function getNextQuestionRoute(scope: string | null, schedule: ReviewSchedule): Route {
  const { due, fresh } = getPracticeQueue(scope, schedule);
  const item = due[0] ?? fresh[0];
  if (item === undefined) return getPracticeEndRoute(scope);
  return questionRoute({ id: item.id, seed: createRandomSeed(), answer: [], scope });
}
