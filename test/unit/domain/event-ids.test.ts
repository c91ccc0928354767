import { expect, it } from 'vitest';
import { migrateEventId } from '#domain';

it.each([
  [1012, undefined, 1005],
  [4202, 'current', 27],
  [4202, '2003', 4202],
  [1069, 'current', 1069],
] as const)(
  'event %i in stored content for the generation %s is logged as %i',
  (id, generation, expected) => {
    expect(migrateEventId(id, generation)).toBe(expected);
  },
);
