import type { TFunction } from 'i18next';
import { beforeAll, expect, it } from 'vitest';
import type { CandidateExamStatus, CandidateRow, ExamSessionOverview } from '#exam';
import { getCandidateStatus, sortCandidatesByUrgency } from '#exam';
import { initI18n } from '#i18n';
import { formatExamResultsCsv } from '../../../src/app/classroom/instructor/exam/exam-results.ts';

// The CSV separator depends on the language, which an earlier test in this worker may have changed.
beforeAll(() => initI18n('en'));

const CLOCK = 1_000_000;
const now: CandidateExamStatus = {
  clock: CLOCK,
  extraMinutes: 0,
  begunAt: 1,
  endsAt: CLOCK + 60_000,
  isOver: false,
  kept: 0,
  late: 0,
};

const row = (
  name: string,
  change: Partial<CandidateRow> = {},
  status: Partial<CandidateExamStatus> = {},
): CandidateRow => ({
  id: name,
  name,
  isAskedFor: false,
  heard: CLOCK,
  done: 1,
  tasks: 16,
  points: null,
  isPassed: false,
  unverified: [],
  now: { ...now, ...status },
  ...change,
});

it('lists candidates who need attention first, then active and finished candidates', () => {
  const rows = [
    row('ended', { points: 800 }, { isOver: true }),
    row('working'),
    row('unverified', { unverified: [{ task: 'lab', titles: {} }] }, { isOver: true }),
    row('new', {}, { begunAt: null, endsAt: null }),
    row('offline', { heard: CLOCK - 20_000 }),
    row('late', {}, { isOver: true, late: 2 }),
    row('asked', { isAskedFor: true }),
    row('absent', {}, { begunAt: null, endsAt: null, isOver: true }),
  ];
  const sorted = sortCandidatesByUrgency(rows, CLOCK);
  expect(sorted.map((one) => getCandidateStatus(one, CLOCK))).toEqual(sorted.map(({ name }) => name));
  expect(sorted.map(({ name }) => name)).toEqual([
    'unverified',
    'asked',
    'late',
    'offline',
    'working',
    'new',
    'ended',
    'absent',
  ]);
});

it('exports results as CSV and keeps names that look like formulas or numbers as text', () => {
  const candidates = [row('=Anna', { points: 946, isPassed: true }, { isOver: true }), row('007')];
  const t = ((key: string) => key.split('.').at(-1)) as unknown as TFunction<['class', 'exam-session']>;
  const text = formatExamResultsCsv(
    { candidates, clock: CLOCK, facts: { exam: {} } } as unknown as ExamSessionOverview,
    t,
  );
  expect(text.trim().split('\r\n')).toEqual([
    '"name","state","done","extra","points","isPassed","tasks"',
    `"'=Anna","ended",1,0,946,"yes",16`,
    '"=""007""","working",1,0,"","",16',
  ]);
});
