import { afterEach, describe, expect, it, vi } from 'vitest';
import { beatsReference } from '../../../src/app/challenge/results/design-verdict.ts';
import { canOpenReferences } from '../../../src/app/challenge/results/reference-access.ts';
import type { ModeId } from '../../../src/app/game/modes.ts';
import { createInMemoryStore } from '../../../src/app/platform/store/key-value-store.ts';
import { storeSeatToken } from '../../../src/app/platform/store/stored-seat.ts';

const LEVEL = '55-design-small-office';

afterEach(() => {
  vi.unstubAllGlobals();
});

it('a design beats a reference if it is better in one score and no worse in the other', () => {
  const reference = { cost: 100, downtimeMinutes: 50 };
  const beats = (cost: number, downtimeMinutes: number | null) =>
    beatsReference({ cost, downtimeMinutes }, reference);
  expect([beats(99, 50), beats(100, 49.9), beats(90, 40)]).toEqual([true, true, true]);
  expect([beats(100, 50), beats(99, 51), beats(101, 10), beats(1, null)]).toEqual([
    false,
    false,
    false,
    false,
  ]);
  const weaknesses = [{ weakness: 'failoverOff', subject: 'EVS1' }] as const;
  expect(beatsReference({ cost: 90, downtimeMinutes: 40, weaknesses }, reference)).toBe(false);
});

describe('access to the reference designs', () => {
  /** Checks access in a browser that has one seat, for which the class server gives these replies. */
  async function canOpen(replies: Readonly<Record<string, object>>, mode: ModeId = 'solo') {
    vi.stubGlobal('document', { documentElement: { dataset: { class: '' } } });
    vi.stubGlobal('fetch', async (url: string) => {
      const reply = replies[url.replace('./class/', '')];
      return Response.json(reply ?? {}, { status: reply === undefined ? 503 : 'code' in reply ? 404 : 200 });
    });
    const storage = createInMemoryStore();
    await storeSeatToken(storage, '111111', 'token');
    return canOpenReferences(storage, LEVEL, mode);
  }
  const lab = (settings: object, notice?: string) => ({
    seat: { seat: { settings: { levelId: LEVEL, ...settings } }, notice },
  });
  const column = { id: 'lab', kind: 'lab', pin: '', levelId: LEVEL, titles: {}, state: 'open', settings: {} };
  const trainee = { id: '', name: '', code: '', hasJoined: true, cells: [], grades: [], total: null };
  const course = (activity: { grading?: object; settings?: object; levelId?: string }) => ({
    seat: { isCourse: true },
    course: {
      clock: 0,
      title: '',
      rule: 'best',
      trainee,
      activities: [{ ...column, ...activity, grading: { rule: 'best', ...activity.grading } }],
    },
  });

  it.each([
    ['a graded lab', lab({ grading: { version: 2 } })],
    ['a graded lab whose deadline can be extended', lab({ grading: { version: 2 } }, 'overdue')],
    ['a lab without hints', lab({ options: { hints: false } })],
    ['a course that has yet to grade the challenge', course({})],
    [
      'an ungraded activity without the answer hint',
      course({ grading: { weight: 0 }, settings: { answerHint: false } }),
    ],
    ['a server that cannot be reached', {}],
  ])('is withheld by %s, even in solo play', async (_, replies) => {
    expect([await canOpen(replies), await canOpen(replies, 'class')]).toEqual([false, false]);
  });

  it.each([
    ['an ungraded lab', lab({ grading: { version: 2, weight: 0 } })],
    ['a closed lab', lab({ grading: { version: 2 } }, 'closed')],
    ['a closed activity', course({ grading: { closedAt: 1 } })],
    ['a course with other levels', course({ levelId: '56-design-virtual-servers' })],
    ['a seat that was removed', { seat: { code: 'noSeat' } }],
  ])('is not withheld by %s', async (_, replies) => {
    expect(await canOpen(replies)).toBe(true);
  });

  it('is withheld in an exam and an LMS, but not from an instructor', async () => {
    const replies = { seat: { code: 'noSeat' } };
    expect([await canOpen(replies, 'exam'), await canOpen(replies, 'lms')]).toEqual([false, false]);
    expect(await canOpen({}, 'watch')).toBe(true);
  });
});
