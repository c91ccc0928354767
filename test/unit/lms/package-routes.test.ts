import { expect, it } from 'vitest';
import { isRouteInPackage, type LmsPackageConfig } from '#lms';

const level: LmsPackageConfig = { version: '1.2', levels: ['01-a'], exam: null };
const packages = {
  level,
  exam: { ...level, levels: [], exam: 'final' },
  module: { ...level, outline: { titles: {}, steps: ['basics/introduction', '01-a'], labs: {} } },
  course: { ...level, levels: ['01-a', '02-b'] },
};

it.each([
  ['#/settings', 'level exam module course'],
  ['#/play/01-a?seed=1', 'level module course'],
  ['#/debrief/02-b', 'course'],
  ['#/brief/own.30-c', 'course'],
  ['#/learn/basics/introduction/2', 'module course'],
  ['#/learn/basics/check/1', 'course'],
  ['#/handbook/01-a', 'module course'],
  ['#/practice/final/room', 'exam course'],
  ['#/practice/01-a', 'course'],
  ['#/editor/01-a', ''],
  ['#/trainer', ''],
  ['#/certificate', ''],
  ['#/', ''],
])('%s is in these packages: %s', (hash, expected) => {
  const names = Object.entries(packages).flatMap(([name, config]) =>
    isRouteInPackage(config, hash) ? name : [],
  );
  expect(names.join(' ')).toBe(expected);
});
