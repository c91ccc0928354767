import { earlierVersions } from './fixtures.ts';
import { checkSaves, checkYears } from './save-checks.ts';

checkSaves(earlierVersions);
checkYears(earlierVersions);
