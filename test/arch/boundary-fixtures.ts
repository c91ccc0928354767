import { APP_AREAS, listImportableAreas, SUBJECTS } from '../../.dependency-cruiser.mjs';

/** A source file that deliberately violates one module boundary rule. */
export interface BoundaryViolation {
  /** The name of the rule that must report the file. */
  readonly rule: string;
  readonly path: string;
  readonly source: string;
}

const FORBIDDEN_IMPORTS: Readonly<Record<string, { folder: string; package: string }>> = {
  kernel: { folder: '#domain', package: 'zod' },
  version: { folder: '#kernel', package: 'zod' },
  domain: { folder: '#session', package: 'react' },
  files: { folder: '#levels', package: 'yaml' },
  levels: { folder: '#session', package: 'yaml' },
  session: { folder: '#content', package: 'idb' },
  report: { folder: '#levels', package: 'react' },
  scenarios: { folder: '#content', package: 'yaml' },
  prompt: { folder: '#session', package: 'zod' },
  exam: { folder: '#content', package: 'yaml' },
  lms: { folder: '#levels', package: 'zod' },
  classroom: { folder: '#content', package: 'idb' },
  schema: { folder: '#kernel', package: 'yaml' },
  api: { folder: '#server', package: 'fastify' },
  server: { folder: '#content', package: 'react' },
  authoring: { folder: '#content', package: 'zod' },
  released: { folder: '#content', package: 'zod' },
  content: { folder: '#levels', package: 'i18next' },
  i18n: { folder: '#ui', package: 'react' },
  ui: { folder: '#consoles', package: 'howler' },
  consoles: { folder: '#rack/model', package: 'phaser' },
  'cluster-view': { folder: '#i18n', package: 'react' },
  'rack/model': { folder: '#ui', package: 'phaser' },
  'rack/scene': { folder: '#consoles', package: 'react' },
  audio: { folder: '#ui', package: 'phaser' },
  app: { folder: '../cli/index.ts', package: 'phaser' },
  courseware: { folder: '#server', package: 'commander' },
  cli: { folder: '#ui', package: 'react' },
};

const TYPE_ONLY_DEPENDENCIES: readonly (readonly [string, string])[] = [
  ['report', 'domain'],
  ['report', 'i18n'],
  ['prompt', 'i18n/resources'],
  ['exam', 'session'],
  ['lms', 'session'],
  ['api', 'session'],
  ['api', 'levels'],
  ['released', 'levels'],
  ['released', 'exam'],
  ['content', 'domain'],
  ['content', 'domain/selectors'],
  ['content', 'session'],
  ['content', 'i18n'],
  ['courseware', 'i18n'],
  ['consoles', 'domain'],
  ['consoles', 'levels'],
  ['cluster-view', 'domain'],
  ['cluster-view', 'levels'],
  ['rack/model', 'session'],
  ['rack/model', 'domain'],
  ['rack/scene', 'session'],
  ['audio', 'session'],
  ['audio', 'domain'],
];

/** A project that satisfies every rule. Tests check it as is, and again with the violations added. */
export const VALID_PROJECT_FILES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    [
      ...Object.keys(FORBIDDEN_IMPORTS).map((folder) => `${folder}/index`),
      'domain/selectors',
      'i18n/resources',
    ].map((folder) => [
      `src/${folder}.ts`,
      `export const entry = '${folder}';\nexport interface Entry { readonly name: string }\n`,
    ]),
  ),
  'src/kernel/statechart-host.ts': "import { setup } from 'xstate';\nexport const host = setup;\n",
  'src/domain/rules/rule.ts': "import { entry } from '#kernel';\nexport const rule = entry;\n",
  'src/domain/engine/steps.ts':
    "import { rule } from '../cluster/quorum.ts';\nexport const steps = [rule];\nexport type Steps = 1;\n",
  'src/domain/cluster/quorum.ts':
    "import { tables } from '../core/tables.ts';\nexport const rule = tables;\n",
  'src/domain/core/tables.ts':
    "import type { Steps } from '../engine/types.ts';\nexport const tables = 1 satisfies Steps;\n",
  'src/domain/engine/types.ts': "import { entry } from '#kernel';\nexport type Steps = 1 | typeof entry;\n",
  'src/api/route.ts': "import { entry } from '#schema';\nexport const route = entry;\n",
  'src/prompt/typed.ts': "import type { Entry } from '#i18n/resources';\nexport type Prompt = Entry;\n",
  'src/content/typed.ts': "import type { Entry } from '#domain';\nexport type Content = Entry;\n",
  'src/consoles/typed.ts': [
    "import type { Entry } from '#domain';",
    "import { entry } from '#domain/selectors';",
    "import { entry as session } from '#session';",
    'export const used = [entry, session];',
    'export type Console = Entry;',
  ].join('\n'),
  'src/rack/scene/scene.ts': [
    "import Phaser from 'phaser';",
    "import { entry } from '#rack/model';",
    "import type { Entry } from '#session';",
    'export const scene = [Phaser, entry];',
    'export type Scene = Entry;',
  ].join('\n'),
  'src/cli/main.ts':
    "import { readFileSync } from 'node:fs';\nimport '#scenarios';\nimport '#prompt';\nimport '#server';\nimport '#courseware';\nexport const read = readFileSync;\n",
  'src/app/main.ts': Object.keys(FORBIDDEN_IMPORTS)
    .filter(
      (folder) => !['app', 'cli', 'courseware', 'scenarios', 'prompt', 'schema', 'server'].includes(folder),
    )
    .map((folder) => `import '#${folder}';`)
    .concat("import '#domain/selectors';", 'export const main = 1;')
    .join('\n'),
  ...Object.fromEntries(
    Object.entries(APP_AREAS).map(([area, [dependency]]) => [
      `src/app/${area}/area.ts`,
      sourceWithImport(dependency === undefined ? '#kernel' : `../${dependency}/area.ts`),
    ]),
  ),
  'src/app/index.ts': "export * from './main.ts';\n",
  'src/cli/index.ts': "export * from './main.ts';\n",
};

/** At least one violation for each rule. */
export const BOUNDARY_VIOLATIONS: readonly BoundaryViolation[] = [
  ...Object.entries(FORBIDDEN_IMPORTS).flatMap(([folder, forbidden]) => [
    {
      rule: `folders-of-${folder}`,
      path: `src/${folder}/plant-folder.ts`,
      source: sourceWithImport(forbidden.folder),
    },
    {
      rule: `packages-of-${folder}`,
      path: `src/${folder}/plant-package.ts`,
      source: sourceWithImport(forbidden.package),
    },
    {
      rule: `no-own-entry-point-in-${folder}`,
      path: `src/${folder}/plant-own-door.ts`,
      source: sourceWithImport('./index.ts'),
    },
  ]),
  ...Object.keys(FORBIDDEN_IMPORTS)
    .filter((folder) => folder !== 'cli' && folder !== 'courseware')
    .map((folder) => ({
      rule: `no-node-in-${folder}`,
      path: `src/${folder}/plant-node.ts`,
      source: sourceWithImport('node:fs'),
    })),
  ...TYPE_ONLY_DEPENDENCIES.map(([folder, target]) => ({
    rule: `types-only-of-${target}-in-${folder}`,
    path: `src/${folder}/plant-value-of-${target.replace('/', '-')}.ts`,
    source: sourceWithImport(`#${target}`),
  })),
  ...SUBJECTS.slice(0, -1).map((subject) => ({
    rule: `subjects-above-${subject}`,
    path: `src/domain/${subject}/plant-upwards.ts`,
    source: sourceWithImport('../engine/steps.ts'),
  })),
  ...Object.keys(APP_AREAS).flatMap((area) => {
    const others = Object.keys(APP_AREAS).filter((other) => !listImportableAreas(area).includes(other));
    return ['../main.ts', ...others.map((other) => `../${other}/area.ts`)].flatMap((target, index) =>
      Object.entries({
        value: sourceWithImport(target),
        type: `import type * as target from '${target}';\nexport type Planted = typeof target;\n`,
        dynamic: `export const planted = () => import('${target}');\n`,
      }).map(([kind, source]) => ({
        rule: `areas-of-${area}`,
        path: `src/app/${area}/plant-${kind}-${index}.ts`,
        source,
      })),
    );
  }),
  {
    rule: 'from-unlisted-app-folder',
    path: 'src/app/unlisted/plant.ts',
    source: sourceWithImport('#kernel'),
  },
  {
    rule: 'to-unlisted-app-folder',
    path: 'src/app/plant-unlisted.ts',
    source: sourceWithImport('./unlisted/plant.ts'),
  },
  {
    rule: 'xstate-in-kernel-host-only',
    path: 'src/kernel/plant-second-host.ts',
    source: sourceWithImport('xstate'),
  },
  // Even a type-only import is a violation, because it adds all of phaser.d.ts to the model's compilation.
  {
    rule: 'phaser-in-scene-only',
    path: 'src/rack/model/plant-phaser.ts',
    source: "import type Phaser from 'phaser';\nexport type Scene = Phaser.Scene;\n",
  },
  {
    rule: 'entry-points-only',
    path: 'src/session/plant-back-door.ts',
    source: sourceWithImport('../domain/rules/rule.ts'),
  },
  {
    rule: 'rack-entry-points-only',
    path: 'src/rack/model/plant-other-half.ts',
    source: sourceWithImport('../scene/scene.ts'),
  },
  {
    rule: 'no-product-to-tools',
    path: 'src/domain/plant-test-support.ts',
    source: sourceWithImport('../../test/support/helper.ts'),
  },
  { rule: 'no-orphans', path: 'src/domain/plant-orphan.ts', source: 'export const alone = 1;\n' },
  { rule: 'not-to-unresolvable', path: 'src/domain/plant-lost.ts', source: sourceWithImport('./gone.ts') },
];

/** Files that the violation fixtures import. These files do not violate any rules themselves. */
export const VIOLATION_SUPPORT_FILES: Readonly<Record<string, string>> = {
  'test/support/helper.ts': "import { lost } from './other.ts';\nexport const imported = lost;\n",
  'test/support/other.ts': 'export const lost = 1;\n',
};

function sourceWithImport(specifier: string): string {
  return `import * as imported from '${specifier}';\nexport const planted = imported;\n`;
}
