import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import configuration from '../../.dependency-cruiser.mjs';
import { analyzeDependencies, listBoundaryViolations } from '../../scripts/checks/boundaries.ts';
import { BOUNDARY_VIOLATIONS, VALID_PROJECT_FILES, VIOLATION_SUPPORT_FILES } from './boundary-fixtures.ts';

/** Fixtures are written inside the project so that their imports resolve to the installed packages. */
const FIXTURE_ROOT = resolve('test-results/planted-boundaries');
const RULES = configuration.forbidden.map((rule) => rule.name);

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
  it('accept permitted imports', async () => {
    expect(
      listBoundaryViolations(await analyzeDependencies(writeFixtureProject('valid', VALID_PROJECT_FILES))),
    ).toEqual([]);
  });

  it('detect a cycle of files, even if one import is type-only', async () => {
    const project = writeFixtureProject('file-cycle', {
      'src/ui/window.ts': "import './box.ts';\nexport interface Props { readonly title: string }",
      'src/ui/box.ts': "import type { Props } from './window.ts';\nexport type Box = Props;",
    });
    expect(listBoundaryViolations(await analyzeDependencies(project))).toEqual([
      'no-circular: src/ui/box.ts -> src/ui/window.ts -> src/ui/box.ts',
    ]);
  });

  it('detect a cycle between the folders of an area, even if no file is part of a cycle', async () => {
    const project = writeFixtureProject('folder-cycle', {
      'src/app/play/room/first.ts': "import '../coach/second.ts';",
      'src/app/play/room/second.ts': '',
      'src/app/play/coach/first.ts': "import '../room/second.ts';",
      'src/app/play/coach/second.ts': '',
    });
    expect(listBoundaryViolations(await analyzeDependencies(project))).toEqual([
      'no-circular: src/app/play/coach -> src/app/play/room -> src/app/play/coach',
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
      expect(expected.filter((entry) => !caught.includes(entry))).toEqual([]);
    });
  });
});
