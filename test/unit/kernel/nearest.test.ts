import { describe, expect, test } from 'vitest';
import { findClosestMatch } from '#kernel';

describe('nearest', () => {
  test.each([
    ['conectCable', ['connectCable', 'disconnectCable'], 'connectCable'],
    ['NODE1', ['Node2', 'node1'], 'node1'],
    ['resorce', ['group', 'resource'], 'resource'],
    ['mailUser', ['mailUsers', 'devices'], 'mailUsers'],
    ['banana', ['mailUsers', 'devices'], null],
    ['x', ['connectCable'], null],
    ['anything', [], null],
  ])('the closest match for %s in %j is %s', (input, candidates, expected) => {
    expect(findClosestMatch(input, candidates)).toBe(expected);
  });

  test('returns the first candidate in a tie', () => {
    expect(findClosestMatch('NODE', ['NODE1', 'NODE2'])).toBe('NODE1');
  });
});
