import type { Cameras, Scene } from 'phaser';
import { containsRect, getCenter, type Point, type RectMm, type Size } from '#rack/model';
import type { CameraView } from './sprite-layer.ts';

/** In CSS pixels per mm. */
const MAX_ZOOM = 6;
const GLIDE_MS = 420;
/** After a gesture or a glide, textures are baked again once the camera has rested for this long. */
const SETTLE_MS = 130;
/** The part of the view that an area fills when the camera shows it. */
const FILL = 0.94;

/** Pans, zooms and glides the room's Phaser camera. Points are in canvas pixels. */
export class CameraControls {
  readonly #scene: Scene;
  readonly #camera: Cameras.Scene2D.Camera;
  readonly #reducedMotion: () => boolean;
  #overviewZoom = 1;
  #maxZoom = MAX_ZOOM;
  #showsOverview = true;
  /** The area of the latest `show`, until the camera is moved in another way. */
  #destination: RectMm | null = null;
  #movedAt = Number.NEGATIVE_INFINITY;

  constructor(scene: Scene, reducedMotion: () => boolean) {
    this.#scene = scene;
    this.#camera = scene.cameras.main;
    this.#reducedMotion = reducedMotion;
  }

  /** The area that the whole-room view covers. The camera cannot leave it. */
  get bounds(): RectMm {
    const { x, y, width, height } = this.#camera.getBounds();
    return { x, y, width, height };
  }

  get view(): CameraView {
    const camera = this.#refresh();
    const isSettled = !this.#scene.tweens.isTweening(camera) && performance.now() - this.#movedAt > SETTLE_MS;
    // Phaser reuses this rectangle.
    const { x, y, width, height } = camera.worldView;
    return { area: { x, y, width, height }, zoom: camera.zoom, overviewZoom: this.#overviewZoom, isSettled };
  }

  /** Adapts to a new viewport, or a new area for the overview. Any view but the overview keeps its center. */
  resize(room: RectMm, viewport: Size, pixelRatio: number): void {
    const camera = this.#refresh();
    const center = getCenter(camera.worldView);
    const zoom = Math.min(viewport.width / room.width, viewport.height / room.height);
    const [width, height] = [viewport.width / zoom, viewport.height / zoom];
    this.#overviewZoom = zoom;
    this.#maxZoom = Math.max(zoom, MAX_ZOOM * pixelRatio);
    camera.setSize(viewport.width, viewport.height);
    camera.setZoom(this.#showsOverview ? zoom : this.#clamp(camera.zoom));
    camera.setBounds(room.x + (room.width - width) / 2, room.y + (room.height - height) / 2, width, height);
    camera.centerOn(center.x, center.y);
    // A glide that is under way was aimed for the old size.
    this.#scene.tweens.killTweensOf(camera);
    if (this.#destination !== null) this.show(this.#destination);
  }

  toRoom({ x, y }: Point): Point {
    return this.#refresh().getWorldPoint(x, y);
  }

  toCanvas({ x, y }: Point): Point {
    const { worldView, zoom } = this.#refresh();
    return { x: (x - worldView.x) * zoom, y: (y - worldView.y) * zoom };
  }

  showOverview(): void {
    this.#glide(getCenter(this.bounds), this.#overviewZoom);
  }

  show(area: RectMm): void {
    this.#glide(getCenter(area), this.#getZoomFor(area));
    this.#destination = area;
  }

  /** Whether the camera's latest move was `show(area)`. */
  isHeadingFor(area: RectMm): boolean {
    return JSON.stringify(this.#destination) === JSON.stringify(area);
  }

  /** Whether `subject` is in view, and nearly as large as `show(area)` would make it. */
  isShowing(subject: RectMm, area: RectMm): boolean {
    const { worldView, zoom } = this.#refresh();
    return containsRect(worldView, subject) && zoom >= this.#getZoomFor(area) * 0.8;
  }

  /** Zooms around the center of the view. */
  zoomBy(factor: number): void {
    const camera = this.#refresh();
    this.#glide(getCenter(camera.worldView), this.#clamp(camera.zoom * factor));
  }

  /** Follows a gesture: moves the point at `from` to `to`, and zooms around it. */
  drag(from: Point, to: Point, factor = 1): void {
    const camera = this.#camera;
    const held = this.toRoom(from);
    this.#scene.tweens.killTweensOf(camera);
    camera.setZoom(this.#clamp(camera.zoom * factor));
    camera.centerOn(
      held.x - (to.x - camera.centerX) / camera.zoom,
      held.y - (to.y - camera.centerY) / camera.zoom,
    );
    this.#destination = null;
    this.#showsOverview = camera.zoom === this.#overviewZoom;
    if (factor !== 1 || !this.#showsOverview) this.#movedAt = performance.now();
  }

  #glide(center: Point, zoom: number): void {
    const camera = this.#camera;
    const arrive = () => camera.setZoom(this.#clamp(zoom)).centerOn(center.x, center.y);
    this.#destination = null;
    this.#showsOverview = zoom === this.#overviewZoom;
    this.#scene.tweens.killTweensOf(camera);
    if (this.#reducedMotion()) arrive();
    else
      this.#scene.tweens.add({
        targets: camera,
        zoom,
        scrollX: center.x - camera.width / 2,
        scrollY: center.y - camera.height / 2,
        duration: GLIDE_MS,
        ease: 'Sine.easeInOut',
        onComplete: () => {
          arrive();
          this.#movedAt = performance.now();
        },
      });
  }

  #getZoomFor({ width, height }: RectMm): number {
    return this.#clamp(FILL * Math.min(this.#camera.width / width, this.#camera.height / height));
  }

  #clamp(zoom: number): number {
    return Math.min(this.#maxZoom, Math.max(this.#overviewZoom, zoom));
  }

  /** Phaser applies the bounds and updates the camera's matrix only before it renders. */
  #refresh(): Cameras.Scene2D.Camera {
    this.#camera.preRender();
    return this.#camera;
  }
}
