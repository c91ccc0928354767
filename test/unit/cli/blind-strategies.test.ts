import { expect, it } from 'vitest';
import { createExamAttempt, type ExamQuestion, examSchema, type QuestionKind } from '#exam';
import {
  blindStrategies,
  getBlindChance,
} from '../../../src/courseware/questions/quality/blind-strategies.ts';
import {
  drawForms,
  findPassRequirement,
  getAverageOverlap,
  getPassChance,
} from '../../../src/courseware/questions/quality/exam-statistics.ts';

/** Builds a question whose correct options start with an asterisk. */
const questionOf = (labels: readonly string[], kind: QuestionKind = 'single', id = 'q'): ExamQuestion => ({
  id,
  kind,
  objective: 'topic',
  options: labels.map((label, index) => ({ id: `${index}`, isRight: label.startsWith('*') })),
  text: {
    en: {
      question: 'Which node owns the quorum disk?',
      options: Object.fromEntries(labels.map((label, index) => [index, label.replace('*', '')])),
      why: {},
    },
  },
});

it.each([
  ['random', ['*a', 'b', 'c', 'd'], 'single', 1 / 4],
  ['random', ['*a', '*b', 'c', 'd', 'e'], 'multiple', 1 / 10],
  ['longest', ['a', 'bb', 'c', 'd'], 'sequence', 1 / 24],
  ['longest', ['*aaa', 'bb', 'c', 'd'], 'single', 1],
  ['longest', ['*aaa', '*b', 'c', 'd'], 'multiple', 1 / 3],
  ['shortest', ['*aaa', 'bb', 'c', 'd'], 'single', 0],
  ['neither longest nor shortest', ['*aa', 'bb', 'c', 'ddd'], 'single', 1 / 2],
  ['word overlap', ['*The quorum owner', 'The first', 'The last', 'Neither'], 'single', 1],
  ['avoid absolutes', ['*Some', 'Always', 'Only A', 'Most'], 'single', 1 / 2],
  ['prefer "fails" or "No"', ['*It fails', 'No', 'Yes', 'It works'], 'single', 1 / 2],
  ['most like the others', ['*move first', 'move last', 'pause first', 'evict'], 'single', 1],
] as const)('%s on %j (%s) succeeds with probability %d', (name, labels, kind, chance) => {
  const strategy = blindStrategies[name] ?? expect.fail(name);
  expect(getBlindChance(questionOf(labels, kind), strategy, 'en')).toBeCloseTo(chance);
});

const exam = examSchema.parse({
  id: 'trial',
  minutes: 60,
  pass: 0.75,
  attempts: { count: 1, waitHours: 1 },
  saveAndReturn: false,
  roomWorth: 4,
  tasks: [{ objective: 'topic', items: 4, rooms: 1 }],
  text: {},
});
const bank = {
  objectives: [],
  items: Array.from({ length: 16 }, (_, index) => questionOf(['*a', 'b'], 'single', `q${index}`)),
  rooms: [{ level: 'lab', objectives: ['topic'], minutes: 5 }],
  exams: [exam],
};

it('forms that draw a quarter of the questions share about a quarter', () => {
  expect(getAverageOverlap(drawForms(exam, bank))).toBeCloseTo(0.25, 1);
  expect(getAverageOverlap(drawForms(exam, { ...bank, items: bank.items.slice(0, 4) }))).toBe(1);
});

it('the chance of passing counts a perfect lab and follows the binomial distribution', () => {
  const requirement = findPassRequirement(exam, createExamAttempt(exam, bank, 1), bank);
  expect(requirement.needed).toBe(2);
  expect(getPassChance(requirement, () => 0.5)).toBeCloseTo(11 / 16);
});
