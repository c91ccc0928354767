import { describe } from 'vitest';
import { earlierVersions, listVersionsWith } from './fixtures.ts';
import { checkServerUpgrade } from './server-checks.ts';

describe.each(listVersionsWith('center.backup', earlierVersions))(
  'the backup of rules version %s',
  (release) => checkServerUpgrade(release, 'backup'),
);
