import { describe, expect, it } from 'vitest';
import { assessGainCertainty, type FormName, getOtherForm, measureGain, type TestResults } from '#exam';

/** A form of ten questions. The first five are on hardware, and the first `correct` ones were answered correctly. */
const result = (form: FormName, correct: number) => ({
  form,
  questions: Array.from({ length: 10 }, (_, index) => ({
    topic: index < 5 ? 'hardware' : 'quorum',
    isCorrect: index < correct,
  })),
});

const person = (before: number | null, after: number | null, form: FormName = 'A'): TestResults => ({
  pretest: before === null ? null : result(form, before),
  posttest: after === null ? null : result(getOtherForm(form), after),
});

const classWith = (gains: readonly number[]) =>
  gains.map((gain, index) => person(4, 4 + gain, index % 2 ? 'B' : 'A'));

describe('the gain', () => {
  it('compares only the people who took both tests', () => {
    const people = [person(2, 8), person(4, 6), person(10, null), person(null, 0), person(null, null)];
    expect(measureGain(people)).toEqual({ pretest: 30, posttest: 70, gain: 40 });
    expect(measureGain(people, 'quorum')).toEqual({ pretest: 0, posttest: 40, gain: 40 });
  });

  it('is unknown until someone has taken both, but the pretest can already be read', () => {
    expect(measureGain([person(2, null), person(4, null)], 'hardware')).toEqual({
      pretest: 60,
      posttest: null,
      gain: null,
    });
    expect(measureGain([person(2, null), person(null, 9)]).gain).toBeNull();
  });
});

describe('the certainty of a gain', () => {
  it('draws no conclusion from nine trainees, however large their gain', () => {
    const people = [...classWith([5, 5, 6, 5, 6, 5, 5, 6, 5]), person(0, null)];
    expect(assessGainCertainty(people)).toMatchObject({ paired: 9, interval: null, isClear: false });
  });

  it('is the confidence interval of a paired t-test', () => {
    // The mean is 20 and the standard error 4.714. With 9 degrees of freedom, t is 2.262.
    const { interval, ...rest } = assessGainCertainty(classWith([0, 0, 1, 1, 2, 2, 3, 3, 4, 4]));
    expect(interval?.low).toBeCloseTo(9.34, 1);
    expect(interval?.high).toBeCloseTo(30.66, 1);
    expect(rest).toEqual({ paired: 10, startedWith: { A: 5, B: 5 }, isClear: true, isUnbalanced: false });
  });

  it('is unclear if the interval includes zero', () => {
    expect(assessGainCertainty(classWith([-3, 4, -2, 3, 0, 1, -1, 2, 0, 1])).isClear).toBe(false);
  });

  it('notices when most trainees started with the same form', () => {
    const people = [...classWith([1, 2, 1, 2]), ...Array.from({ length: 6 }, () => person(3, 5))];
    expect(assessGainCertainty(people)).toMatchObject({ startedWith: { A: 8, B: 2 }, isUnbalanced: true });
  });
});
