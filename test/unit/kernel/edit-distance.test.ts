import { expect, it } from 'vitest';
import { editDistance } from '../../../src/kernel/closest-match.ts';

it.each([
  ['node', 'node', 0, 0],
  ['node', 'nodes', 1, 1],
  ['node', 'mode', 1, 2],
  ['node', 'ndoe', 1, 2],
  [['pause', 'move'], ['move', 'evict', 'pause'], 3, 3],
])('measures the distance from %j to %j', (from, to, distance, withoutChanges) => {
  expect([editDistance(from, to), editDistance(from, to, 2)]).toEqual([distance, withoutChanges]);
});
