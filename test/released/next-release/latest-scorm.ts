// `scorm.config.ts` runs these tests in the simulated release.
import { latestVersion } from '../fixtures.ts';
import { checkScormData } from '../scorm-checks.ts';

checkScormData(latestVersion);
