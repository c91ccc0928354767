import { expect, it } from 'vitest';
import { type GradableLabReport, getPassGrade, gradeLab } from '#exam';

const MEDALS = ['gold', 'silver', 'bronze'] as const;
const CASE = { hasDiagnosis: true, hasSeenAnswer: false };
const objectives = [{ metAtMs: 0 }, { metAtMs: 1 }];

it.each([
  ['correct', [100, 89.5, 79]],
  ['partial', [85, 74.5, 64]],
  ['incorrect', [70, 59.5, 49]],
  [undefined, [70, 59.5, 49]],
] as const)('a case with the diagnosis %s earns %j points', (grade, points) => {
  const diagnosis = grade && { grade };
  expect(MEDALS.map((medal) => gradeLab({ medal, objectives, diagnosis }, CASE))).toEqual(points);
});

it('gives no diagnosis points after the answer hint', () => {
  const report: GradableLabReport = { medal: 'gold', objectives, diagnosis: { grade: 'correct' } };
  expect(gradeLab(report, { ...CASE, hasSeenAnswer: true })).toBe(70);
});

it('grades other labs by their medal alone', () => {
  const grade = (medal: GradableLabReport['medal']) =>
    gradeLab({ medal, objectives }, { hasDiagnosis: false, hasSeenAnswer: true });
  expect(MEDALS.map(grade)).toEqual([100, 85, 70]);
});

it.each([
  [true, 48.3, 49],
  [false, 69, 70],
])('keeps a run without a medal below the pass grade (case: %s)', (hasDiagnosis, highest, passGrade) => {
  const report: GradableLabReport = { medal: 'none', objectives, diagnosis: { grade: 'correct' } };
  expect([gradeLab(report, { ...CASE, hasDiagnosis }), getPassGrade(hasDiagnosis)]).toEqual([
    highest,
    passGrade,
  ]);
});
