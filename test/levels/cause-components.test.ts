import { expect, it } from 'vitest';
import type { CauseKind } from '#domain';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from './support.ts';

const STORE_CAUSES: readonly CauseKind[] = ['storeDismounted', 'databaseCorruption', 'logReplay', 'diskFull'];

it('a cause in a store accepts that store in a diagnosis, and not only its resource', () => {
  const causes = listBuiltInLevelIds()
    .flatMap((id) => getBuiltInLevel(id).setup.causes ?? [])
    .filter(
      ({ kind, components }) => STORE_CAUSES.includes(kind) && /Information Store/.test(components.join()),
    );
  expect(causes.length).toBeGreaterThan(5);
  expect(causes.filter(({ components }) => !/(Mailbox|Folder) Store/.test(components.join()))).toEqual([]);
});
