import { describe, expect, it } from 'vitest';
import { beginSitting, limitOf } from '#exam';
import { afterTime, type ExamRecord, parseRecord, startAttempt } from '../../../src/app/exam/exam-record.ts';
import { readStock } from '../../../src/cli/items/read-stock.ts';

const stock = readStock();
const exam = stock.exams.find(({ id }) => id === 'clusters-in-brief') ?? expect.fail();
const MINUTE = 60_000;

const begun: ExamRecord = {
  version: 1,
  begun: [0],
  running: { sitting: beginSitting(exam, stock, 1), usedMs: 2 * MINUTE, seenAt: 0 },
  past: [],
};
const answer = { act: 'answer', answer: ['x'] } as const;

describe('stored exam record', () => {
  it('survives a JSON round trip, and is empty if the data is invalid', () => {
    expect(parseRecord(JSON.parse(JSON.stringify(begun)))).toEqual(begun);
    const nothing = { version: 1, begun: [], running: null, past: [] };
    const broken = { ...begun, begun: 'x', past: [1], running: { ...begun.running, sitting: {} } };
    for (const value of [undefined, 7, broken]) expect(parseRecord(value)).toEqual(nothing);
  });

  it('never reduces the time used, even if another tab reports less', () => {
    const { running } = afterTime(begun, exam, { usedMs: MINUTE, seenAt: 5 }, answer);
    expect(running).toMatchObject({ usedMs: 2 * MINUTE, seenAt: 5 });
    expect(running?.sitting.tasks[0]).toMatchObject({ answer: ['x'], at: 2 * MINUTE });
  });

  it('finishes with the answers submitted before the time limit', () => {
    const answered = afterTime(begun, exam, { usedMs: 19 * MINUTE, seenAt: 1 }, answer);
    const late = afterTime(
      answered,
      exam,
      { usedMs: 21 * MINUTE, seenAt: 2 },
      { act: 'answer', answer: ['y'] },
    );
    expect(late.running?.sitting.finishedAt).toBe(limitOf(exam));
    expect(late.running?.sitting.tasks[0]).toMatchObject({ answer: ['x'] });
    expect(afterTime(late, exam, { usedMs: 22 * MINUTE, seenAt: 3 }, null)).toBe(late);
  });
});

describe('starting an attempt', () => {
  const empty = parseRecord(null);
  const attempt = { sitting: beginSitting(exam, stock, 2), bank: 'digest' };

  it('records the start time and resets the timer', () => {
    expect(startAttempt(empty, exam, attempt, 7)).toEqual({
      ...empty,
      begun: [7],
      running: { ...attempt, usedMs: 0, seenAt: 7 },
    });
  });

  it('does not replace an attempt in progress', () => {
    expect(startAttempt(begun, exam, attempt, 7)).toBe(begun);
  });

  it('enforces the attempt limit until the waiting period ends', () => {
    const limited = { ...exam, attempts: { count: 1, waitHours: 1 } };
    const used = { ...empty, begun: [0] };
    expect(startAttempt(used, limited, attempt, 60 * MINUTE - 1)).toBe(used);
    expect(startAttempt(used, limited, attempt, 60 * MINUTE).running).not.toBeNull();
  });
});
