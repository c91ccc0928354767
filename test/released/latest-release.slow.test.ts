import { describe, expect, it } from 'vitest';
import { latestVersion } from './fixtures.ts';
import { checkSaves, checkYears } from './save-checks.ts';
import { completeSave, listSampledLevelIds, openSaveOrThrow, readSaveFixture } from './saved-runs.ts';
import { checkScormData } from './scorm-checks.ts';
import { checkServerUpgrade } from './server-checks.ts';
import { checkUserData } from './user-data-checks.ts';

for (const check of [checkSaves, checkYears, checkUserData]) check([latestVersion]);

// Earlier saves pass through the current rules when they migrate to the next ones.
it.each(listSampledLevelIds(latestVersion))('%s from the latest release can be completed', async (id) => {
  const open = () => openSaveOrThrow(readSaveFixture(latestVersion, `${id}.middle`));
  const session = await completeSave(open, latestVersion, id);
  expect(session.report()).toMatchObject({ outcome: 'won' });
});

describe('SCORM data from the latest release', () => checkScormData(latestVersion));

describe.each(['database', 'backup'] as const)('the %s of the latest release', (source) =>
  checkServerUpgrade(latestVersion, source),
);
