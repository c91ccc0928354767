import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { cruise, type ICruiseResult } from 'dependency-cruiser';
import { beforeAll, describe, expect, it } from 'vitest';
import configuration from '../../.dependency-cruiser.mjs';
import { BOUNDARY_PLANTS, PLANT_PROPS, SOUND_TREE } from './boundary-plants.ts';
import upwardImports from './upward-imports.json' with { type: 'json' };

/** Fixtures are written inside the project so that their imports resolve to the installed packages. */
const PLANTED_ROOT = resolve('test-results/planted-boundaries');
const LEAST_MODULES = 60;
const RULES = configuration.forbidden.map((rule) => rule.name);

async function cruiseTree(baseDir: string): Promise<ICruiseResult> {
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

/**
 * Writes a fixture project. Each test needs its own folder because dependency-cruiser caches what it reads.
 */
function plantTree(name: string, files: Readonly<Record<string, string>>): string {
  const root = join(PLANTED_ROOT, name);
  rmSync(root, { recursive: true, force: true });
  const { imports } = JSON.parse(readFileSync('package.json', 'utf8')) as { imports: Record<string, string> };
  const manifest = JSON.stringify({ name: 'planted', type: 'module', imports });
  for (const [path, source] of Object.entries({ ...files, 'package.json': manifest })) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), source);
  }
  return root;
}

/** The maximum number of imports from a lower `src/domain` layer to a higher one. Never raise this limit. */
const MOST_UPWARD_IMPORTS = 20;

describe('module boundary rules', () => {
  it('are satisfied by the source code', async () => {
    const result = await cruiseTree(process.cwd());
    const all = violations(result);
    const upwards = all.filter((line) => line.startsWith('subjects-above-'));
    expect(all.filter((line) => !upwards.includes(line))).toEqual([]);
    expect(
      upwards.map((line) => line.replace(/^.*: /, '').replaceAll('src/domain/', '')).toSorted(),
      'Remove new imports from higher domain layers, and delete obsolete entries from upward-imports.json',
    ).toEqual(upwardImports);
    expect(upwardImports.length).toBeLessThanOrEqual(MOST_UPWARD_IMPORTS);
    // Make sure that the test cannot pass just because no files were scanned.
    expect(result.summary.totalCruised).toBeGreaterThan(LEAST_MODULES);
    expect(result.summary.totalDependenciesCruised).toBeGreaterThan(2 * LEAST_MODULES);
  });

  it('accept permitted imports', async () => {
    expect(violations(await cruiseTree(plantTree('valid', SOUND_TREE)))).toEqual([]);
  });

  describe('detect a deliberate violation of', () => {
    let caught: readonly string[] = [];

    beforeAll(async () => {
      const plants = Object.fromEntries(BOUNDARY_PLANTS.map(({ path, source }) => [path, source]));
      const result = await cruiseTree(plantTree('broken', { ...SOUND_TREE, ...PLANT_PROPS, ...plants }));
      caught = result.summary.violations.map(({ rule, from }) => `${rule.name} in ${from}`);
    });

    it.each(RULES)('%s', (name) => {
      const plants = BOUNDARY_PLANTS.filter(({ rule }) => rule === name);
      expect(plants, `${name} has no violation fixture`).not.toEqual([]);
      const expected = plants.map(({ path }) => `${name} in ${path}`);
      expect(caught.filter((entry) => expected.includes(entry))).not.toEqual([]);
      // A cycle is reported for only one of its files.
      if (name !== 'no-circular') expect(expected.filter((entry) => !caught.includes(entry))).toEqual([]);
    });
  });
});
