import type { GameObjects, Textures } from 'phaser';
import type { RectMm } from '#rack/model';
import { createCpuCanvas } from './cpu-canvas.ts';

/** Vector art that can be baked into a texture at any zoom. */
export interface Art {
  /** Identifies the appearance. Sprites whose art has the same key share a texture. */
  readonly key: string;
  /** The painted area, relative to the sprite's position. */
  readonly bounds: RectMm;
  /** Paints in the scene's units. `zoom` is the number of pixels per unit. */
  readonly paint: (context: CanvasRenderingContext2D, zoom: number) => void;
}

export interface BakedTexture {
  /** The key in Phaser's texture manager. */
  readonly name: string;
  readonly canvas: HTMLCanvasElement;
  readonly artKey: string;
  readonly zoom: number;
  /** The part of the art that the texture shows, or null if it shows all of it. */
  readonly crop: RectMm | null;
  /** The position of the art's origin in the texture, in pixels. */
  readonly originX: number;
  readonly originY: number;
}

/** Leaves space for antialiasing and for lines that keep a minimum width in pixels. */
const MARGIN_PX = 2;

let nextName = 0;

/** Bakes art into Phaser textures. */
export class TextureCache {
  readonly #manager: Textures.TextureManager;
  readonly #textures = new Map<string, BakedTexture>();

  constructor(manager: Textures.TextureManager) {
    this.#manager = manager;
  }

  get(art: Art, zoom: number, crop: RectMm | null): BakedTexture {
    const key = `${art.key}|${zoom}|${JSON.stringify(crop)}`;
    const texture = this.#textures.get(key) ?? this.#bake(art, zoom, crop);
    this.#textures.set(key, texture);
    return texture;
  }

  /** Frees every texture for which `isNeeded` returns false. */
  sweep(isNeeded: (texture: BakedTexture) => boolean): void {
    for (const [key, texture] of this.#textures) {
      if (isNeeded(texture)) continue;
      this.#manager.remove(texture.name);
      this.#textures.delete(key);
    }
  }

  #bake(art: Art, zoom: number, crop: RectMm | null): BakedTexture {
    const { x, y, width, height } = crop ?? art.bounds;
    const [originX, originY] = [MARGIN_PX - Math.floor(x * zoom), MARGIN_PX - Math.floor(y * zoom)];
    const { canvas, context } = createCpuCanvas(
      Math.ceil((x + width) * zoom) + originX + MARGIN_PX,
      Math.ceil((y + height) * zoom) + originY + MARGIN_PX,
    );
    if (context !== null) {
      context.setTransform(zoom, 0, 0, zoom, originX, originY);
      art.paint(context, zoom);
    }
    nextName += 1;
    const name = `art${nextName}`;
    // `addCanvas` would keep a second copy of the pixels.
    this.#manager.create(name, canvas)?.add('__BASE', 0, 0, 0, canvas.width, canvas.height);
    return { name, canvas, artKey: art.key, zoom, crop, originX, originY };
  }
}

/** Gives an image a texture, at the size of the art and with the art's origin at the image's position. */
export function showTexture(image: GameObjects.Image, { name, zoom, originX, originY }: BakedTexture): void {
  image.setTexture(name).setScale(1 / zoom);
  image.setDisplayOrigin(originX, originY);
}
