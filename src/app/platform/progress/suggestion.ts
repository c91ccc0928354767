import { DAY_MS } from '#kernel';
import { canResume } from './core-course.ts';
import { levelsInTeachingOrder, offersMark } from './course-order.ts';
import type { PathStep } from './learning-path.ts';
import { findRoutePosition } from './learning-routes.ts';
import { getLevelProgress, type Progress } from './progress.ts';
import { getReviewQueue, levelReviewKey, type ReviewSchedule, timeOf } from './review-schedule.ts';

/** The one thing that the game suggests doing now. */
export type Suggestion =
  | { readonly kind: 'step'; readonly step: PathStep }
  | { readonly kind: 'resume' | 'repeat'; readonly levelId: string }
  | { readonly kind: 'questions'; readonly ids: readonly string[] }
  | { readonly kind: 'finished' };

export interface Learner {
  readonly progress: Progress;
  readonly schedule: ReviewSchedule;
  /** The questions that the trainee has been taught. */
  readonly taught: readonly { readonly id: string }[];
  /** The level of the latest run, if that run is unfinished. */
  readonly runningLevelId?: string | undefined;
}

const QUESTIONS_PER_DAY = 10;
/** Good runs lengthen a level's interval quickly, so a lab that still lacks its mark waits no longer than this. */
const MAX_REPEAT_DELAY_MS = 7 * DAY_MS;

/**
 * Chooses what a trainee should do now. A day begins with the questions that are due and one lab to repeat, and
 * then follows the route. Reviews never interrupt the route, and offer only what the trainee has been taught.
 */
export function suggestNext(learner: Learner, now: Date): Suggestion {
  const { progress, schedule, runningLevelId } = learner;
  if (canResume(progress, runningLevelId)) return { kind: 'resume', levelId: runningLevelId };
  const { next } = findRoutePosition(progress);
  if (next !== null && !isStartOfDay(schedule, now)) return { kind: 'step', step: next };
  const ids = listDueQuestions(learner, now);
  if (ids.length > 0) return { kind: 'questions', ids };
  const levelId = findLabToRepeat(learner, now);
  if (levelId !== undefined) return { kind: 'repeat', levelId };
  return next === null ? { kind: 'finished' } : { kind: 'step', step: next };
}

/** Lists the keys of the levels and questions that were last reviewed on the local date of `now`. */
const listReviewedToday = ({ cards }: ReviewSchedule, now: Date): readonly string[] =>
  Object.keys(cards).filter(
    (key) => new Date(timeOf(cards[key]?.last_review)).toDateString() === now.toDateString(),
  );

const isLevelKey = (key: string): boolean => key.startsWith(levelReviewKey(''));

/** Whether the trainee has studied on an earlier day, and has not finished a run today. */
function isStartOfDay(schedule: ReviewSchedule, now: Date): boolean {
  const today = listReviewedToday(schedule, now);
  const reviewed = Object.values(schedule.cards).filter((card) => card.last_review !== undefined);
  return today.length < reviewed.length && !today.some(isLevelKey);
}

/** Lists the IDs of the questions that remain for today: those due for review, and then new ones. */
export function listDueQuestions(
  { taught, schedule }: Omit<Learner, 'progress'>,
  now: Date,
): readonly string[] {
  const answered = listReviewedToday(schedule, now).filter((key) => !isLevelKey(key));
  const open = taught.filter(({ id }) => !answered.includes(id));
  const { due, fresh } = getReviewQueue(open, schedule, now);
  return [...due, ...fresh].slice(0, Math.max(0, QUESTIONS_PER_DAY - answered.length)).map(({ id }) => id);
}

/** Finds the most overdue of the completed labs that lack their mark. A lab without a review card is due. */
function findLabToRepeat({ progress, schedule }: Learner, now: Date): string | undefined {
  const getDueTime = (levelId: string): number => {
    const card = schedule.cards[levelReviewKey(levelId)];
    return Math.min(timeOf(card?.due), timeOf(card?.last_review) + MAX_REPEAT_DELAY_MS) || 0;
  };
  return levelsInTeachingOrder
    .map(({ id }) => ({ id, dueAt: getDueTime(id), ...getLevelProgress(progress, id) }))
    .filter(
      ({ id, dueAt, wins, hasMark }) => wins > 0 && !hasMark && dueAt <= now.getTime() && offersMark(id),
    )
    .toSorted((a, b) => a.dueAt - b.dueAt)[0]?.id;
}
