import { afterAll, beforeAll, describe } from 'vitest';
import { earlierVersions, listVersionsWith } from './fixtures.ts';
import { NextRelease } from './next-release/next-release.ts';
import { checkServerUpgrade } from './server-checks.ts';

let next: NextRelease;
beforeAll(() => {
  next = new NextRelease();
  return next.buildProgram();
});
afterAll(() => next.remove());

describe.each(listVersionsWith('classes.db', earlierVersions))(
  'the database of rules version %s in the simulated release',
  (release) => checkServerUpgrade(release, 'database', () => next),
);
