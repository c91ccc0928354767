import type { Scene, Textures } from 'phaser';

/** A canvas and its 2D context. The context is null if the browser does not provide one. */
export interface CpuCanvas {
  readonly canvas: HTMLCanvasElement;
  readonly context: CanvasRenderingContext2D | null;
}

/**
 * Creates a canvas that is rendered on the CPU. A GPU-backed canvas must be read back before it is uploaded,
 * which takes seconds with software WebGL. Its antialiasing also changes if the browser switches it to the
 * CPU.
 */
export function createCpuCanvas(width: number, height: number): CpuCanvas {
  const canvas = document.createElement('canvas');
  canvas.width = Math.max(1, Math.round(width));
  canvas.height = Math.max(1, Math.round(height));
  return { canvas, context: canvas.getContext('2d', { willReadFrequently: true }) };
}

/** A texture backed directly by a canvas. Phaser's CanvasTexture would keep a second copy of the pixels. */
export class PaintedTexture {
  readonly key: string;
  readonly canvas: HTMLCanvasElement;
  readonly context: CanvasRenderingContext2D | null;
  readonly #texture: Textures.Texture | null;

  /** Creates the texture. `paint` draws the initial content before it is uploaded to WebGL. */
  constructor(
    scene: Scene,
    key: string,
    width: number,
    height: number,
    paint: (surface: CpuCanvas) => void = () => {},
  ) {
    const surface = createCpuCanvas(width, height);
    paint(surface);
    this.key = key;
    this.canvas = surface.canvas;
    this.context = surface.context;
    this.#texture = scene.textures.create(key, surface.canvas, surface.canvas.width, surface.canvas.height);
    this.addFrame('__BASE', 0, 0, surface.canvas.width, surface.canvas.height);
  }

  /** Defines a named region of the texture that can be drawn separately. */
  addFrame(name: string, x: number, y: number, width: number, height: number): void {
    this.#texture?.add(name, 0, x, y, width, height);
  }

  /** Uploads the modified canvas to WebGL. */
  refresh(): void {
    this.#texture?.source[0]?.update();
  }

  destroy(scene: Scene): void {
    scene.textures.remove(this.key);
  }
}
