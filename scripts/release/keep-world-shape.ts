import { existsSync, writeFileSync } from 'node:fs';
import { simVersion } from '#domain';
import { describeWorldShape } from '../checks/world-shape.ts';

const file = `test/released/world-${simVersion}.txt`;
if (existsSync(`test/released/${simVersion}`)) {
  console.error(
    `Rules version ${simVersion} is already released. Increment simVersion and add a migration first.`,
  );
  process.exitCode = 1;
} else writeFileSync(file, describeWorldShape());
