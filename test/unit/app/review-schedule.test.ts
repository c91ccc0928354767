import { expect, it } from 'vitest';
import type { ExamQuestion } from '#exam';
import {
  getReviewQueue,
  isReviewed,
  parseReviewSchedule,
  queueForReview,
  recordReview,
} from '../../../src/app/platform/progress/review-schedule.ts';

const item = (id: string): ExamQuestion => ({ id, kind: 'single', objective: 'o', options: [], text: {} });
const items = [item('a'), item('b'), item('c')];
const day = 24 * 3_600_000;

it('schedules a missed question sooner than a correctly answered one', () => {
  const now = new Date(2026, 0, 1);
  let schedule = recordReview(parseReviewSchedule(undefined), 'a', true, now);
  for (const later of [1, 3])
    schedule = recordReview(schedule, 'a', true, new Date(now.getTime() + later * day));
  schedule = recordReview(schedule, 'b', false, new Date(now.getTime() + 3 * day));
  const status = getReviewQueue(items, schedule, new Date(now.getTime() + 4 * day));
  expect(status.due.map(({ id }) => id)).toEqual(['b']);
  expect(status.fresh.map(({ id }) => id)).toEqual(['c']);
  expect(status.known).toBe(1);
});

it('queues a question without counting an answer or changing an existing card', () => {
  const now = new Date(2026, 0, 1);
  const answered = recordReview(parseReviewSchedule(null), 'a', true, now);
  const queued = queueForReview(queueForReview(answered, 'a', now), 'b', now);
  const stored = parseReviewSchedule(JSON.parse(JSON.stringify(queued)));
  expect(getReviewQueue(items, stored, now)).toMatchObject({ due: [{ id: 'b' }], known: 1 });
  expect(items.map(({ id }) => isReviewed(stored, id))).toEqual([true, false, false]);
});

it('restores cards from JSON and discards invalid ones', () => {
  const now = new Date(2026, 0, 1);
  const schedule = recordReview(parseReviewSchedule(null), 'a', false, now);
  const read = parseReviewSchedule({
    ...JSON.parse(JSON.stringify(schedule)),
    cards: { ...schedule.cards, b: { due: 'x' }, c: 1 },
  });
  expect(Object.keys(read.cards)).toEqual(['a']);
  expect(getReviewQueue(items, read, new Date(now.getTime() + day)).due.map(({ id }) => id)).toEqual(['a']);
});

const start = Date.UTC(2026, 5, 1);
const reviewed = [0, 1, 4].reduce(
  (schedule, days) => recordReview(schedule, 'a', true, new Date(start + days * day)),
  parseReviewSchedule(undefined),
);

it.each([true, false])(
  'treats an answer after the clock was set back as an immediate repeat (correct: %s)',
  (isRight) => {
    const repeat = recordReview(reviewed, 'a', isRight, new Date(start + 4 * day)).cards['a'];
    for (const days of [3, -400]) {
      const now = new Date(start + days * day);
      const card = recordReview(reviewed, 'a', isRight, now).cards['a'];
      expect(card).toMatchObject({
        stability: repeat?.stability,
        scheduled_days: repeat?.scheduled_days,
        reps: 4,
      });
      expect(card?.due.getTime()).toBeGreaterThan(now.getTime());
    }
  },
);

it.each([
  { stability: Number.NaN },
  { stability: null },
  { difficulty: Number.NaN },
  { stability: null, scheduled_days: null, due: null },
  { stability: Number.NaN, due: new Date(Number.NaN) },
])('repairs a card stored with %o and keeps its answer count', (damage) => {
  const healthy = reviewed.cards['a'];
  const stored = parseReviewSchedule({ cards: { a: { ...healthy, ...damage }, b: healthy } });
  const now = new Date(start + 100 * day);
  const { cards } = recordReview(stored, 'a', true, now);
  expect(cards['a']).toEqual({
    ...recordReview(parseReviewSchedule(undefined), 'a', true, now).cards['a'],
    reps: 4,
  });
  expect(cards['b']).toEqual(healthy);
});
