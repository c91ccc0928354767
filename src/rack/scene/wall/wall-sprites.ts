import type { GameObjects, Scene } from 'phaser';
import type { Point } from '#rack/model';
import { type CpuCanvas, PaintedTexture } from '../painted-texture.ts';

const PULSE_SIZE = 14;
const SLIDE_MS = 700;

/** A picture that moves between two points on the page, in CSS pixels. */
export interface Slide {
  readonly width: number;
  readonly height: number;
  /** Paints the picture on a canvas whose context uses CSS pixels. */
  readonly paint: (context: CanvasRenderingContext2D) => void;
  readonly from: Point;
  readonly to: Point;
  readonly onArrived: () => void;
}

interface ActiveSlide extends Slide {
  readonly image: GameObjects.Image;
  readonly texture: PaintedTexture;
  readonly startedAt: number;
}

/** Draws the moving parts of the wall display with Phaser: heartbeat pulses and sliding groups. */
export class WallSprites {
  readonly #scene: Scene;
  readonly #pixelRatio: number;
  readonly #requestFrame: () => void;
  #pulses: GameObjects.Blitter | null = null;
  readonly #bobs: GameObjects.Bob[] = [];
  #slides: readonly ActiveSlide[] = [];
  #textureCount = 0;
  #isDestroyed = false;

  constructor(scene: Scene, pixelRatio: number, requestFrame: () => void) {
    this.#scene = scene;
    this.#pixelRatio = pixelRatio;
    this.#requestFrame = requestFrame;
  }

  /** The Phaser canvas, relative to whose top-left corner all points are given. */
  get canvas(): HTMLCanvasElement {
    return this.#scene.game.canvas;
  }

  showPulses(points: readonly Point[]): void {
    if (this.#isDestroyed) return;
    if (points.length === 0 && !this.#bobs.some(({ visible }) => visible)) return;
    const size = PULSE_SIZE * this.#pixelRatio;
    this.#pulses ??= this.#scene.add.blitter(
      0,
      0,
      new PaintedTexture(this.#scene, 'pulse', size, size, paintPulse).key,
    );
    while (this.#bobs.length < points.length) this.#bobs.push(this.#pulses.create(0, 0));
    this.#bobs.forEach((bob, index) => {
      const point = points[index];
      bob.setVisible(point !== undefined);
      if (point !== undefined)
        bob.setPosition(point.x * this.#pixelRatio - size / 2, point.y * this.#pixelRatio - size / 2);
    });
    this.#requestFrame();
  }

  slide(slide: Slide): void {
    if (this.#isDestroyed) {
      slide.onArrived();
      return;
    }
    const ratio = this.#pixelRatio;
    this.#textureCount += 1;
    const key = `slide${this.#textureCount}`;
    const texture = new PaintedTexture(
      this.#scene,
      key,
      slide.width * ratio,
      slide.height * ratio,
      ({ context }) => {
        context?.scale(ratio, ratio);
        if (context !== null) slide.paint(context);
      },
    );
    const image = this.#scene.add.image(0, 0, key).setOrigin(0, 0).setDepth(30);
    this.#slides = [...this.#slides, { ...slide, image, texture, startedAt: performance.now() }];
    this.#requestFrame();
  }

  /** Call this before Phaser is destroyed. A display that outlives the scene then stays still. */
  destroy(): void {
    this.frame(Number.POSITIVE_INFINITY);
    this.#isDestroyed = true;
  }

  /** Ends all slides immediately. */
  finishSlides(): void {
    if (this.#slides.length === 0) return;
    this.frame(Number.POSITIVE_INFINITY);
    this.#requestFrame();
  }

  /** Positions the sprites for one frame. Returns whether another frame is needed immediately. */
  frame(now: number): boolean {
    if (this.#slides.length === 0) return false;
    const arrived = this.#slides.filter(({ startedAt }) => now - startedAt >= SLIDE_MS);
    this.#slides = this.#slides.filter((slide) => !arrived.includes(slide));
    for (const { image, from, to, startedAt } of this.#slides) {
      const part = Math.max(0, now - startedAt) / SLIDE_MS;
      const eased = part * part * (3 - 2 * part);
      const [x, y] = [from.x + (to.x - from.x) * eased, from.y + (to.y - from.y) * eased];
      image.setPosition(Math.round(x * this.#pixelRatio), Math.round(y * this.#pixelRatio));
    }
    for (const { image, texture, onArrived } of arrived) {
      image.destroy();
      texture.destroy(this.#scene);
      onArrived();
    }
    return this.#slides.length > 0;
  }
}

function paintPulse({ canvas, context }: CpuCanvas): void {
  if (context === null) return;
  const radius = canvas.width / 2;
  const glow = context.createRadialGradient(radius, radius, 0, radius, radius, radius);
  glow.addColorStop(0.3, '#ffffff');
  glow.addColorStop(0.45, '#ffffff66');
  glow.addColorStop(1, '#ffffff00');
  context.fillStyle = glow;
  context.fillRect(0, 0, canvas.width, canvas.height);
}
