import { describe, expect, it } from 'vitest';
import { createExamAttempt, getElapsedOnResume, getTimeLimitMs } from '#exam';
import {
  advanceExamRecord,
  type ExamRecord,
  hasExpired,
  parseExamRecord,
  startAttempt,
} from '../../../src/app/study/exam/exam-record.ts';
import { readQuestionBank } from '../../../src/courseware/questions/read-question-bank.ts';

const questionBank = readQuestionBank();
const exam = questionBank.exams.find(({ id }) => id === 'clusters-in-brief') ?? expect.fail();
const MINUTE = 60_000;

const startedRecord: ExamRecord = {
  version: 1,
  begun: [0],
  running: { sitting: createExamAttempt(exam, questionBank, 1), usedMs: 2 * MINUTE, seenAt: 0 },
  past: [],
};
const answer = { act: 'answer', answer: ['x'] } as const;

describe('stored exam record', () => {
  it('survives a JSON round trip, and is empty if the data is invalid', () => {
    expect(parseExamRecord(JSON.parse(JSON.stringify(startedRecord)))).toEqual(startedRecord);
    const emptyRecord = { version: 1, begun: [], running: null, past: [] };
    const broken = {
      ...startedRecord,
      begun: 'x',
      past: [1],
      running: { ...startedRecord.running, sitting: {} },
    };
    for (const value of [undefined, 7, broken]) expect(parseExamRecord(value)).toEqual(emptyRecord);
  });

  it('never reduces the time used, even if another tab reports less', () => {
    const { running } = advanceExamRecord(startedRecord, exam, { usedMs: MINUTE, seenAt: 5 }, answer);
    expect(running).toMatchObject({ usedMs: 2 * MINUTE, seenAt: 5 });
    expect(running?.sitting.tasks[0]).toMatchObject({ answer: ['x'], at: 2 * MINUTE });
  });

  it('finishes with the answers submitted before the time limit', () => {
    const answered = advanceExamRecord(startedRecord, exam, { usedMs: 29 * MINUTE, seenAt: 1 }, answer);
    const late = advanceExamRecord(
      answered,
      exam,
      { usedMs: 31 * MINUTE, seenAt: 2 },
      { act: 'answer', answer: ['y'] },
    );
    expect(late.running?.sitting.finishedAt).toBe(getTimeLimitMs(exam));
    expect(late.running?.sitting.tasks[0]).toMatchObject({ answer: ['x'] });
    expect(advanceExamRecord(late, exam, { usedMs: 32 * MINUTE, seenAt: 3 }, null)).toBe(late);
  });
});

describe('an exam that expires while the candidate is away', () => {
  const running = startedRecord.running ?? expect.fail();

  it('has expired at its time limit, unless its timer pauses', () => {
    expect(hasExpired(running, exam, 28 * MINUTE - 1)).toBe(false);
    expect(hasExpired(running, exam, 28 * MINUTE)).toBe(true);
    expect(hasExpired(running, { ...exam, saveAndReturn: true }, 9000 * MINUTE)).toBe(false);
  });

  it('is dated at its time limit', () => {
    const seenAt = 9000 * MINUTE;
    const time = { usedMs: getElapsedOnResume(running, seenAt, exam), seenAt };
    expect(advanceExamRecord(startedRecord, exam, time, null).running?.seenAt).toBe(28 * MINUTE);
  });
});

describe('starting an attempt', () => {
  const empty = parseExamRecord(null);
  const attempt = { sitting: createExamAttempt(exam, questionBank, 2), bank: 'digest' };

  it('records the start time and resets the timer', () => {
    expect(startAttempt(empty, exam, attempt, 7)).toEqual({
      ...empty,
      begun: [7],
      running: { ...attempt, usedMs: 0, seenAt: 7 },
    });
  });

  it('does not replace an attempt in progress', () => {
    expect(startAttempt(startedRecord, exam, attempt, 7)).toBe(startedRecord);
  });

  it('enforces the attempt limit until the waiting period ends', () => {
    const limited = { ...exam, attempts: { count: 1, waitHours: 1 } };
    const used = { ...empty, begun: [0] };
    expect(startAttempt(used, limited, attempt, 60 * MINUTE - 1)).toBe(used);
    expect(startAttempt(used, limited, attempt, 60 * MINUTE).running).not.toBeNull();
  });
});
