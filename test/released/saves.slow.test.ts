import { expect, it } from 'vitest';
import type { SaveFile } from '#session';
import { earlierVersions, readJsonFixture } from './fixtures.ts';
import { checkSaves, checkYears } from './save-checks.ts';
import { finishSolution, openSaveOrThrow, readSaveFixture } from './saved-runs.ts';

checkSaves(earlierVersions);
checkYears(earlierVersions);

it('does not hold a run from rules version 12 to the handover, and continues its command numbers', async () => {
  const id = '48-shared-disk';
  const session = await openSaveOrThrow(readSaveFixture('12', `${id}.middle`));
  session.submit({ type: 'setGroupProperties', group: 'EVS1', failoverThreshold: 0 });
  const earlier = readJsonFixture<SaveFile>(`12/${id}.middle.json`).log.length;
  expect([earlier > 0, session.log()[0]?.seq]).toEqual([true, earlier + 1]);
  const reopened = await openSaveOrThrow(session.save());
  finishSolution(reopened, '12', id);
  expect(reopened.report().medal).toBe('gold');
});
