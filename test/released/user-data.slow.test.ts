import { earlierVersions } from './fixtures.ts';
import { checkUserData } from './user-data-checks.ts';

checkUserData(earlierVersions);
