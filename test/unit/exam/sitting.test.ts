import { describe, expect, it } from 'vitest';
import { type Act, afterAct, beginSitting, type Exam, isDone, type Sitting, type Stock } from '#exam';
import { readStock } from '../../../src/cli/items/read-stock.ts';

const stock = readStock();
const exam: Exam = {
  id: 'trial',
  minutes: 60,
  pass: 0.65,
  attempts: { count: 2, waitHours: 24 },
  saveAndReturn: true,
  roomWorth: 5,
  tasks: [
    { objective: '70-293.plan-clusters', rooms: 2, items: 3 },
    { objective: '70-285.availability', rooms: 2, items: 2 },
  ],
  text: {},
};

const lived = (sitting: Sitting, ...acts: readonly Act[]): Sitting =>
  acts.reduce((now, act, index) => afterAct(now, act, (index + 1) * 1000), sitting);

describe('exam tasks', () => {
  it('are determined by the seed, match the configured counts and are unique', () => {
    for (const seed of [1, 2, 3, 4, 5, 6, 7, 8]) {
      const { tasks } = beginSitting(exam, stock, seed);
      expect(beginSitting(exam, stock, seed).tasks).toEqual(tasks);
      expect(tasks.map(({ kind }) => kind)).toEqual([...Array(5).fill('item'), ...Array(4).fill('room')]);
      expect(new Set(tasks.map(({ id }) => id)).size).toBe(9);
    }
    const firsts = [1, 2, 3, 4, 5, 6, 7, 8].map((seed) => beginSitting(exam, stock, seed).tasks[0]?.id);
    expect(new Set(firsts).size).toBeGreaterThan(3);
  });

  it('do not test the same point twice unless no alternative exists', () => {
    const pointOf = new Map(stock.items.map(({ id, point }) => [id, point]));
    for (const one of stock.exams)
      for (let seed = 0; seed < 100; seed++) {
        const points = beginSitting(one, stock, seed).tasks.flatMap(({ id }) => pointOf.get(id) ?? []);
        expect(points).toEqual([...new Set(points)]);
      }
    const items = stock.items.map((item) => ({ ...item, point: 'the-same' }));
    expect(beginSitting(exam, { ...stock, items }, 1).tasks).toHaveLength(9);
  });

  it('keep all questions of a case study together and in order', () => {
    const objective = '70-293.plan-clusters';
    const { tasks } = beginSitting(
      { ...exam, tasks: [{ objective, rooms: 1, items: 2, cases: 2 }] },
      stock,
      3,
    );
    const told = tasks.slice(2, -1).map(({ id }) => stock.items.find((item) => item.id === id));
    const studies = [...new Set(told.map((item) => item?.study))];
    expect(studies).toHaveLength(2);
    expect(told).toEqual(studies.flatMap((study) => stock.items.filter((item) => item.study === study)));
    const alone = tasks.slice(0, 2).map(({ id }) => stock.items.find((item) => item.id === id));
    expect(alone.map((item) => item?.study)).toEqual([undefined, undefined]);
  });

  it('do not depend on the questions available for other objectives', () => {
    const more: Stock = {
      ...stock,
      items: stock.items.filter(({ objective }) => objective !== '70-284.storage'),
    };
    expect(beginSitting(exam, more, 5)).toEqual(beginSitting(exam, stock, 5));
  });
});

describe('candidate action', () => {
  const begun = beginSitting(exam, stock, 1);

  it('answers the current task and keeps the latest answer with its timestamp', () => {
    const { tasks } = lived(
      begun,
      { act: 'answer', answer: ['a'] },
      { act: 'goTo', task: 1 },
      { act: 'answer', answer: ['b'] },
      { act: 'answer', answer: ['c'] },
      { act: 'flag', isFlagged: true },
    );
    expect(tasks.slice(0, 2)).toMatchObject([
      { answer: ['a'], at: 1000, isFlagged: false },
      { answer: ['c'], at: 4000, isFlagged: true },
    ]);
    const singles = stock.items.map((item) => ({ ...item, kind: 'single' as const }));
    expect(tasks.map((task) => isDone(task, singles))).toEqual([true, true, ...Array(7).fill(false)]);
  });

  it('starts and ends a lab only once', () => {
    const acts: readonly Act[] = [
      { act: 'goTo', task: 5 },
      { act: 'endRoom' },
      { act: 'beginRoom' },
      { act: 'beginRoom' },
      { act: 'endRoom' },
      { act: 'endRoom' },
    ];
    expect(lived(begun, ...acts).tasks[5]).toMatchObject({ begunAt: 3000, endedAt: 5000 });
  });

  it('is ignored if it is invalid or the exam has ended', () => {
    expect(lived(begun, { act: 'goTo', task: 9 }, { act: 'beginRoom' })).toEqual(begun);
    const ended = lived(begun, { act: 'finish' });
    expect(ended.finishedAt).toBe(1000);
    expect(lived(ended, { act: 'answer', answer: ['a'] }, { act: 'finish' })).toBe(ended);
  });
});
