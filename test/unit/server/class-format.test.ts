import { expect, it } from 'vitest';
import type { ClassSettings } from '#classroom';
import { fromClassRecord, toClassRecord } from '../../../src/server/classes/class-format.ts';

const common = {
  title: 'June',
  owner: 'nina',
  keptUntil: 9,
  seeds: 'own',
  clock: 'own',
} as const;
const activity = {
  ...common,
  levelTitles: { en: 'Storage' },
  parent: { courseId: 'course', coursePin: '654321' },
  grading: { dueAt: 5 },
  schedule: { day: 1 },
};
const exam = { ...activity, levelId: 'availability', levelHash: '', exam: { keptUntil: 10 } };
const course = { activities: ['lab'], current: null, rule: 'best', isLms: true } as const;

it.each<[string, ClassSettings]>([
  ['lab', { ...activity, levelId: 'l', levelHash: 'h', levelDigest: 'd', simVersion: 11, clock: 'class' }],
  ['exam', { ...exam, seeds: 'same' }],
  ['quiz', { ...exam, levelId: 'quiz', quiz: { topics: ['storage'], questions: 2 } }],
  ['course', { ...common, levelId: '', levelHash: '', levelTitles: {}, course }],
])('recognizes a stored %s and converts it back unchanged', (kind, settings) => {
  const record = { id: 'id', pin: '123456', created: 1, isLocked: true, settings } as const;
  const converted = fromClassRecord(record);
  expect(converted.kind).toBe(kind);
  expect('levelId' in converted).toBe(kind === 'lab');
  expect(toClassRecord(converted)).toStrictEqual(record);
});
