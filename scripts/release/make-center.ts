import { cpSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { runInCheckout, withCommit } from './check-out.ts';

const RECORDER = ['scripts/release/record-center.ts', 'test/support/class/solution.ts'];

// Records what a release stores in a training center: a class database, exam evidence and a browser profile.
const [commit, folder] = process.argv.slice(2);
if (commit === undefined || folder === undefined) {
  console.error('Usage: npx tsx scripts/release/make-center.ts COMMIT FOLDER');
  process.exitCode = 2;
} else {
  mkdirSync(folder, { recursive: true });
  await withCommit(commit, (checkout) => {
    for (const file of RECORDER) cpSync(file, join(checkout, file));
    runInCheckout(
      checkout,
      `import { execFileSync } from 'node:child_process';
      import { recordCenter } from './scripts/release/record-center.ts';
      execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build', '--logLevel', 'error']);
      await recordCenter(${JSON.stringify(resolve(folder))});`,
    );
  });
}
