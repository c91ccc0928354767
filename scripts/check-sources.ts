// Checks the module boundaries, and the source rules that neither the compiler nor the linter can express.

import { invariant } from '#kernel';
import manifest from '../package.json' with { type: 'json' };
import { analyzeDependencies, listBoundaryViolations } from './checks/boundaries.ts';
import { ENGINE_FOLDERS, findNondeterministicCode } from './checks/determinism.ts';
import { findWildcardExports } from './checks/entry-points.ts';
import { findPhaserGlobal } from './checks/phaser-global.ts';
import { findRawControls } from './checks/raw-controls.ts';
import { findRulesVersionTests } from './checks/rules-version.ts';
import { findSizeViolations } from './checks/size-limits.ts';
import { formatFinding, readSources } from './checks/source-files.ts';

const sources = readSources('.', ['src', 'scripts', 'test'], /^test\/arch\/planted\//);

function listSourcesIn(folder: string) {
  const files = sources.filter(({ path }) => path.startsWith(`${folder}/`));
  invariant(files.length > 0, `${folder} has no files to check`);
  return files;
}

const product = listSourcesIn('src');
const dependencies = await analyzeDependencies(process.cwd());
const { totalCruised, totalDependenciesCruised = 0 } = dependencies.summary;
invariant(
  totalCruised >= product.length && totalDependenciesCruised > 2 * product.length,
  'dependency-cruiser did not read all files and their imports',
);

const warnings = findSizeViolations(sources).map(formatFinding);
const errors = [
  ...findNondeterministicCode(ENGINE_FOLDERS.flatMap(listSourcesIn)),
  ...findPhaserGlobal(product),
  ...findRawControls(product),
  ...findWildcardExports(product, manifest.imports),
  ...findRulesVersionTests(product),
]
  .map(formatFinding)
  .concat(listBoundaryViolations(dependencies));

for (const warning of warnings) console.warn(`warning: ${warning}`);
for (const error of errors) console.error(`error: ${error}`);
console.log(
  `Checked the rules in ${sources.length} files. Errors: ${errors.length}. Warnings: ${warnings.length}.`,
);
if (errors.length > 0) process.exitCode = 1;
