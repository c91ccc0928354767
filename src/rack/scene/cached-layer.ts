import { CANVAS, type GameObjects, type Scene, Textures } from 'phaser';
import type { RectMm } from '#rack/model';
import { type CameraView, MIN_SCALE, type Sprite, SpriteLayer } from './sprite-layer.ts';
import { showTexture, TextureCache } from './texture-cache.ts';

/**
 * A sprite layer that is drawn from two cached images while the camera moves: one of the whole scene, and a
 * close-up of the view in which the camera last rested. The Canvas renderer makes several calls per image, so
 * hundreds of sprites would cost most of a frame's script time. WebGL batches them, and needs no cache.
 */
export class CachedLayer {
  readonly #sprites: SpriteLayer;
  readonly #isCanvas: boolean;
  readonly #overview: CachedImage;
  readonly #closeUp: CachedImage;
  #restingView: CameraView | null = null;
  #hasChanged = false;

  /** The cached images are drawn at `depth`, so other layers must be above all of this layer's sprites. */
  constructor(scene: Scene, depth: number) {
    this.#sprites = new SpriteLayer(scene);
    this.#isCanvas = scene.game.renderer.type === CANVAS;
    this.#overview = new CachedImage(scene, this.#sprites, depth);
    this.#closeUp = new CachedImage(scene, this.#sprites, depth);
  }

  /** Replaces the sprites. The cached images show them unrotated, and lit if they blink. */
  set(sprites: readonly Sprite[], isAnimated: boolean): void {
    this.#sprites.set(sprites, isAnimated);
    this.#hasChanged = true;
    this.#overview.discard();
    this.#closeUp.discard();
  }

  /** Prepares the images for the next frame. `bounds` is the area that the camera can show. */
  update(view: CameraView, bounds: RectMm, blinkStep: number): void {
    if (view.isSettled) this.#restingView = view;
    // The first frame after a change starts the transitions. It also spares a room that changes with every frame
    // from painting images that would be shown only once.
    if (view.isSettled || !this.#isCanvas || this.#hasChanged || this.#sprites.isAnimating) {
      this.#hasChanged = false;
      this.#overview.hide();
      this.#closeUp.discard();
      this.#sprites.update(view, blinkStep);
      return;
    }
    this.#sprites.hide();
    this.#overview.show({ ...view, area: bounds, zoom: view.overviewZoom, isSettled: true });
    const resting = this.#restingView;
    if (resting !== null && resting.zoom > view.overviewZoom && view.zoom >= resting.zoom * MIN_SCALE)
      this.#closeUp.show(resting);
    else this.#closeUp.hide();
  }
}

/** A single image of a layer's sprites. It is painted when it is first shown, and kept until it is discarded. */
class CachedImage {
  readonly #sprites: SpriteLayer;
  readonly #image: GameObjects.Image;
  readonly #textures: TextureCache;
  #isPainted = false;

  constructor(scene: Scene, sprites: SpriteLayer, depth: number) {
    this.#sprites = sprites;
    this.#image = scene.add.image(0, 0, '__DEFAULT').setDepth(depth).setVisible(false);
    this.#textures = new TextureCache(scene.textures);
  }

  show(view: CameraView): void {
    this.#image.visible = true;
    if (this.#isPainted) return;
    const paint = (context: CanvasRenderingContext2D) => this.#sprites.paint(context, view);
    showTexture(this.#image, this.#textures.get({ key: 'layer', bounds: view.area, paint }, view.zoom, null));
    this.#image.texture.setFilter(Textures.FilterMode.NEAREST);
    this.#isPainted = true;
  }

  hide(): void {
    this.#image.visible = false;
  }

  discard(): void {
    if (!this.#isPainted) return;
    this.#image.setVisible(false).setTexture('__DEFAULT');
    this.#textures.sweep(() => false);
    this.#isPainted = false;
  }
}
