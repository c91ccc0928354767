import { describe, expect, it } from 'vitest';
import { type Assessment, FORM_LENGTH, formNames, getCorrectAnswer, measureGain } from '#exam';
import { initI18n } from '#i18n';
import { formatPercentage } from '../../../src/app/classroom/trainee/activity-text.ts';
import { coreSteps } from '../../../src/app/platform/progress/core-course.ts';
import { parseAssessments, type SoloAssessments } from '../../../src/app/platform/progress/quiz.ts';
import { formatGain, formatScore } from '../../../src/app/study/assessment/gain-table.tsx';
import {
  applyTestAction,
  gradeTests,
  startNextTest,
} from '../../../src/app/study/practice/solo-assessments.ts';
import { readParallelForms } from '../../../src/courseware/questions/parallel-forms.ts';
import { readQuestionBank } from '../../../src/courseware/questions/read-question-bank.ts';

const { items, objectives } = readParallelForms();

describe('the parallel forms', () => {
  it('ask the same points on the same topics, with different text', () => {
    const [a = [], b = []] = formNames.map((name) => items.filter(({ form }) => form === name));
    const outline = (form: typeof a) => form.map(({ point, objective, kind }) => [point, objective, kind]);
    expect(outline(a)).toEqual(outline(b));
    expect(new Set(a.map(({ point }) => point)).size).toBe(FORM_LENGTH);
    expect(new Set(items.map(({ text }) => text['de']?.question)).size).toBe(2 * FORM_LENGTH);
  });

  it('ask about modules of the core course, including each one that it introduces', () => {
    const asked = objectives.map(({ id }) => id);
    const introduced = coreSteps.filter(({ kind }) => kind === 'introduction');
    expect(coreSteps.map(({ module }) => module.id)).toEqual(expect.arrayContaining(asked));
    expect(asked).toEqual(expect.arrayContaining(introduced.map(({ module }) => module.id)));
  });

  it('are not in the bank from which practice, quizzes, exams and the placement test draw', () => {
    const ids = items.map(({ id }) => id);
    expect(readQuestionBank().items.filter(({ id, form }) => form || ids.includes(id))).toEqual([]);
  });
});

describe('a solo learner', () => {
  function answer(start: SoloAssessments, assessment: Assessment, correct: number): SoloAssessments {
    let tests: SoloAssessments | null = start;
    for (const [index, { id }] of (start[assessment]?.questions ?? []).entries()) {
      const key = getCorrectAnswer(items.find((item) => item.id === id) ?? expect.fail());
      tests = applyTestAction(tests, assessment, { act: 'choose', answer: key });
      tests = applyTestAction(tests, assessment, { act: index < correct ? 'submit' : 'skip' });
    }
    return parseAssessments(JSON.parse(JSON.stringify(tests))) ?? expect.fail();
  }

  it.each([
    [6, 'A', 'B'],
    [2 ** 32 - 1, 'B', 'A'],
  ])('with the seed %i takes form %s and then form %s, once each', (seed, first, second) => {
    const started = startNextTest(null, items, seed);
    expect(startNextTest(started, items, 1)).toBe(started);
    const tests = answer(startNextTest(answer(started, 'pretest', 3), items, seed), 'posttest', 9);
    const results = gradeTests(tests, items);
    expect([results.pretest?.form, results.posttest?.form]).toEqual([first, second]);
    expect(measureGain([results])).toEqual({ pretest: 25, posttest: 75, gain: 50 });
    expect(startNextTest(tests, items, 1)).toBe(tests);
  });
});

it.each([
  [62.5, '62.5'],
  [62.5 - 1e-14, '62.5'],
  [31.25, '31.3'],
  [31.25 - 1e-14, '31.3'],
  [500 / 12, '41.7'],
])('the Learning gain table rounds %d to %s, as the gradebook does', async (percent, text) => {
  await initI18n('en');
  expect([formatScore(percent), formatPercentage(percent)]).toEqual([`${text}%`, `${text}%`]);
  expect([formatGain(percent), formatGain(-percent)]).toEqual([`+${text}`, `-${text}`]);
});
