import { createHash } from 'node:crypto';
import type { Plugin, Rolldown } from 'vite';
import type { TranslationChunkName } from '../../src/i18n/text-parts.ts';
import {
  type CanvasWithWebGlContext,
  createWebGlCanvas,
  getClampedPixelRatio,
} from '../../src/rack/scene/room-canvas.ts';
import { parseTranslationModuleId } from './translations-plugin.ts';

/** Self-contained modules that the page can run before the application has loaded. */
const EARLY_ENTRIES = ['/src/rack/scene/draw-art.ts', '/src/rack/scene/start-phaser.ts'];
/** The rack room chunks. Phaser is last so that the page can process the others while it downloads. */
const CHUNKS = ['room', 'scene', 'phaser'] as const;
/** The translation bundles that the rack room needs, in the order it requests them. */
const TEXTS: readonly TranslationChunkName[] = ['shell', 'room'];
/** Fonts used on the rack room canvas. */
const FONTS = /ibm-plex-(?:mono-latin-[46]|sans-latin-6)00-normal[^/]*\.woff2$/;
const LEVEL_MODULE = /^\0virtual:levels\/(.+)$/;

/** The rack room's files, grouped by purpose. URLs are relative to the page. */
interface RoomFiles {
  readonly code: readonly string[];
  readonly styles: readonly string[];
  readonly fonts: readonly string[];
  /** Exports `prepareDrawings`. */
  readonly drawings: string;
  /** Exports `startPhaserEarly`. */
  readonly phaser: string;
  /** Level chunks by level ID. Each exports `level`. */
  readonly levels: Readonly<Record<string, string>>;
  /**
   * Translation chunks by language. The page uses the browser language because settings have not loaded yet.
   */
  readonly texts: Readonly<Record<string, readonly string[]>>;
}

/**
 * Injects a script that speeds up direct links to a level. Before the application loads, the script preloads
 * the rack room code, creates the canvas and starts Phaser. It uses the same URLs as the later `import()`
 * calls, so nothing is downloaded twice.
 */
export function preloadRackRoomPlugin(): Plugin {
  let isBuild = false;
  let src = '';
  return {
    name: 'early-room',
    configResolved: ({ command }) => {
      isBuild = command === 'build';
    },
    buildStart() {
      if (!isBuild) return;
      // An entry keeps its export names. The bundler merges each one into the chunk that holds its code.
      for (const id of EARLY_ENTRIES)
        this.emitFile({ type: 'chunk', id, preserveSignature: 'allow-extension' });
    },
    generateBundle(_options, bundle) {
      const files = JSON.stringify(roomFiles(Object.values(bundle)));
      const source = `(${preloadRackRoom.toString()})(${files}, ${createWebGlCanvas.toString()}, ${getClampedPixelRatio.toString()})`;
      const hash = createHash('sha256').update(source).digest('hex').slice(0, 8);
      src = `assets/early-room-${hash}.js`;
      this.emitFile({ type: 'asset', fileName: src, source });
    },
    transformIndexHtml: {
      order: 'post',
      // Use an external file, because a strict Content Security Policy blocks inline scripts.
      handler: () =>
        isBuild ? [{ tag: 'script', injectTo: 'head-prepend', attrs: { src: `./${src}` } }] : undefined,
    },
  };
}

function roomFiles(outputs: readonly (Rolldown.OutputChunk | Rolldown.OutputAsset)[]): RoomFiles {
  const chunks = outputs.filter((each) => each.type === 'chunk');
  const levels = chunks.flatMap(({ facadeModuleId, fileName }) => {
    const id = LEVEL_MODULE.exec(facadeModuleId ?? '')?.[1];
    return id === undefined ? [] : [[id, fileName] as const];
  });
  return {
    drawings: findExporter('prepareDrawings', chunks),
    code: CHUNKS.map((name) => findChunkFile(name, chunks)),
    styles: chunks.flatMap(({ name, viteMetadata }) =>
      name === 'room' ? [...(viteMetadata?.importedCss ?? [])] : [],
    ),
    fonts: outputs.map(({ fileName }) => fileName).filter((file) => FONTS.test(file)),
    phaser: findExporter('startPhaserEarly', chunks),
    levels: Object.fromEntries(levels),
    texts: textFiles(chunks),
  };
}

function textFiles(chunks: readonly Rolldown.OutputChunk[]): RoomFiles['texts'] {
  const files: Record<string, string[]> = {};
  for (const part of TEXTS) {
    for (const { facadeModuleId, fileName } of chunks) {
      const texts = parseTranslationModuleId(facadeModuleId ?? '');
      if (texts?.part === part) files[texts.language] = [...(files[texts.language] ?? []), fileName];
    }
  }
  return files;
}

/** This function is serialized and run in the page, so it cannot refer to anything else in this module. */
function preloadRackRoom(
  files: RoomFiles,
  open: (ratio: number) => CanvasWithWebGlContext | null,
  ratio: () => number,
): void {
  const levelId = /^#\/play\/([^?/]+)/.exec(location.hash)?.[1];
  if (levelId === undefined) return;
  const fetchNow = (href: string | undefined, link: Partial<HTMLLinkElement>) => {
    if (href === undefined) return;
    const element = Object.assign(document.createElement('link'), link, {
      crossOrigin: '',
      href: `./${href}`,
    });
    document.head.append(element);
  };
  const run = (href: string | undefined) =>
    href === undefined
      ? Promise.reject()
      : import(/* @vite-ignore */ new URL(`./${href}`, document.baseURI).href);
  // Errors are ignored here. The application repeats each step and reports any failure.
  const ignoreError = () => {};
  const level = files.levels[levelId];
  const texts = files.texts[navigator.language.slice(0, 2)] ?? files.texts['en'] ?? [];
  for (const href of [files.drawings, level, ...files.code, ...texts])
    fetchNow(href, { rel: 'modulepreload' });
  for (const href of files.styles) fetchNow(href, { rel: 'preload', as: 'style' });
  for (const href of files.fonts) fetchNow(href, { rel: 'preload', as: 'font' });
  // Start early, because creating a WebGL context is slow.
  window.clusterRoomCanvas = open(ratio());
  run(files.phaser).then(({ startPhaserEarly }) => startPhaserEarly(), ignoreError);
  Promise.all([run(files.drawings), run(level)]).then(
    // Skip devices with slots: their images depend on the installed cards, which are not known until the
    // world exists.
    ([{ prepareDrawings }, { value: built }]) =>
      prepareDrawings(built.setup.devices.filter((device: { slots?: number }) => device.slots === undefined)),
    ignoreError,
  );
}

function findExporter(name: string, chunks: readonly Rolldown.OutputChunk[]): string {
  const chunk = chunks.find((each) => each.exports.includes(name));
  if (chunk === undefined) throw new Error(`early-room: no chunk exports ${name}`);
  return chunk.fileName;
}

function findChunkFile(name: string, chunks: readonly Rolldown.OutputChunk[]): string {
  const chunk = chunks.find((each) => each.name === name);
  if (chunk === undefined) throw new Error(`early-room: chunk ${name} was not found`);
  return chunk.fileName;
}
