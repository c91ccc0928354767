import { expect, it } from 'vitest';
import { asAsked, asMeant, isRightAnswer, isWholeAnswer, type PracticeItem } from '#exam';
import { shuffled } from '#kernel';
import { readStock } from '../../../src/cli/items/read-stock.ts';

const item: PracticeItem = {
  id: 'q',
  kind: 'single',
  objective: 'o',
  options: [
    { id: 'a', isRight: false },
    { id: 'b', isRight: true },
    { id: 'c', isRight: false },
  ],
  text: {},
};

it('an answer is correct only if it contains exactly the correct options', () => {
  const answers = [['b'], ['a'], [], ['a', 'b']];
  expect(answers.map((answer) => isRightAnswer(item, answer))).toEqual([true, false, false, false]);
});

it('sequence and matching questions require every option in the correct position', () => {
  for (const kind of ['sequence', 'match'] as const) {
    const answers = [
      ['a', 'b', 'c'],
      ['b', 'a', 'c'],
      ['a', 'b'],
      ['a', '', 'c'],
    ];
    expect(answers.map((answer) => isRightAnswer({ ...item, kind }, answer))).toEqual([
      true,
      false,
      false,
      false,
    ]);
  }
});

it('an answer is complete when every required selection is made', () => {
  const answers = [[], ['a'], ['a', '', 'c'], ['c', 'b', 'a']];
  const wholeOf = (kind: PracticeItem['kind']) =>
    answers.map((answer) => isWholeAnswer({ ...item, kind }, answer));
  expect(wholeOf('single').slice(0, 2)).toEqual([false, true]);
  for (const kind of ['sequence', 'match'] as const)
    expect(wholeOf(kind)).toEqual([false, false, false, true]);
});

it('shuffling is deterministic for a seed and name, and varies between seeds', () => {
  const list = [1, 2, 3, 4, 5];
  expect(shuffled(list, 7, 'x')).toEqual(shuffled(list, 7, 'x'));
  expect(shuffled(list, 7, 'x').toSorted()).toEqual(list);
  const orders = [...Array(20).keys()].map((seed) => shuffled(list, seed, 'x').join(''));
  expect(new Set(orders).size).toBeGreaterThan(15);
});

it('a hosted exam question keeps its screen and case study but omits the answer key', () => {
  const { items } = readStock();
  const area = items.find(({ kind }) => kind === 'hotArea') ?? expect.fail();
  const told = items.find(({ study }) => study !== undefined) ?? expect.fail();
  const asked = asAsked(area, 't1', 7);
  expect(asked.screen).toEqual(area.screen);
  expect(asked.options.map(({ at }) => at).toSorted()).toEqual(area.options.map(({ at }) => at).toSorted());
  expect(asked.options.some(({ isRight }) => isRight)).toBe(false);
  const right = area.options.find(({ isRight }) => isRight) ?? expect.fail();
  const pressed = asked.options.find(({ at }) => at === right.at) ?? expect.fail();
  expect(asMeant(area, [pressed.id], 7)).toEqual([right.id]);
  expect(asAsked(told, 't2', 7).text['de']?.story).toEqual(told.text['de']?.story);
});
