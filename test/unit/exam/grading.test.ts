import { describe, expect, it } from 'vitest';
import { type ExamAttempt, type ExamTask, type GradableRunReport, gradeExam, gradeRun } from '#exam';

const questions = [...Array(20).keys()].map((number) => ({
  id: `q${number}`,
  kind: 'single' as const,
  objective: number < 18 ? 'many' : 'few',
  options: [
    { id: 'yes', isRight: true },
    { id: 'no', isRight: false },
  ],
  text: {},
}));
const rules = {
  pass: 0.65,
  roomWorth: 5,
  tasks: [
    { objective: 'many', rooms: 0, items: 18 },
    { objective: 'few', rooms: 0, items: 2 },
  ],
};

/** Returns an attempt in which only the first `correctCount` questions are answered correctly. */
const withCorrectAnswers = (correctCount: number): Pick<ExamAttempt, 'tasks'> => ({
  tasks: questions.map(({ id, objective }, index) => ({
    kind: 'item',
    id,
    objective,
    isFlagged: false,
    answer: [index < correctCount ? 'yes' : 'no'],
    at: 1,
  })),
});
const pointsFor = (correctCount: number) =>
  gradeExam(rules, withCorrectAnswers(correctCount), { items: questions }, new Map());

describe('grading', () => {
  it('awards 700 points at the passing threshold, 1000 for all correct and 0 for none', () => {
    const results = [0, 12, 13, 14, 20].map(pointsFor);
    expect(results.map(({ points }) => points)).toEqual([0, 646, 700, 742, 1000]);
    expect(results.map(({ isPassed }) => isPassed)).toEqual([false, false, true, true, true]);
  });

  it('omits the score for an objective with fewer than three tasks', () => {
    expect(pointsFor(9).objectives).toEqual([
      { objective: 'many', tasks: 18, share: 0.5 },
      { objective: 'few', tasks: 2, share: null },
    ]);
  });

  it('weights a lab as several questions and gives no credit for an unplayed lab', () => {
    const lab: ExamTask = {
      kind: 'room',
      id: 'r',
      objective: 'few',
      isFlagged: false,
      seed: 1,
      begunAt: 1,
      endedAt: 2,
    };
    const tasks = [...withCorrectAnswers(15).tasks.slice(0, 15), lab];
    const report: GradableRunReport = { medal: 'silver', objectives: [] };
    const share = (15 + 5 * 0.85) / 20;
    const points = 700 + Math.floor((300 * (share - 0.65)) / 0.35);
    expect(gradeExam(rules, { tasks }, { items: questions }, new Map([['r', report]])).points).toBe(points);
    expect(gradeExam(rules, { tasks }, { items: questions }, new Map()).points).toBe(pointsFor(15).points);
  });
});

it('grades a lab by its medal, or by the objectives met if there is no medal', () => {
  const [met, open] = [{ metAtMs: 1 }, { metAtMs: null }];
  const grade = (medal: GradableRunReport['medal'], ...objectives: GradableRunReport['objectives']) =>
    gradeRun({ medal, objectives });
  expect([grade('gold'), grade('silver'), grade('bronze', met, open)]).toEqual([100, 85, 70]);
  expect([grade('none', met, met), grade('none', met, open), grade('none', open)]).toEqual([69, 34, 0]);
  expect([gradeRun(null), grade('none')]).toEqual([0, 0]);
});
