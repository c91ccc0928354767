import { earlierVersions } from './fixtures.ts';
import { checkBrowserProfiles, checkExportedFiles } from './user-data-checks.ts';

checkBrowserProfiles(earlierVersions);
checkExportedFiles(earlierVersions);
