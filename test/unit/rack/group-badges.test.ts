import { expect, it } from 'vitest';
import { fitGroupBadges } from '../../../src/rack/scene/paint-group-badges.ts';

const groups = [
  { name: 'EVS1', tone: 'good' },
  { name: 'Cluster Group', tone: 'good' },
  { name: 'MSDTC', tone: 'alarm' },
] as const;

it.each([
  [3, 'EVS1 good, Cluster Group good, MSDTC alarm'],
  [2, 'EVS1 good, +2 alarm'],
  [1, '+3 alarm'],
])('accounts for every group in %i rows', (rows, expected) => {
  const badges = fitGroupBadges(groups, rows);
  expect(badges.map(({ name, tone }) => `${name} ${tone}`).join(', ')).toBe(expected);
});
