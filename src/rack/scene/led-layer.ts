import type { GameObjects, Scene } from 'phaser';
import { isLitAtBlinkStep, type Led, type LedState, type Viewport } from '#rack/model';
import { ledColors } from './colors.ts';
import { PaintedTexture } from './painted-texture.ts';

type LitState = Exclude<LedState, 'off'>;

const STATES: readonly LitState[] = ['good', 'activity', 'warning', 'fault'];
/** LED sprite widths in pixels. Each LED uses the next larger size so that it is sharp at any zoom. */
const SIZES: readonly number[] = [8, 10, 12, 14, 16, 19, 22, 26, 31, 37, 44, 53, 63, 76, 92, 110];
/** The number of sizes that the whole-room view needs. Larger sprites are created when the user zooms in. */
const INITIAL_SIZE_COUNT = 9;
/** The width of an LED including its glow, as a multiple of its radius. */
const SPREAD = 6.6;
const TEXTURE = 'lamps';

/** Draws all lit LEDs in one batch from a single texture. */
export class LedLayer {
  readonly #scene: Scene;
  #sheet: PaintedTexture;
  #sizes: readonly number[] = SIZES.slice(0, INITIAL_SIZE_COUNT);
  readonly #blitter: GameObjects.Blitter;
  readonly #bobs: GameObjects.Bob[] = [];
  #leds: readonly Led[] = [];
  /** Radius of the largest LED, in mm. */
  #largest = 0;
  #cacheKey = '';

  constructor(scene: Scene) {
    this.#scene = scene;
    this.#sheet = createSpriteSheet(scene, this.#sizes);
    this.#blitter = scene.add.blitter(0, 0, this.#sheet.key);
    this.#blitter.setDepth(10);
  }

  /** Replaces the list of LEDs to draw. */
  set(leds: readonly Led[]): void {
    this.#leds = leds;
    this.#largest = Math.max(0, ...leds.map(({ r }) => r));
    this.#cacheKey = '';
  }

  /** Updates each LED's position and visibility for the viewport and blink step. */
  place(
    view: Viewport,
    canvas: { width: number; height: number },
    step: number,
    reducedMotion: boolean,
  ): void {
    const cacheKey = `${view.zoom}|${view.x}|${view.y}|${reducedMotion ? '' : step}`;
    if (cacheKey === this.#cacheKey) return;
    this.#cacheKey = cacheKey;
    this.#ensureSpriteSize(SPREAD * view.zoom * this.#largest);
    this.#leds.forEach((led, index) => {
      const bob = this.#bobs[index] ?? this.#addBob();
      const minSize = led.r * SPREAD * view.zoom;
      const column = this.#sizes.findIndex((size) => size >= minSize);
      const picked = column < 0 ? this.#sizes.length - 1 : column;
      const size = this.#sizes[picked] ?? 0;
      const x = Math.round(led.x * view.zoom + view.x - size / 2);
      const y = Math.round(led.y * view.zoom + view.y - size / 2);
      bob.x = x;
      bob.y = y;
      if (led.state !== 'off') bob.setFrame(frameName(led.state, picked));
      const onCanvas = x > -size && y > -size && x + size / 2 < canvas.width && y < canvas.height;
      bob.setVisible(onCanvas && (reducedMotion || isLitAtBlinkStep(led, step)));
    });
    for (let index = this.#leds.length; index < this.#bobs.length; index += 1)
      this.#bobs[index]?.setVisible(false);
  }

  setVisible(isVisible: boolean): void {
    this.#blitter.setVisible(isVisible);
  }

  /** Switches to the full sprite sheet if the initial one has no sprite of the required width. */
  #ensureSpriteSize(width: number): void {
    if (this.#sizes.length === SIZES.length || width <= (this.#sizes.at(-1) ?? 0)) return;
    const old = this.#sheet;
    this.#sizes = SIZES;
    this.#sheet = createSpriteSheet(this.#scene, this.#sizes);
    this.#blitter.setTexture(this.#sheet.key);
    for (const bob of this.#bobs) bob.setFrame(frameName('good', 0));
    old.destroy(this.#scene);
  }

  #addBob(): GameObjects.Bob {
    const bob = this.#blitter.create(0, 0, frameName('good', 0));
    this.#bobs.push(bob);
    return bob;
  }
}

const frameName = (state: LitState, column: number): string => `${state}${column}`;

/** Creates a sprite sheet with one row per state and one column per size. */
function createSpriteSheet(scene: Scene, sizes: readonly number[]): PaintedTexture {
  const height = Math.max(...sizes) + GAP;
  const places = sizes.map((size, column) => ({
    size,
    x: sizes.slice(0, column).reduce((x, before) => x + before + GAP, 0),
  }));
  const { x = 0, size = 0 } = places.at(-1) ?? {};
  const sheet = new PaintedTexture(
    scene,
    `${TEXTURE}${sizes.length}`,
    x + size,
    height * STATES.length,
    (soft) =>
      STATES.forEach((state, row) => {
        for (const place of places) paintLed(soft.context, state, place.size, place.x, row * height);
      }),
  );
  STATES.forEach((state, row) => {
    places.forEach((place, column) => {
      sheet.addFrame(frameName(state, column), place.x, row * height, place.size, place.size);
    });
  });
  return sheet;
}

/** Padding between sprites, in pixels, to prevent texture bleeding. */
const GAP = 2;

/** Paints an LED's glow and core. Fault LEDs are square so that they can be recognized without color. */
function paintLed(
  context: CanvasRenderingContext2D | null,
  state: LitState,
  size: number,
  x: number,
  y: number,
): void {
  if (context === null) return;
  context.setTransform(1, 0, 0, 1, x + size / 2, y + size / 2);
  const { core, glow } = ledColors[state];
  const halo = context.createRadialGradient(0, 0, 0, 0, 0, size / 2);
  halo.addColorStop(0, `${glow}b8`);
  halo.addColorStop(0.35, `${glow}55`);
  halo.addColorStop(0.7, `${glow}14`);
  halo.addColorStop(1, `${glow}00`);
  context.fillStyle = halo;
  context.fillRect(-size / 2, -size / 2, size, size);
  const r = size / SPREAD;
  context.fillStyle = core;
  context.beginPath();
  if (state === 'fault') context.rect(-r * 1.05, -r * 1.05, r * 2.1, r * 2.1);
  else context.arc(0, 0, r * 0.92, 0, Math.PI * 2);
  context.fill();
  context.fillStyle = 'rgba(255,255,255,0.85)';
  context.beginPath();
  context.arc(-r * 0.18, -r * 0.22, r * 0.4, 0, Math.PI * 2);
  context.fill();
}
