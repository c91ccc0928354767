import { Game, Scene } from 'phaser';
import { type CanvasWithWebGlContext, createWebGlCanvas } from './room-canvas.ts';

/** A booted Phaser game with a detached canvas and a stopped render loop. */
export interface PhaserInstance {
  readonly game: Game;
  readonly scene: Scene;
}

let prestarted: Promise<PhaserInstance> | null = null;

/** Starts Phaser in advance for the next scene. Never throws. */
export function startPhaserEarly(): void {
  prestarted ??= startPhaser();
  prestarted.catch(() => {});
}

/** Returns the prestarted Phaser instance or starts a new one. Rejects if WebGL is unavailable. */
export function acquirePhaser(): Promise<PhaserInstance> {
  const instance = prestarted ?? startPhaser();
  prestarted = null;
  return instance;
}

async function startPhaser(): Promise<PhaserInstance> {
  const opened = createWebGlCanvas();
  if (opened === null) throw new Error('Cannot create a WebGL context');
  await waitForDom();
  const started = await bootPhaser(opened);
  // The scene renders on demand, so stop Phaser's 60 fps loop. The loop starts after the scene's `create`
  // method returns and cannot be stopped from there.
  started.game.loop.stop();
  warmUpShader(started);
  return started;
}

/** Triggers compilation of the sprite shader, so that the GPU compiles it while the page does other work. */
function warmUpShader({ game, scene }: PhaserInstance): void {
  const blitter = scene.add.blitter(0, 0, '__WHITE');
  blitter.create(0, 0);
  game.step(performance.now(), 0);
  blitter.destroy();
}

/** Activates any shader programs that have finished compiling. */
export function activateCompiledShaders(game: Game): void {
  for (const program of unfinishedShaders(game)) program.checkParallelCompile();
}

/** Whether a shader is still compiling, in which case a frame may be incomplete. */
export const hasPendingShaders = (game: Game): boolean => unfinishedShaders(game).length > 0;

function unfinishedShaders({ renderer }: Game) {
  return 'glProgramWrappers' in renderer
    ? renderer.glProgramWrappers.filter(({ compiling }) => compiling)
    : [];
}

/** Phaser defers booting until the DOM is ready. Wait for that first so that boot errors can be caught. */
async function waitForDom(): Promise<void> {
  if (document.readyState !== 'loading') return;
  await new Promise((resolve) => document.addEventListener('DOMContentLoaded', resolve, { once: true }));
}

function bootPhaser({ canvas, context }: CanvasWithWebGlContext): Promise<PhaserInstance> {
  return new Promise((resolve, reject) => {
    class RoomScene extends Scene {
      create(): void {
        resolve({ game: this.game, scene: this });
      }
    }
    try {
      new Game({
        type: WEBGL,
        canvas,
        context: context as never,
        parent: null as never,
        width: canvas.width,
        height: canvas.height,
        transparent: true,
        banner: false,
        audio: { noAudio: true },
        input: { keyboard: false, mouse: false, touch: false, gamepad: false },
        disableContextMenu: false,
        autoFocus: false,
        // The scene draws soft-edged sprites from one texture at a time, so disable costlier features.
        render: {
          antialiasGL: false,
          stencil: false,
          maxTextures: 1,
          batchSize: 2048,
          skipUnreadyShaders: true,
        },
        scale: { mode: NO_SCALING },
        scene: RoomScene,
      });
    } catch (error) {
      reject(error instanceof Error ? error : new Error(String(error)));
    }
  });
}

/** The values of `Phaser.WEBGL` and `Phaser.Scale.NONE`, inlined to keep their modules out of the bundle. */
const WEBGL = 2;
const NO_SCALING = 0;
