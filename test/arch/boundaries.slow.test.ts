import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { cruise, type ICruiseResult } from 'dependency-cruiser';
import { beforeAll, describe, expect, it } from 'vitest';
import configuration from '../../.dependency-cruiser.mjs';
import { BOUNDARY_VIOLATIONS, VALID_PROJECT_FILES, VIOLATION_SUPPORT_FILES } from './boundary-fixtures.ts';

/** Fixtures are written inside the project so that their imports resolve to the installed packages. */
const FIXTURE_ROOT = resolve('test-results/planted-boundaries');
const MIN_MODULES = 60;
const RULES = configuration.forbidden.map((rule) => rule.name);

async function analyzeDependencies(baseDir: string): Promise<ICruiseResult> {
  const { enhancedResolveOptions, ...options } = configuration.options;
  const result = await cruise(
    ['src'],
    { ...options, validate: true, ruleSet: { forbidden: configuration.forbidden }, baseDir } as Parameters<
      typeof cruise
    >[1],
    enhancedResolveOptions,
  );
  if (typeof result.output === 'string') throw new Error('Expected structured cruise results, not text');
  return result.output;
}

function violations(result: ICruiseResult): readonly string[] {
  return result.summary.violations.map(({ rule, from, to }) => `${rule.name}: ${from} -> ${to}`);
}

/** Lists the folders within an area of `src/app` that depend on themselves through other folders. */
function findFolderCycles({ modules }: ICruiseResult): readonly string[] {
  const folderOf = (file: string) => /^src\/app\/[^/]+\/[^/]+(?=\/)/.exec(file)?.[0];
  const imports = new Map<string, Set<string>>();
  for (const { source, dependencies } of modules) {
    const from = folderOf(source);
    for (const to of dependencies.map(({ resolved }) => folderOf(resolved))) {
      if (from !== undefined && to !== undefined && from !== to)
        imports.set(from, (imports.get(from) ?? new Set<string>()).add(to));
    }
  }
  return [...imports.keys()].filter((folder) => {
    const reached = new Set(imports.get(folder));
    for (const next of reached) for (const target of imports.get(next) ?? []) reached.add(target);
    return reached.has(folder);
  });
}

/**
 * Writes a fixture project. Each test needs its own folder because dependency-cruiser caches what it reads.
 */
function writeFixtureProject(name: string, files: Readonly<Record<string, string>>): string {
  const root = join(FIXTURE_ROOT, name);
  rmSync(root, { recursive: true, force: true });
  const { imports } = JSON.parse(readFileSync('package.json', 'utf8')) as { imports: Record<string, string> };
  const manifest = JSON.stringify({ name: 'planted', type: 'module', imports });
  for (const [path, source] of Object.entries({ ...files, 'package.json': manifest })) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), source);
  }
  return root;
}

describe('module boundary rules', () => {
  it('are satisfied by the source code', async () => {
    const result = await analyzeDependencies(process.cwd());
    expect(violations(result)).toEqual([]);
    expect(findFolderCycles(result)).toEqual([]);
    // Make sure that the test cannot pass just because no files were scanned.
    expect(result.summary.totalCruised).toBeGreaterThan(MIN_MODULES);
    expect(result.summary.totalDependenciesCruised).toBeGreaterThan(2 * MIN_MODULES);
  });

  it('accept permitted imports', async () => {
    expect(violations(await analyzeDependencies(writeFixtureProject('valid', VALID_PROJECT_FILES)))).toEqual(
      [],
    );
  });

  it('detect a cycle between the folders of an area, even if no file is part of a cycle', async () => {
    const project = writeFixtureProject('folder-cycle', {
      'src/app/play/room/first.ts': "import '../coach/second.ts';",
      'src/app/play/room/second.ts': '',
      'src/app/play/coach/first.ts': "import '../room/second.ts';",
      'src/app/play/coach/second.ts': '',
    });
    expect(findFolderCycles(await analyzeDependencies(project)).toSorted()).toEqual([
      'src/app/play/coach',
      'src/app/play/room',
    ]);
  });

  describe('detect a deliberate violation of', () => {
    let caught: readonly string[] = [];

    beforeAll(async () => {
      const fixtures = Object.fromEntries(BOUNDARY_VIOLATIONS.map(({ path, source }) => [path, source]));
      const result = await analyzeDependencies(
        writeFixtureProject('broken', { ...VALID_PROJECT_FILES, ...VIOLATION_SUPPORT_FILES, ...fixtures }),
      );
      caught = result.summary.violations.map(({ rule, from }) => `${rule.name} in ${from}`);
    });

    it.each(RULES)('%s', (name) => {
      const fixtures = BOUNDARY_VIOLATIONS.filter(({ rule }) => rule === name);
      expect(fixtures, `${name} has no violation fixture`).not.toEqual([]);
      const expected = fixtures.map(({ path }) => `${name} in ${path}`);
      expect(caught.filter((entry) => expected.includes(entry))).not.toEqual([]);
      // A cycle is reported for only one of its files.
      if (name !== 'no-circular') expect(expected.filter((entry) => !caught.includes(entry))).toEqual([]);
    });
  });
});
