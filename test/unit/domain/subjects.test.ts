import { describe, expect, it } from 'vitest';
import { subjects } from '../../../src/domain/engine/subjects.ts';

describe('the subjects', () => {
  it.each(['commands', 'jobs', 'machines', 'handlers'] as const)(
    'do not overwrite the %s of each other',
    (table) => {
      const names = subjects.flatMap((subject) => Object.keys(subject[table] ?? {}));
      expect(names).not.toEqual([]);
      expect(names).toEqual([...new Set(names)]);
    },
  );
});
