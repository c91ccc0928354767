// Usage: tsx scripts/make-release.ts [empty folder]
// Writes the package, the static site, a SCORM package for each built-in plan, and their checksums. By
// default, it replaces the `release` folder. It publishes nothing.
import { execFileSync, execSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, join, resolve, sep } from 'node:path';
import { zipSync } from 'fflate';
import { productVersion } from '#version';
import { DIST_FOLDER } from '../src/cli/game-server.ts';
import { isClutter } from '../src/courseware/clutter.ts';
import { listYamlFiles } from '../src/courseware/folders.ts';
import { productRoot } from '../src/courseware/product-root.ts';

const PROGRAM = 'program/cli/cluster-room.js';
const PREFIX = `cluster-room-${productVersion.version}`;
const CHILD_OPTIONS = { cwd: productRoot, stdio: 'inherit' } as const;

const runNode = (...args: readonly string[]) => execFileSync(process.execPath, args, CHILD_OPTIONS);

/** The files keep the current time, because web servers derive their cache validators from it. */
function zipSite(): Uint8Array {
  const files = readdirSync(DIST_FOLDER, { recursive: true, encoding: 'utf8' })
    .filter((name) => !name.split(sep).some(isClutter) && statSync(join(DIST_FOLDER, name)).isFile())
    .sort()
    .map((name) => [name.replaceAll(sep, '/'), readFileSync(join(DIST_FOLDER, name))]);
  return zipSync(Object.fromEntries(files));
}

/** Lists the files of a folder in the format that `sha256sum --check` reads. */
const listChecksums = (folder: string): string =>
  readdirSync(folder)
    .sort()
    .map((name) => {
      const hash = createHash('sha256').update(readFileSync(join(folder, name)));
      return `${hash.digest('hex')}  ${name}\n`;
    })
    .join('');

const [requested] = process.argv.slice(2);
const folder = requested === undefined ? join(productRoot, 'release') : resolve(requested);
if (requested === undefined) rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
if (readdirSync(folder).length > 0) {
  console.error(`The folder ${folder} is not empty. Specify a new or empty folder.`);
  process.exit(2);
}

runNode('--import', 'tsx', 'scripts/build.ts', 'game', 'program');
// On Windows, only a shell can start npm. Passing the folder in the environment avoids quoting it.
execSync('npm pack --ignore-scripts --loglevel=warn', {
  ...CHILD_OPTIONS,
  env: { ...process.env, npm_config_pack_destination: folder },
});
writeFileSync(join(folder, `${PREFIX}-site.zip`), zipSite());
for (const file of listYamlFiles(join(productRoot, 'courses'))) {
  const plan = basename(file, '.yaml');
  const out = join(folder, `${PREFIX}-${plan}-scorm-2004.zip`);
  runNode(PROGRAM, 'scorm', plan, '--version', '2004', '--out', out);
}
// The checksums come last, so a folder without them is incomplete.
writeFileSync(join(folder, 'SHA256SUMS'), listChecksums(folder));
console.log(`The release is in ${folder}. Its version is:`);
runNode(PROGRAM, '--version');
