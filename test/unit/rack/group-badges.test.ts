import { expect, it } from 'vitest';
import { fitGroupBadges } from '../../../src/rack/scene/paint-group-badges.ts';

const groups = [
  { name: 'EVS1', tone: 'good' },
  { name: 'Cluster Group', tone: 'good' },
  { name: 'MSDTC', tone: 'alarm' },
] as const;

it.each([
  [22, 'EVS1 good, Cluster Group good, MSDTC alarm'],
  [21, 'EVS1 good, Cluster Group good, +1 alarm'],
  [6, 'EVS1 good, +2 alarm'],
  [5, 'EV… good, +2 alarm'],
  [2, '+3 alarm'],
])('accounts for every group in a width of %i characters', (width, expected) => {
  const badges = fitGroupBadges(groups, width, (label) => label.length);
  expect(badges.map(({ name, tone }) => `${name} ${tone}`).join(', ')).toBe(expected);
});
