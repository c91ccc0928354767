import type { GameObjects, Scene } from 'phaser';
import { PaintedTexture } from './painted-texture.ts';

/** Texture width in pixels. */
const SIZE = 128;
const RADIUS = 50;
/** The number of progress steps. The ring is repainted only when it reaches a new step. */
const STEPS = 64;
/** Minimum width in CSS pixels, which keeps the ring visible when the view is zoomed out. */
const MIN_WIDTH = 44;

/** The progress ring that is shown while a power button is held. */
export class HoldProgressRing {
  readonly #scene: Scene;
  readonly #pixelRatio: number;
  readonly #image: GameObjects.Image;
  #texture: PaintedTexture | null = null;
  #shown = -1;

  constructor(scene: Scene, pixelRatio: number) {
    this.#scene = scene;
    this.#pixelRatio = pixelRatio;
    this.#image = scene.add.image(0, 0, '__WHITE').setDepth(30).setVisible(false);
  }

  /** Shows `progress` (0 to 1). `at` and `width` are the button's center and width in canvas pixels. */
  show(progress: number, at: { readonly x: number; readonly y: number }, width: number): void {
    const step = Math.round(progress * STEPS);
    if (step !== this.#shown) {
      this.#shown = step;
      this.#paint(step / STEPS);
    }
    const size = Math.max(MIN_WIDTH * this.#pixelRatio, width * 2);
    this.#image.setPosition(at.x, at.y).setDisplaySize(size, size).setVisible(true);
  }

  hide(): void {
    this.#image.setVisible(false);
  }

  #paint(progress: number): void {
    this.#texture ??= new PaintedTexture(this.#scene, 'hold', SIZE, SIZE);
    const { context, key } = this.#texture;
    this.#image.setTexture(key);
    if (context === null) return;
    const middle = SIZE / 2;
    const arc = (color: string, width: number, until: number): void => {
      context.strokeStyle = color;
      context.lineWidth = width;
      context.beginPath();
      context.arc(middle, middle, RADIUS, -Math.PI / 2, -Math.PI / 2 + until * 2 * Math.PI);
      context.stroke();
    };
    context.clearRect(0, 0, SIZE, SIZE);
    arc('rgba(8,12,16,0.85)', 22, 1);
    arc('#4d5b66', 12, 1);
    if (progress > 0) arc('#ffab2e', 12, progress);
    this.#texture.refresh();
  }
}
