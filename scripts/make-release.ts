// Usage: tsx scripts/make-release.ts [empty folder] [--windows-node PATH]
// Writes the package, the static site, a SCORM package for each built-in plan, and their checksums. Given a
// Windows build of Node.js, it also writes the Windows folder. By default, it replaces the `release` folder.
// It downloads and publishes nothing.
import { execFileSync, execSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, join, resolve, sep } from 'node:path';
import { Command } from 'commander';
import { zipSync } from 'fflate';
import { productVersion } from '#version';
import { DIST_FOLDER } from '../src/cli/game-server.ts';
import { isClutter } from '../src/courseware/clutter.ts';
import { listYamlFiles } from '../src/courseware/folders.ts';
import { productRoot } from '../src/courseware/product-root.ts';
import { readWindowsNode } from './release/windows-node.ts';
import { zipWindowsFolder } from './release/windows-zip.ts';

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

function fail(message: string): never {
  console.error(message);
  process.exit(2);
}

const command = new Command('npm run release --')
  .argument('[folder]', 'a new or empty folder (default: replace the release folder)')
  .option('--windows-node <path>', 'node.exe or its folder, to include in a ZIP file for Windows')
  .parse();
const [requested] = command.args;
const { windowsNode } = command.opts<{ windowsNode?: string }>();
const node = windowsNode === undefined ? null : readWindowsNode(windowsNode);
if (node?.ok === false) fail(node.error);
const folder = requested === undefined ? join(productRoot, 'release') : resolve(requested);
if (requested === undefined) rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
if (readdirSync(folder).length > 0) fail(`The folder ${folder} is not empty. Specify a new or empty folder.`);

runNode('--import', 'tsx', 'scripts/build.ts', 'game', 'program');
// On Windows, only a shell can start npm. Passing the folder in the environment avoids quoting it.
const packed = execSync('npm pack --json --ignore-scripts --loglevel=warn', {
  cwd: productRoot,
  encoding: 'utf8',
  maxBuffer: 1 << 26,
  env: { ...process.env, npm_config_pack_destination: folder },
});
if (node !== null) {
  const [listing] = Object.values<{ readonly files: readonly { readonly path: string }[] }>(
    JSON.parse(packed),
  );
  const files = listing?.files.map(({ path }) => path) ?? [];
  writeFileSync(
    join(folder, `${PREFIX}-windows.zip`),
    zipWindowsFolder(productVersion.version, files, node.value),
  );
}
writeFileSync(join(folder, `${PREFIX}-site.zip`), zipSite());
for (const file of listYamlFiles(join(productRoot, 'courses'))) {
  const plan = basename(file, '.yaml');
  const out = join(folder, `${PREFIX}-${plan}-scorm-2004.zip`);
  runNode(PROGRAM, 'scorm', plan, '--out', out);
}
// The checksums come last, so a folder without them is incomplete.
writeFileSync(join(folder, 'SHA256SUMS'), listChecksums(folder));
console.log(`The release is in ${folder}. Its version is:`);
runNode(PROGRAM, '--version');
