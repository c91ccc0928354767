import { afterEach, describe, expect, it, vi } from 'vitest';
import type { DesignScores } from '#domain';
import { getChallengeRules, listDesignRecords, listKnownDesigns, listReferenceDesigns } from '#session';
import { beatsReference } from '../../../src/app/challenge/results/design-verdict.ts';
import { canOpenReferences } from '../../../src/app/challenge/results/reference-access.ts';
import type { ModeId } from '../../../src/app/game/modes.ts';
import { createInMemoryStore } from '../../../src/app/platform/store/key-value-store.ts';
import { storeSeatToken } from '../../../src/app/platform/store/stored-seat.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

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

describe('the records of a challenge', () => {
  const level = getBuiltInLevel(LEVEL);
  const rules = { ...getChallengeRules(level), budget: 100, targetMinutes: 60 };
  const [cheap, reliable] = [
    { cost: 80, downtimeMinutes: 55 },
    { cost: 100, downtimeMinutes: 30.1 },
  ];
  const compare = (own: DesignScores, known: readonly DesignScores[] = [reliable, cheap]) =>
    listDesignRecords(rules, known, own).map(({ standing, gap }) => [standing, gap]);

  it('are held by the cheapest and the most reliable gold designs', () => {
    const tooCheap = { cost: 10, downtimeMinutes: 61 };
    const tooExpensive = { cost: 101, downtimeMinutes: 1 };
    const known = [tooCheap, tooExpensive, { cost: 80, downtimeMinutes: 59 }, reliable, cheap];
    expect(listDesignRecords(rules, known, cheap).map(({ holder }) => holder)).toEqual([cheap, reliable]);
  });

  it('are matched or beaten one at a time', () => {
    expect(compare({ cost: 80, downtimeMinutes: 30.3 })).toEqual([
      ['matched', 0],
      ['open', 0.2],
    ]);
    expect(compare({ cost: 90, downtimeMinutes: 29 })).toEqual([
      ['open', 10],
      ['beaten', 1.1],
    ]);
  });

  it('need gold, both from the trainee and from a known design', () => {
    const weaknesses = [{ weakness: 'failoverOff', subject: 'EVS1' }] as const;
    expect(compare({ cost: 10, downtimeMinutes: 61 })).toEqual([]);
    expect(compare({ ...cheap, weaknesses })).toEqual([]);
    expect(compare(cheap, [])).toEqual([]);
  });

  it('cannot be opened as reference designs', () => {
    expect(listKnownDesigns(level).map(({ id }) => id)).toContain('most-reliable');
    expect(listReferenceDesigns(level).map(({ id }) => id)).toEqual(['solution', 'two-feeds', 'core-switch']);
  });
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
