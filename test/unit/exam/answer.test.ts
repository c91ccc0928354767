import { expect, it } from 'vitest';
import { type ExamQuestion, isCompleteAnswer, isCorrectAnswer, maskQuestion, unmaskAnswer } from '#exam';
import { shuffled } from '#kernel';
import { readQuestionBank } from '../../../src/courseware/questions/read-question-bank.ts';

const item: ExamQuestion = {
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
  expect(answers.map((answer) => isCorrectAnswer(item, answer))).toEqual([true, false, false, false]);
});

it('sequence and matching questions require every option in the correct position', () => {
  for (const kind of ['sequence', 'match'] as const) {
    const answers = [
      ['a', 'b', 'c'],
      ['b', 'a', 'c'],
      ['a', 'b'],
      ['a', '', 'c'],
    ];
    expect(answers.map((answer) => isCorrectAnswer({ ...item, kind }, answer))).toEqual([
      true,
      false,
      false,
      false,
    ]);
  }
});

it('an answer is complete when every required selection is made', () => {
  const answers = [[], ['a'], ['a', '', 'c'], ['c', 'b', 'a']];
  const completenessOf = (kind: ExamQuestion['kind']) =>
    answers.map((answer) => isCompleteAnswer({ ...item, kind }, answer));
  expect(completenessOf('single').slice(0, 2)).toEqual([false, true]);
  for (const kind of ['sequence', 'match'] as const)
    expect(completenessOf(kind)).toEqual([false, false, false, true]);
});

it('shuffling is deterministic for a seed and name, and varies between seeds', () => {
  const list = [1, 2, 3, 4, 5];
  expect(shuffled(list, 7, 'x')).toEqual(shuffled(list, 7, 'x'));
  expect(shuffled(list, 7, 'x').toSorted()).toEqual(list);
  const orders = [...Array(20).keys()].map((seed) => shuffled(list, seed, 'x').join(''));
  expect(new Set(orders).size).toBeGreaterThan(15);
});

it('a hosted exam question keeps its screen and case study but omits the answer key', () => {
  const { items } = readQuestionBank();
  const area = items.find(({ kind }) => kind === 'hotArea') ?? expect.fail();
  const caseStudyQuestion = items.find(({ study }) => study !== undefined) ?? expect.fail();
  const presented = maskQuestion(area, 't1', 7);
  expect(presented.screen).toEqual(area.screen);
  expect(presented.options.map(({ at }) => at).toSorted()).toEqual(
    area.options.map(({ at }) => at).toSorted(),
  );
  expect(presented.options.some(({ isRight }) => isRight)).toBe(false);
  const right = area.options.find(({ isRight }) => isRight) ?? expect.fail();
  const pressed = presented.options.find(({ at }) => at === right.at) ?? expect.fail();
  expect(unmaskAnswer(area, [pressed.id], 7)).toEqual([right.id]);
  expect(maskQuestion(caseStudyQuestion, 't2', 7).text['de']?.story).toEqual(
    caseStudyQuestion.text['de']?.story,
  );
});
