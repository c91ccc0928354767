import { describe, expect, it } from 'vitest';
import { adjustmentSchema, type CourseActivity, type GradebookCell, type GradingPolicy } from '#classroom';
import { initI18n, loadTranslations } from '#i18n';
import { getAgenda } from '../../../src/app/classroom/instructor/course/agenda.ts';
import { withExcusal } from '../../../src/app/classroom/instructor/course/excusals.ts';
import { getActivityStage } from '../../../src/app/classroom/trainee/activity-stage.ts';
import { listGradeNotes } from '../../../src/app/classroom/trainee/grade-text.ts';

const lab = (
  state: CourseActivity['state'],
  grading: GradingPolicy = {},
  optional = false,
): CourseActivity => ({
  id: '',
  kind: 'lab',
  pin: '',
  levelId: '',
  titles: {},
  state,
  grading: { ...grading, rule: 'best' },
  settings: { optional },
});
const finished = () => lab('closed', { openedAt: 1, closedAt: 2 });

it.each([
  ['notStarted', lab('closed', { dueAt: 5 })],
  ['open', lab('open', { openedAt: 1, dueAt: 11 })],
  ['current', lab('current', { openedAt: 1 })],
  ['finished', finished()],
  ['finished', lab('open', { openedAt: 1, dueAt: 10 })],
])('an activity is %s', (stage, activity) => {
  expect(getActivityStage(activity, 10)).toBe(stage);
});

describe('the agenda', () => {
  const positionsOf = (...activities: CourseActivity[]) => {
    const { reached, next, listed } = getAgenda(activities.map((one, position) => ({ ...one, position })));
    return [reached?.position, next?.position, listed.map(({ position }) => position)];
  };
  const later = Array.from({ length: 5 }, () => lab('closed'));

  it('begins with the first activity', () => {
    expect(positionsOf(...later)).toEqual([undefined, 0, [0, 1, 2, 3]]);
  });

  it('follows the current activity, and skips optional labs', () => {
    expect(positionsOf(finished(), lab('current'), lab('open', {}, true), ...later)).toEqual([
      1,
      3,
      [1, 2, 3, 4],
    ]);
  });

  it('returns to the plan after an activity that was run out of order, and does not repeat it', () => {
    expect(positionsOf(finished(), ...later, lab('current'))).toEqual([6, 1, [1, 3, 4, 5, 6]]);
    expect(positionsOf(lab('closed', { openedAt: 3, closedAt: 4 }), finished())).toEqual([
      0,
      undefined,
      [0, 1],
    ]);
  });

  it('keeps its place after the last activity has been closed', () => {
    expect(positionsOf(...later.map(finished))).toEqual([4, undefined, [1, 2, 3, 4]]);
  });
});

it('excusing a trainee keeps their other exceptions, and the reason for an override', () => {
  const kept = { override: 60, extraAttempts: 1, reason: 'Oral check' };
  const grade = { status: 'overridden', percent: 60, history: [{ ...kept, at: 1, by: 'admin' }] } as const;
  expect(adjustmentSchema.parse(withExcusal(grade, true, 'Ill'))).toEqual({ ...kept, isExcused: true });
  expect(withExcusal(undefined, true, 'Ill')).toEqual({ isExcused: true, reason: 'Ill' });
});

it('an ungraded lab is neither passed nor failed, but an ungraded exam is', async () => {
  await initI18n('en');
  await loadTranslations();
  const score = { points: 0, medal: 'none' } as const;
  const attempts = [{ attempt: 1, simVersion: 1, row: null, doubt: null, score, faults: 0, hints: 0 }];
  const cell: GradebookCell = { seat: '', attempts, attempt: 1, counted: 1, percent: 0 };
  const paper = { ...cell, attempts: [], exam: { points: 0, isPassed: false, endedAt: 1 } };
  const ungraded = { status: 'ungraded', percent: 0 } as const;
  expect(listGradeNotes({ kind: 'lab' }, cell, { status: 'graded', percent: 0 })).toEqual(['not passed']);
  expect(listGradeNotes({ kind: 'lab' }, cell, ungraded)).toEqual([]);
  expect(listGradeNotes({ kind: 'exam' }, paper, ungraded)).toEqual(['not passed']);
});
