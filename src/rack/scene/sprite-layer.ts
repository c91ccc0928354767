import { CANVAS, type GameObjects, type Scene, Textures, type Types } from 'phaser';
import { containsRect, inflateRect, intersectRects, type RectMm } from '#rack/model';
import { type Art, type BakedTexture, showTexture, TextureCache } from './texture-cache.ts';

/** Describes a tween of an image that is at its resting position and scale. */
export type Transition = (image: GameObjects.Image) => Omit<Types.Tweens.TweenBuilderConfig, 'targets'>;

/** The description of an image in a scene. */
export interface Sprite {
  readonly id: string;
  readonly art: Art;
  readonly x: number;
  readonly y: number;
  readonly depth: number;
  readonly angle?: number;
  /** Returns whether a blinking sprite is visible at a blink step. */
  readonly isLit?: (step: number) => boolean;
  readonly enter?: Transition;
  readonly exit?: Transition;
}

/** What a camera shows. */
export interface CameraView {
  readonly area: RectMm;
  readonly zoom: number;
  /** The zoom at which the whole scene is visible. */
  readonly overviewZoom: number;
  /** False while the camera moves. Textures are then scaled instead of being baked again. */
  readonly isSettled: boolean;
}

interface Item {
  readonly image: GameObjects.Image;
  sprite: Sprite;
  texture: BakedTexture | null;
  /** The transition to start once the image has been placed. */
  transition: Transition | undefined;
}

/** A texture that is drawn at less than this fraction of its size shimmers. */
export const MIN_SCALE = 0.6;
/** Keeps sprites of the same depth in the order in which they were listed. */
const DEPTH_STEP = 1e-5;
const { LINEAR, NEAREST } = Textures.FilterMode;

/** Keeps a Phaser image for each sprite, with a texture that is sharp at the camera's zoom. */
export class SpriteLayer {
  readonly #scene: Scene;
  readonly #isCanvas: boolean;
  readonly #cache: TextureCache;
  /** The items whose transition is playing, including those that have been removed. */
  readonly #tweening = new Set<Item>();
  #items = new Map<string, Item>();
  #hasGarbage = false;
  #isHidden = false;

  constructor(scene: Scene) {
    this.#scene = scene;
    this.#isCanvas = scene.game.renderer.type === CANVAS;
    this.#cache = new TextureCache(scene.textures);
  }

  /** Whether a transition is playing. Entry transitions start with the `update` that follows `set`. */
  get isAnimating(): boolean {
    return this.#tweening.size > 0;
  }

  /** Replaces the sprites. If `isAnimated` is true, added and removed sprites play their transitions. */
  set(sprites: readonly Sprite[], isAnimated = false): void {
    const previous = this.#items;
    this.#items = new Map();
    for (const [index, sprite] of sprites.entries()) {
      const item = previous.get(sprite.id) ?? this.#create(sprite, isAnimated);
      previous.delete(sprite.id);
      item.sprite = sprite;
      const depth = sprite.depth + index * DEPTH_STEP;
      if (item.image.depth !== depth) item.image.setDepth(depth);
      this.#items.set(sprite.id, item);
    }
    for (const item of previous.values()) this.#remove(item, isAnimated);
  }

  /** Prepares the images for the next frame. */
  update(view: CameraView, blinkStep = 0): void {
    this.#isHidden = false;
    for (const item of this.#items.values())
      if (!this.#tweening.has(item)) this.#updateItem(item, view, blinkStep);
    if (this.#hasGarbage && view.isSettled) this.#sweep(view);
  }

  /** Hides the images until the next `update`. */
  hide(): void {
    if (!this.#isHidden) for (const { image } of this.#items.values()) image.visible = false;
    this.#isHidden = true;
  }

  /** Copies the textures into a context that is scaled by the view's zoom, as a camera at rest would show them. */
  paint(context: CanvasRenderingContext2D, view: CameraView): void {
    const items = [...this.#items.values()].sort((a, b) => a.image.depth - b.image.depth);
    const { e: left, f: top } = context.getTransform();
    context.setTransform(1, 0, 0, 1, left, top);
    for (const { sprite } of items) {
      const localArea = toLocalArea(view.area, sprite);
      if (intersectRects(sprite.art.bounds, localArea) === null) continue;
      const { canvas, zoom, originX, originY } = this.#bake(sprite.art, localArea, view);
      context.drawImage(canvas, Math.round(sprite.x * zoom) - originX, Math.round(sprite.y * zoom) - originY);
    }
    this.#hasGarbage = true;
  }

  #create(sprite: Sprite, isAnimated: boolean): Item {
    const image = this.#scene.add.image(sprite.x, sprite.y, '__DEFAULT');
    const transition = isAnimated ? sprite.enter : undefined;
    return { image, sprite, texture: null, transition };
  }

  #remove(item: Item, isAnimated: boolean): void {
    const destroy = () => {
      this.#tweening.delete(item);
      item.image.destroy();
      this.#hasGarbage = true;
    };
    if (this.#tweening.has(item)) this.#scene.tweens.killTweensOf(item.image);
    if (isAnimated && item.sprite.exit !== undefined && item.texture !== null) {
      this.#tweening.add(item);
      this.#scene.tweens.add({ ...item.sprite.exit(item.image), targets: item.image, onComplete: destroy });
    } else destroy();
  }

  #updateItem(item: Item, view: CameraView, blinkStep: number): void {
    const { image, sprite, transition } = item;
    const { area, zoom } = view;
    const localArea = toLocalArea(area, sprite);
    const visiblePart = intersectRects(sprite.art.bounds, localArea);
    item.transition = undefined;
    image.visible = visiblePart !== null && (sprite.isLit?.(blinkStep) ?? true);
    if (visiblePart === null) return;
    if (!isUsable(item, visiblePart, view)) this.#setTexture(item, this.#bake(sprite.art, localArea, view));
    // Filtering a scaled texture on the CPU takes most of a frame's time, and is not missed during a camera move.
    if (this.#isCanvas) image.texture.setFilter(view.isSettled ? LINEAR : NEAREST);
    // On whole pixels, a texture is copied without resampling.
    image.x = view.isSettled ? snapToPixel(sprite.x, area.x, zoom) : sprite.x;
    image.y = view.isSettled ? snapToPixel(sprite.y, area.y, zoom) : sprite.y;
    if (sprite.angle !== undefined) image.angle = sprite.angle;
    if (transition === undefined) return;
    this.#tweening.add(item);
    const onComplete = () => this.#tweening.delete(item);
    this.#scene.tweens.add({ ...transition(image), targets: image, onComplete });
  }

  /** Art that is larger than the view is cropped to it, which limits the size of a texture. */
  #bake(art: Art, localArea: RectMm, view: CameraView): BakedTexture {
    if (!view.isSettled || view.zoom === view.overviewZoom)
      return this.#cache.get(art, view.overviewZoom, null);
    const limit = inflateRect(localArea, localArea.width / 20);
    const isLarge = art.bounds.width > limit.width || art.bounds.height > limit.height;
    return this.#cache.get(art, view.zoom, isLarge ? intersectRects(art.bounds, limit) : null);
  }

  #setTexture(item: Item, texture: BakedTexture): void {
    item.texture = texture;
    showTexture(item.image, texture);
    this.#hasGarbage = true;
  }

  /** Keeps the textures that are in use, and the overview textures that the next camera move needs. */
  #sweep({ overviewZoom }: CameraView): void {
    const items = [...this.#items.values(), ...this.#tweening];
    const used = new Set(items.map(({ texture }) => texture));
    const artKeys = new Set(items.map(({ sprite }) => sprite.art.key));
    this.#cache.sweep(
      (texture) => used.has(texture) || (texture.zoom === overviewZoom && artKeys.has(texture.artKey)),
    );
    this.#hasGarbage = false;
  }
}

function isUsable({ texture, sprite }: Item, visiblePart: RectMm, view: CameraView): boolean {
  if (texture === null || texture.artKey !== sprite.art.key) return false;
  if (texture.crop !== null && !containsRect(texture.crop, visiblePart)) return false;
  return view.isSettled ? texture.zoom === view.zoom : view.zoom >= texture.zoom * MIN_SCALE;
}

/** Returns an area relative to a sprite's position. */
function toLocalArea({ x, y, width, height }: RectMm, sprite: Sprite): RectMm {
  return { x: x - sprite.x, y: y - sprite.y, width, height };
}

const snapToPixel = (position: number, viewStart: number, zoom: number): number =>
  viewStart + (Math.round(position * zoom) - Math.round(viewStart * zoom)) / zoom;
