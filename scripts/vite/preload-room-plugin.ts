import { normalizePath, type Plugin, type Rolldown } from 'vite';

const PLAY_ROUTE = '#/play/';

/** Lists the chunks that contain the modules, and the chunks that those import. */
function listChunks(bundle: Rolldown.OutputBundle, modules: readonly string[]): readonly string[] {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
  const files = new Set(
    modules.map((module) => {
      const chunk = chunks.find(({ moduleIds }) =>
        moduleIds.map(normalizePath).includes(normalizePath(module)),
      );
      if (chunk === undefined) throw new Error(`preload-room: the build does not include ${module}`);
      return chunk.fileName;
    }),
  );
  // A set's iterator also visits the entries that are added during the loop.
  for (const file of files)
    for (const name of chunks.find(({ fileName }) => fileName === file)?.imports ?? []) files.add(name);
  return [...files];
}

const createScript = (files: readonly string[]): string =>
  `if (location.hash.startsWith('${PLAY_ROUTE}'))
  for (const href of ${JSON.stringify(files.map((file) => `./${file}`))})
    document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', crossOrigin: '', href }));
`;

/**
 * Adds a small script that starts downloading the given modules when the page opens on a level. The application
 * could request them only after its own code has loaded. The Content Security Policy rules out an inline script.
 */
export function preloadRoomPlugin(modules: readonly string[]): Plugin {
  return {
    name: 'preload-room',
    apply: 'build',
    generateBundle: {
      order: 'post',
      handler(_options, bundle) {
        const page = bundle['index.html'];
        if (page?.type !== 'asset') throw new Error('preload-room: the build has no index.html');
        const html = String(page.source);
        const source = createScript(listChunks(bundle, modules).filter((file) => !html.includes(file)));
        const script = this.getFileName(this.emitFile({ type: 'asset', name: 'preload-room.js', source }));
        page.source = html.replace('<script', `<script async src="./${script}"></script>\n    $&`);
      },
    },
  };
}
