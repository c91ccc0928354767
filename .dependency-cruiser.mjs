// The allowed dependencies between folders. The rules below are generated from this table.
// `test/arch/boundaries.slow.test.ts` checks that a deliberate violation of each rule is detected.

/**
 * `imports`: folders whose entry points can be imported for values and types.
 * `types`: folders whose entry points can be imported for types only.
 * `npm`: packages that can be imported at run time.
 * `node`: whether Node's built-in modules can be imported.
 */
export const FOLDERS = {
  version: { imports: [], types: [], npm: [] },
  kernel: { imports: [], types: [], npm: ['xstate'] },
  domain: { imports: ['kernel'], types: [], npm: ['xstate', 'zod'] },
  files: { imports: ['kernel'], types: [], npm: ['chardet'] },
  levels: { imports: ['domain', 'domain/selectors', 'kernel', 'i18n/languages'], types: [], npm: ['zod'] },
  prompt: {
    imports: ['domain', 'domain/selectors', 'kernel'],
    types: ['i18n/resources'],
    npm: ['devalue'],
  },
  scenarios: {
    imports: ['prompt', 'session', 'levels', 'domain', 'domain/selectors', 'kernel'],
    types: [],
    npm: ['zod'],
  },
  session: { imports: ['levels', 'domain', 'domain/selectors', 'kernel'], types: [], npm: ['xstate'] },
  schema: { imports: [], types: [], npm: ['zod'] },
  classroom: {
    imports: ['schema', 'session', 'levels', 'domain', 'domain/selectors', 'kernel', 'i18n/languages'],
    types: [],
    npm: ['xstate', 'zod'],
  },
  exam: { imports: ['schema', 'kernel'], types: ['session'], npm: ['zod'] },
  lms: { imports: ['exam', 'domain', 'kernel'], types: ['session'], npm: ['fflate'] },
  api: { imports: ['schema', 'classroom', 'exam'], types: ['session', 'levels'], npm: ['zod'] },
  server: {
    imports: [
      'version',
      'api',
      'classroom',
      'exam',
      'released',
      'session',
      'levels',
      'domain',
      'domain/selectors',
      'kernel',
    ],
    types: [],
    npm: ['fastify', 'kysely', 'ws', 'pg', 'zod', 'jose'],
    node: true,
  },
  authoring: {
    imports: ['prompt', 'session', 'levels', 'files', 'domain', 'domain/selectors', 'kernel'],
    types: [],
    npm: ['yaml', 'fflate'],
  },
  released: { imports: ['session', 'domain', 'kernel'], types: ['levels', 'exam'], npm: [] },
  content: { imports: [], types: ['domain', 'domain/selectors', 'session', 'i18n'], npm: [] },
  report: {
    imports: ['content', 'session', 'domain/selectors', 'i18n/duration'],
    types: ['domain', 'i18n'],
    npm: [],
  },
  i18n: { imports: ['kernel/time'], types: [], npm: ['i18next'] },
  ui: { imports: ['i18n'], types: [], npm: ['react', 'react-dom', 'react-aria-components', 'dequal'] },
  consoles: {
    imports: ['ui', 'i18n', 'content', 'prompt', 'session', 'domain/selectors', 'kernel/time'],
    types: ['domain', 'levels'],
    npm: ['react', '@xstate/react', 'react-i18next', 'copy-to-clipboard'],
  },
  'cluster-view': { imports: ['domain/selectors', 'kernel/time'], types: ['domain', 'levels'], npm: [] },
  'rack/model': { imports: ['domain/selectors'], types: ['session', 'domain'], npm: ['xstate'] },
  'rack/scene': { imports: ['rack/model', 'i18n'], types: ['session'], npm: ['phaser'] },
  audio: { imports: [], types: ['session', 'domain'], npm: ['howler'] },
  app: {
    imports: [
      'version',
      'api',
      'kernel',
      'domain',
      'domain/selectors',
      'files',
      'authoring',
      'levels',
      'session',
      'session/activities',
      'released',
      'scenarios',
      'classroom',
      'exam',
      'lms',
      'content',
      'report',
      'i18n',
      'ui',
      'consoles',
      'cluster-view',
      'rack/model',
      'rack/scene',
      'audio',
    ],
    types: [],
    npm: [
      'react',
      'react-dom',
      'react-aria',
      'react-aria-components',
      'react-i18next',
      '@xstate/react',
      'xstate',
      'i18next',
      'dequal',
      'idb',
      'papaparse',
      'read-excel-file',
      'swr',
      'write-excel-file',
      'fflate',
      'yaml',
      'zod',
      'lean-qr',
      'copy-to-clipboard',
      'ts-fsrs',
      '@fontsource',
    ],
  },
  courseware: {
    imports: [
      'exam',
      'scenarios',
      'prompt',
      'authoring',
      'files',
      'session',
      'levels',
      'domain',
      'domain/selectors',
      'kernel',
      'content',
      'i18n/languages',
    ],
    types: ['i18n'],
    npm: ['zod', 'i18next'],
    node: true,
  },
  cli: {
    imports: [
      'version',
      'api',
      'courseware',
      'courseware/errors',
      'courseware/translate',
      'server',
      'server/verifier',
      'classroom',
      'exam',
      'lms',
      'scenarios',
      'prompt',
      'released',
      'authoring',
      'files',
      'session',
      'levels',
      'domain',
      'domain/selectors',
      'kernel',
      'content',
      'report',
      'i18n/languages',
    ],
    types: [],
    npm: ['yaml', 'commander', 'sirv', 'sonic-boom', 'open', 'fflate'],
    node: true,
  },
};

/**
 * Entry points other than `index.ts`: time units and engine selectors for views, error formatting and
 * translation without the engine, durations and the list of languages without their messages, message types for the prompt,
 * the table of activities without the engine, and the verifier process.
 */
const EXTRA_ENTRY_POINTS = {
  'kernel/time': 'src/kernel/time.ts',
  'domain/selectors': 'src/domain/selectors.ts',
  'courseware/errors': 'src/courseware/errors.ts',
  'courseware/translate': 'src/courseware/translate.ts',
  'i18n/duration': 'src/i18n/duration.ts',
  'i18n/languages': 'src/i18n/languages.ts',
  'i18n/resources': 'src/i18n/resources.ts',
  'session/activities': 'src/session/activities.ts',
  'server/verifier': 'src/server/verifier/verifier-worker.ts',
};

/**
 * The folders of `src/domain`, lowest layer first. A folder can import only itself and earlier folders.
 */
export const SUBJECTS = [
  'core',
  'hardware',
  'windows',
  'repair',
  'balancing',
  'cluster',
  'failover',
  'shelf',
  'design',
  'exchange',
  'disks',
  'records',
  'goexchange',
  'run',
  'production',
  'engine',
];

/**
 * The product areas of `src/app`, and the areas that each one builds on. An area can import those areas and
 * everything that they build on. Type-only and dynamic imports count.
 */
export const APP_AREAS = {
  platform: [],
  shell: ['platform'],
  handbook: ['shell'],
  game: ['shell'],
  play: ['game', 'handbook'],
  home: ['game'],
  challenge: ['play'],
  sandbox: ['play'],
  year: ['challenge'],
  study: ['play'],
  classroom: ['study', 'year', 'sandbox'],
  editor: ['classroom'],
  lms: ['study', 'home'],
};

/** Lists the areas that an area can import, including itself. */
export const listImportableAreas = (area) => [
  ...new Set([area, ...APP_AREAS[area].flatMap(listImportableAreas)]),
];

const entryPointFile = (folder) => EXTRA_ENTRY_POINTS[folder] ?? `src/${folder}/index.ts`;

/** The only files that can be imported from outside their folder. */
const ENTRY_POINTS = [...Object.keys(FOLDERS), ...Object.keys(EXTRA_ENTRY_POINTS)].map(entryPointFile);

const escapeRegExp = (text) => text.replace(/[.*+?^${}()|[\]\\/]/g, '\\$&');
const inside = (folder) => `^src/${escapeRegExp(folder)}/`;
const entryPoint = (folder) => `^${escapeRegExp(entryPointFile(folder))}$`;
const packagePath = (name) => `(^|/)node_modules/${escapeRegExp(name)}/`;
const NPM_DEPENDENCY_TYPES = [
  'npm',
  'npm-dev',
  'npm-optional',
  'npm-peer',
  'npm-bundled',
  'npm-no-pkg',
  'npm-unknown',
];

const error = (name, comment, from, to) => ({ name, comment, severity: 'error', from, to });

const folderRules = Object.entries(FOLDERS).flatMap(([folder, { imports, types, npm, node }]) => [
  error(
    `folders-of-${folder}`,
    `Folders that ${folder} can import: ${[...imports, ...types].join(', ') || 'none'}.`,
    { path: inside(folder) },
    { path: '^src/', pathNot: [inside(folder), ...[...imports, ...types].map(entryPoint)] },
  ),
  ...types.map((target) =>
    error(
      `types-only-of-${target}-in-${folder}`,
      `${folder} can import only types from ${target}.`,
      { path: inside(folder) },
      { path: entryPoint(target), dependencyTypesNot: ['type-only'] },
    ),
  ),
  error(
    `packages-of-${folder}`,
    `Packages that ${folder} can import: ${npm.join(', ') || 'none'}.`,
    { path: inside(folder) },
    {
      dependencyTypes: NPM_DEPENDENCY_TYPES,
      dependencyTypesNot: ['type-only'],
      pathNot: npm.map(packagePath),
    },
  ),
  ...(node === true
    ? []
    : [
        error(
          `no-node-in-${folder}`,
          'Only cli, courseware and server can import built-in Node modules.',
          { path: inside(folder), pathNot: '^src/released/archive-files\\.node\\.ts$' },
          { dependencyTypes: ['core'] },
        ),
      ]),
]);

const domainRules = SUBJECTS.slice(0, -1).map((subject, index) =>
  error(
    `subjects-above-${subject}`,
    subject === 'core'
      ? 'domain/core can import only types from other domain folders, which it needs to define World.'
      : `domain/${subject} can import only lower layers: ${SUBJECTS.slice(0, index).join(', ')}.`,
    { path: inside(`domain/${subject}`) },
    {
      path: SUBJECTS.slice(index + 1).map((higher) => inside(`domain/${higher}`)),
      ...(subject === 'core' ? { dependencyTypesNot: ['type-only'] } : {}),
    },
  ),
);

const insideArea = (area) => inside(`app/${area}`);
const unlistedAppFolder = { path: '^src/app/[^/]+/', pathNot: Object.keys(APP_AREAS).map(insideArea) };

const appRules = [
  ...Object.keys(APP_AREAS).map((area) =>
    error(
      `areas-of-${area}`,
      `app/${area} can import only ${listImportableAreas(area).join(', ')}. Move shared code to one of them.`,
      { path: insideArea(area) },
      { path: inside('app'), pathNot: listImportableAreas(area).map(insideArea) },
    ),
  ),
  error('from-unlisted-app-folder', 'Move the folder into one of APP_AREAS.', unlistedAppFolder, {}),
  error('to-unlisted-app-folder', 'Move the folder into one of APP_AREAS.', {}, unlistedAppFolder),
];

const generalRules = [
  error(
    'xstate-in-kernel-host-only',
    'In the kernel, only the statechart adapter can import XState.',
    { path: inside('kernel'), pathNot: '^src/kernel/statechart-[a-z]+\\.ts$' },
    { path: packagePath('xstate') },
  ),
  error(
    'phaser-in-scene-only',
    'Only rack/scene can import Phaser, which is large, requires a browser and is loaded lazily.',
    { path: '^src/', pathNot: inside('rack/scene') },
    { path: packagePath('phaser') },
  ),
  error(
    'entry-points-only',
    'Import other folders only through their index.ts.',
    { path: '^src/([^/]+)/' },
    { path: '^src/', pathNot: ['^src/$1/', ...ENTRY_POINTS.map((path) => `^${escapeRegExp(path)}$`)] },
  ),
  error(
    'rack-entry-points-only',
    'Imports between rack/model and rack/scene must go through index.ts.',
    { path: '^src/rack/([^/]+)/' },
    {
      path: '^src/rack/',
      pathNot: ['^src/rack/$1/', ...ENTRY_POINTS.map((path) => `^${escapeRegExp(path)}$`)],
    },
  ),
  ...Object.keys(FOLDERS).map((folder) =>
    error(
      `no-own-entry-point-in-${folder}`,
      'A folder cannot import its own index.ts, because that risks a circular dependency.',
      { path: inside(folder), pathNot: entryPoint(folder) },
      { path: [entryPoint(folder), ...(folder === 'domain' ? [entryPoint('domain/selectors')] : [])] },
    ),
  ),
  error(
    'no-product-to-tools',
    'Product code cannot import tests or scripts.',
    { path: '^src/' },
    { path: '^(test|scripts)/' },
  ),
  error(
    'no-orphans',
    'This module is unused. Import it or delete it.',
    { path: '^src/', orphan: true, pathNot: '\\.d\\.ts$' },
    {},
  ),
  error(
    'not-to-unresolvable',
    'This import cannot be resolved, so it cannot be checked.',
    { path: '^src/' },
    {
      couldNotResolve: true,
      pathNot:
        '^virtual:(?:course-summaries|facts|items|retired-items|learning-path|learning-path/practice-pages|levels|level-files|parallel-forms|performance-tasks|question-bank|question-index|rooms)$',
    },
  ),
];

export default {
  forbidden: [...folderRules, ...domainRules, ...appRules, ...generalRules],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '\\.(css|svg|png|json)(\\?|$)|^src/released/archive/' },
    // `scripts/checks/boundaries.ts` searches for cycles.
    skipAnalysisNotInRules: true,
    // Include type-only imports, and distinguish them from value imports.
    tsPreCompilationDeps: true,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'module', 'browser', 'default', 'types'],
      mainFields: ['module', 'main', 'types'],
      extensions: ['.ts', '.tsx', '.d.ts', '.mjs', '.js', '.json'],
    },
  },
};
