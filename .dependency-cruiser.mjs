// Who may import whom: the table of the design, as data. The rules below it are generated from this table, and
// `test/arch/boundaries.test.ts` plants a violation of each and demands that it is caught.

/**
 * `imports`: folders whose doors may be imported for values and types. `types`: doors that may be imported for types
 * only. `npm`: packages at run time. `node`: whether Node's own modules may be imported.
 */
export const FOLDERS = {
  kernel: { imports: [], types: [], npm: ['xstate'] },
  domain: { imports: ['kernel'], types: [], npm: ['xstate', 'zod'] },
  files: { imports: ['kernel'], types: [], npm: [] },
  levels: { imports: ['domain', 'domain/selectors', 'kernel'], types: [], npm: ['zod'] },
  prompt: { imports: ['domain', 'kernel'], types: [], npm: [] },
  scenarios: {
    imports: ['prompt', 'session', 'levels', 'domain', 'domain/selectors', 'kernel'],
    types: [],
    npm: ['zod'],
  },
  session: { imports: ['levels', 'domain', 'domain/selectors', 'kernel'], types: [], npm: ['xstate'] },
  classroom: {
    imports: ['session', 'domain', 'domain/selectors', 'kernel'],
    types: ['levels'],
    npm: ['zod'],
  },
  exam: { imports: ['kernel'], types: ['session'], npm: ['zod'] },
  lms: { imports: ['exam', 'kernel'], types: ['session'], npm: ['fflate'] },
  server: {
    imports: ['classroom', 'exam', 'released', 'session', 'levels', 'domain', 'kernel'],
    types: [],
    npm: ['fastify', 'kysely', 'ws', 'libsql', 'pg', 'zod', 'jose'],
    node: true,
  },
  authoring: {
    imports: ['session', 'levels', 'files', 'domain', 'domain/selectors', 'kernel'],
    types: [],
    npm: ['yaml', 'fflate'],
  },
  released: { imports: ['session', 'domain', 'kernel'], types: ['levels', 'exam'], npm: [] },
  content: { imports: [], types: ['domain', 'i18n'], npm: [] },
  i18n: { imports: [], types: [], npm: ['i18next'] },
  ui: { imports: ['i18n'], types: [], npm: ['react', 'react-dom', 'react-aria-components'] },
  consoles: {
    imports: ['ui', 'i18n', 'content', 'prompt', 'session', 'domain/selectors'],
    types: ['domain', 'levels'],
    npm: ['react', '@xstate/react', 'react-i18next'],
  },
  'rack/model': { imports: ['domain/selectors'], types: ['session', 'domain'], npm: ['xstate'] },
  'rack/scene': { imports: ['rack/model', 'i18n'], types: ['session'], npm: ['phaser'] },
  audio: { imports: [], types: ['session', 'domain'], npm: ['howler'] },
  app: {
    imports: [
      'kernel',
      'domain',
      'domain/selectors',
      'files',
      'authoring',
      'levels',
      'session',
      'released',
      'scenarios',
      'classroom',
      'exam',
      'lms',
      'content',
      'i18n',
      'ui',
      'consoles',
      'rack/model',
      'rack/scene',
      'audio',
    ],
    types: [],
    npm: [
      'react',
      'react-dom',
      'react-aria-components',
      'react-i18next',
      '@xstate/react',
      'xstate',
      'i18next',
      'idb',
      'yaml',
      'zod',
      'lean-qr',
      'ts-fsrs',
      '@fontsource',
    ],
  },
  cli: {
    imports: [
      'server',
      'server/judge',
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
      'i18n/english',
    ],
    types: [],
    npm: ['yaml', 'commander', 'sirv', 'open', 'fflate'],
    node: true,
  },
};

/** Doors beside that of a folder: what views may ask of the engine, and texts for programs without a bundler, the process of the judge. */
const SIDE_DOORS = {
  'domain/selectors': 'src/domain/selectors.ts',
  'i18n/english': 'src/i18n/english.ts',
  'server/judge': 'src/server/judge/judge-worker.ts',
};

/**
 * The subjects of the engine, from the lowest up: each may import itself and those before it. What still imports upwards is
 * listed in `test/arch/upward-imports.json`.
 */
export const SUBJECTS = [
  'core',
  'hardware',
  'windows',
  'balancing',
  'cluster',
  'exchange',
  'records',
  'goexchange',
  'run',
  'engine',
];

/**
 * The folders of `src/app`, lowest layer first. A folder can import only itself and earlier folders.
 * Type-only and dynamic imports count. See `docs/app.md`.
 */
export const APP_LAYERS = [
  'styles',
  'routes',
  'store',
  'api',
  'updates',
  'progress',
  'services',
  'shell',
  'custom-levels',
  'game',
  'saves',
  'pager',
  'rack-room',
  'briefing',
  'coach',
  'handbook',
  'play',
  'debrief',
  'questions',
  'try-it',
  'exam',
  'hosted-exam',
  'practice',
  'class',
  'instructor',
  'editor',
  'daily-challenge',
  'screens',
  'lms',
];

/** The file through which others import a folder. */
const doorFile = (folder) => SIDE_DOORS[folder] ?? `src/${folder}/index.ts`;

/** The files that may be imported from outside of their folder. */
const DOORS = [...Object.keys(FOLDERS), ...Object.keys(SIDE_DOORS)].map(doorFile);

const escaped = (text) => text.replace(/[.*+?^${}()|[\]\\/]/g, '\\$&');
const inside = (folder) => `^src/${escaped(folder)}/`;
const door = (folder) => `^${escaped(doorFile(folder))}$`;
const packagePath = (name) => `(^|/)node_modules/${escaped(name)}/`;
const isNpm = ['npm', 'npm-dev', 'npm-optional', 'npm-peer', 'npm-bundled', 'npm-no-pkg', 'npm-unknown'];

const error = (name, comment, from, to) => ({ name, comment, severity: 'error', from, to });

const folderRules = Object.entries(FOLDERS).flatMap(([folder, { imports, types, npm, node }]) => [
  error(
    `folders-of-${folder}`,
    `${folder} may import ${[...imports, ...types].join(', ') || 'no other folder'}.`,
    { path: inside(folder) },
    { path: '^src/', pathNot: [inside(folder), ...[...imports, ...types].map(door)] },
  ),
  ...types.map((target) =>
    error(
      `types-only-of-${target}-in-${folder}`,
      `${folder} may import types of ${target} and nothing that runs.`,
      { path: inside(folder) },
      { path: door(target), dependencyTypesNot: ['type-only'] },
    ),
  ),
  error(
    `packages-of-${folder}`,
    `${folder} may import ${npm.join(', ') || 'no package'}.`,
    { path: inside(folder) },
    { dependencyTypes: isNpm, dependencyTypesNot: ['type-only'], pathNot: npm.map(packagePath) },
  ),
  ...(node === true
    ? []
    : [
        error(
          `no-node-in-${folder}`,
          'Only the command line knows of Node.',
          { path: inside(folder) },
          { dependencyTypes: ['core'] },
        ),
      ]),
]);

const subjectRules = SUBJECTS.slice(0, -1).map((subject, index) =>
  error(
    `subjects-above-${subject}`,
    subject === 'core'
      ? 'The world is made of the tables of all subjects: core knows their types, and nothing of theirs that runs.'
      : `Below ${subject} are ${SUBJECTS.slice(0, index).join(', ')}; it knows of nothing else in the engine.`,
    { path: inside(`domain/${subject}`) },
    {
      path: SUBJECTS.slice(index + 1).map((higher) => inside(`domain/${higher}`)),
      ...(subject === 'core' ? { dependencyTypesNot: ['type-only'] } : {}),
    },
  ),
);

const appFolders = APP_LAYERS.map((layer) => inside(`app/${layer}`));
const unlistedAppFolder = { path: '^src/app/[^/]+/', pathNot: appFolders };

const appRules = [
  ...APP_LAYERS.map((layer, index) =>
    error(
      `app-layers-above-${layer}`,
      `app/${layer} cannot import a higher layer or an entry point. Move the shared code to a lower layer.`,
      { path: appFolders[index] },
      { path: inside('app'), pathNot: appFolders.slice(0, index + 1) },
    ),
  ),
  error('from-unlisted-app-folder', 'Add the folder to APP_LAYERS.', unlistedAppFolder, {}),
  error('to-unlisted-app-folder', 'Add the folder to APP_LAYERS.', {}, unlistedAppFolder),
];

const generalRules = [
  error(
    'xstate-in-kernel-host-only',
    'One adapter knows how machines are run.',
    { path: inside('kernel'), pathNot: '^src/kernel/statechart-[a-z]+\\.ts$' },
    { path: packagePath('xstate') },
  ),
  error(
    'phaser-in-scene-only',
    'Phaser is heavy, needs a browser, and is loaded lazily with the scene.',
    { path: '^src/', pathNot: inside('rack/scene') },
    { path: packagePath('phaser') },
  ),
  error(
    'through-the-door',
    'Outside of a folder import only its index.ts.',
    { path: '^src/([^/]+)/' },
    { path: '^src/', pathNot: ['^src/$1/', ...DOORS.map((path) => `^${escaped(path)}$`)] },
  ),
  error(
    'through-the-door-of-the-other-half',
    'The two halves of the rack are folders of their own.',
    { path: '^src/rack/([^/]+)/' },
    { path: '^src/rack/', pathNot: ['^src/rack/$1/', ...DOORS.map((path) => `^${escaped(path)}$`)] },
  ),
  ...Object.keys(FOLDERS).map((folder) =>
    error(
      `own-door-of-${folder}`,
      'Inside a folder its own index.ts is a cycle waiting to happen.',
      { path: inside(folder), pathNot: door(folder) },
      { path: [door(folder), ...(folder === 'domain' ? [door('domain/selectors')] : [])] },
    ),
  ),
  error(
    'no-product-to-tools',
    'The product knows nothing of its tests and scripts.',
    { path: '^src/' },
    { path: '^(test|scripts)/' },
  ),
  error(
    'no-circular',
    'Files that import each other, be it for a type, can only be read and moved together.',
    {},
    { circular: true },
  ),
  error(
    'no-orphans',
    'A module that nothing imports and that imports nothing is not part of the product; the build itself imports lazy-import.',
    { path: '^src/', orphan: true, pathNot: ['\\.d\\.ts$', '^src/app/lazy-import\\.ts$'] },
    {},
  ),
  error(
    'not-to-unresolvable',
    'What cannot be resolved cannot be checked.',
    { path: '^src/' },
    { couldNotResolve: true, pathNot: '^virtual:(?:items|levels|level-files|rooms|texts)$' },
  ),
];

export default {
  forbidden: [...folderRules, ...subjectRules, ...appRules, ...generalRules],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '\\.(css|svg|png|json)(\\?|$)' },
    // Types are dependencies too, and have to be told from values.
    tsPreCompilationDeps: true,
    enhancedResolveOptions: {
      conditionNames: ['import', 'module', 'browser', 'default', 'types'],
      mainFields: ['module', 'main', 'types'],
      extensions: ['.ts', '.tsx', '.d.ts', '.mjs', '.js', '.json'],
    },
  },
};
