import { existsSync, writeFileSync } from 'node:fs';
import { simVersion } from '#domain';
import { getFixtureArchivePath } from '../../test/released/fixture-archive.ts';
import { describeWorldShape } from '../checks/world-shape.ts';

const file = `test/released/world-${simVersion}.txt`;
if (existsSync(getFixtureArchivePath(String(simVersion)))) {
  console.error(
    `Rules version ${simVersion} is already released. Increment simVersion and add a migration first.`,
  );
  process.exitCode = 1;
} else writeFileSync(file, describeWorldShape());
