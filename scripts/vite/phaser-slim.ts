import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { build, type Plugin } from 'vite';
import { readCacheFile, writeCacheFile } from '../../src/courseware/cache/cache-file.ts';
import { hashFiles } from '../../src/courseware/cache/hash-files.ts';
import { productRoot } from '../../src/courseware/product-root.ts';

const ENTRY = 'scripts/vite/phaser-slim-entry.js';
export const PHASER_SLIM_MODULE_ID = '\0phaser-slim';

/** Phaser's build flags, which its source code tests with `typeof FLAG`. */
const FLAGS: Readonly<Record<string, boolean>> = {
  WEBGL_RENDERER: true,
  CANVAS_RENDERER: false,
  WEBGL_DEBUG: false,
  FEATURE_SOUND: false,
  PLUGIN_CAMERA3D: false,
  PLUGIN_FBINSTANT: false,
};

/** Modules that Phaser's core imports but the rack room never uses, as paths without extensions. */
const UNUSED: readonly RegExp[] = [
  // Filters, their shaders and their controllers.
  /^renderer\/webgl\/renderNodes\/filters\/(?:BaseFilterShader|Filter\w*|ParallelFilters\w*)$/,
  /^filters\/(?!Controller$|index$)\w+$/,
  // Renderers for tiles, point lights, GPU layers, shapes and dynamic textures.
  /^renderer\/webgl\/renderNodes\/(?:BatchHandler(?:PointLight|TileSprite)|DynamicTextureHandler|FillPath|FillTri|StrokePath)$/,
  /^renderer\/webgl\/renderNodes\/(?:submitter|texturer|transformer)\/\w*(?:GPULayer|Tile|TileSprite|MeshToQuad)$/,
  // The shaders in use are imported individually.
  /^renderer\/webgl\/shaders\/index$/,
  // Texture formats. The game draws its own textures.
  /^textures\/parsers\/(?!index$|Canvas$|Image$)\w+$/,
  /^textures\/(?:Canvas|Dynamic)Texture$/,
  /^gameobjects\/tilesprite\/TileSprite$/,
  /^renderer\/snapshot\/\w+Snapshot$/,
  // Animation, input handling and the debug banner.
  /^animations\/(?:Animation|AnimationManager|AnimationState)$/,
  /^input\/InputManager$/,
  /^core\/DebugHeader$/,
  // Camera effects, filter lists, untextured triangles and the detection of media formats.
  /^cameras\/2d\/effects\/(?!index$)\w+$/,
  /^renderer\/webgl\/renderNodes\/(?:BatchHandlerTri|BatchHandlerTriFlat|DrawLine|FillCamera)$/,
  /^device\/(?:Audio|Video)$/,
  // Math and geometry helpers.
  /^math\/(?:Euler|Hash\w*|Matrix3|Quaternion|RotateVec3|Vector3|Vector4|random-data-generator\/RandomDataGenerator)$/,
  /^gameobjects\/components\/(?:Filters|GetBounds|PathFollower)$/,
];

/** The stub for unused modules. It can be constructed and called, and its methods do nothing. */
const STUB_MODULE = `module.exports = function () {};
  module.exports.prototype = { update() {}, reset() {}, preRender() {}, postRenderWebGL() {}, destroy() {} };`;
/** Components are mixed into game objects, so their stub must not override a method such as `destroy`. */
const STUB_COMPONENT = 'module.exports = {};';

const stubFor = (path: string): string =>
  path.startsWith('gameobjects/components/') ? STUB_COMPONENT : STUB_MODULE;

/** A source code fragment and its replacement. */
type Patch = readonly [found: string, instead: string];

/**
 * Patches to Phaser, keyed by file path without the extension.
 *
 * Most remove unnecessary startup work: a WebGL test that creates a second context, a blend mode test that
 * reads back pixels, compressed texture detection, a random generator and a tile sprite. Others stop Phaser from blocking
 * on shader compilation, so the rack room can choose when to wait. The rest replace `data:` images and a
 * style attribute, which a strict Content Security Policy blocks.
 */
const PATCHES: Readonly<Record<string, readonly Patch[]>> = {
  'core/Config': [
    ["var PhaserMath = require('../math/');", ''],
    ['PhaserMath.RND = new PhaserMath.RandomDataGenerator(this.seed);', ''],
  ],
  'device/Features': [['testWebGL()', "(isUint8 = true, !!window['WebGLRenderingContext'])"]],
  'dom/GetInnerHeight': [["ruler.setAttribute('style', '", "ruler.style.cssText = ('"]],
  'device/CanvasFeatures': [['module.exports = init()', 'module.exports = CanvasFeatures']],
  'renderer/webgl/ProgramManager': [['program.checkParallelCompile();', '']],
  'renderer/webgl/WebGLRenderer': [
    ["var extString = 'WEBGL_compressed_texture_';", "return {}; var extString = '';"],
    ['game.config.skipUnreadyShaders = false;', ''],
  ],
  'renderer/webgl/wrappers/WebGLProgramWrapper': [
    ['if (!ext || !gl.getProgramParameter', 'if (ext && !gl.getProgramParameter'],
  ],
  'textures/TextureManager': [
    // Make every built-in texture white, because the rack room uses only the white one.
    [
      'var image = new Image();',
      `var image = document.createElement('canvas');
       image.width = image.height = 4;
       var pencil = image.getContext('2d');
       pencil.fillStyle = '#fff';
       pencil.fillRect(0, 0, 4, 4);`,
    ],
    ['image.src = data;', 'queueMicrotask(image.onload);'],
    ["this.tileSprite = new TileSpriteGameObject(scene, 0, 0, 256, 256, '__WHITE').setOrigin(0);", ''],
  ],
};

/**
 * Resolves `phaser` to a bundle with only the parts that the rack room uses. The standard bundle is 357 kB
 * gzipped and cannot be tree-shaken. This one is built from `phaser/src` for both `vite` and
 * `vite build`.
 */
export function phaserSlimPlugin(): Plugin {
  return {
    name: 'phaser-slim',
    enforce: 'pre',
    config: () => ({ optimizeDeps: { exclude: ['phaser'] } }),
    resolveId: { filter: { id: /^phaser$/ }, handler: () => PHASER_SLIM_MODULE_ID },
    load: { filter: { id: new RegExp(`^${PHASER_SLIM_MODULE_ID}$`) }, handler: cachedBundle },
  };
}

/** Reuses the cached bundle if its inputs are unchanged, because bundling takes several seconds. */
async function cachedBundle(): Promise<string> {
  const file = join(productRoot, '.cache/build/phaser');
  const key = hashFiles(productRoot, ['package-lock.json', ENTRY, 'scripts/vite/phaser-slim.ts']);
  const cached = readCacheFile<string>(file, key);
  if (cached !== undefined) return cached;
  const code = await bundlePhaser();
  writeCacheFile(file, key, code);
  return code;
}

/** Builds the slim bundle as a single ES module. */
async function bundlePhaser(): Promise<string> {
  const require = createRequire(import.meta.url);
  const source = join(dirname(require.resolve('phaser/package.json')), 'src');
  const result = await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins: [phaserSources(source)],
    build: {
      write: false,
      minify: false,
      target: 'es2023',
      lib: { entry: join(productRoot, ENTRY), formats: ['es'], fileName: 'phaser-slim' },
      rolldownOptions: { external: [] },
    },
  });
  const outputs = Array.isArray(result) ? result : [result];
  for (const each of outputs) {
    if (!('output' in each)) continue;
    const [chunk] = each.output;
    return chunk.code;
  }
  throw new Error('phaser-slim: the bundler produced no output');
}

/** Resolves `phaser/src/…` imports, substitutes the build flags and stubs out unused modules. */
function phaserSources(source: string): Plugin {
  return {
    name: 'phaser-sources',
    enforce: 'pre',
    resolveId: (id) => (id.startsWith('phaser/src/') ? join(source, id.slice('phaser/src/'.length)) : null),
    load: (id) => (isUnused(moduleName(source, id)) ? stubFor(moduleName(source, id)) : null),
    transform: (code, id) => {
      if (!id.startsWith(source)) return null;
      return applyPatches(moduleName(source, id), code).replace(
        /typeof ([A-Z][A-Z0-9_]+)\b/g,
        (whole, flag: string) => (flag in FLAGS ? String(FLAGS[flag]) : whole),
      );
    },
  };
}

function moduleName(source: string, id: string): string {
  return id.startsWith(source)
    ? id
        .slice(source.length + 1)
        .replaceAll('\\', '/')
        .replace(/\.js$/, '')
    : '';
}

function isUnused(name: string): boolean {
  return UNUSED.some((pattern) => pattern.test(name));
}

function applyPatches(name: string, code: string): string {
  return (PATCHES[name] ?? []).reduce((text, [found, instead]) => {
    if (!text.includes(found)) throw new Error(`phaser-slim: ${name} does not contain ${found}`);
    return text.replace(found, instead);
  }, code);
}
