import { describe, expect, it } from 'vitest';
import { hashOf } from '#kernel';

describe('hashing a value that contains an event log', () => {
  const first = { id: 1, data: { node: 'A', at: 0.1, gone: undefined, text: 'ü "quoted" \n' } };
  const second = { data: null, id: 2 };

  it('produces the same hash whether or not the log entries are cached', () => {
    for (const events of [[], [first], [first, second], [second, first], [first, { ...second, id: 3 }]]) {
      const world = { now: events.length, events, zones: [first] };
      expect(hashOf(world, events)).toBe(hashOf(world));
      expect(hashOf(world, events)).toBe(hashOf(structuredClone(world)));
    }
  });
});
