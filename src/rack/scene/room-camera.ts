import {
  clampViewport,
  fitBox,
  fitRoom,
  interpolateViewport,
  MAX_ZOOM,
  type Point,
  type RectMm,
  type Size,
  type Viewport,
  zoomAtPoint,
} from '#rack/model';

const TRANSITION_MS = 420;
/** The view is considered settled after this long without movement. */
const SETTLE_MS = 130;

/** Handles panning, zooming and animated transitions. All points are in canvas pixels. */
export class RoomCamera {
  readonly #maxZoom: number;
  readonly #reducedMotion: () => boolean;
  #room: Size = { width: 1, height: 1 };
  #canvas: Size = { width: 1, height: 1 };
  #view: Viewport = { zoom: 1, x: 0, y: 0 };
  #transition: { from: Viewport; to: Viewport; startedAt: number } | null = null;
  #movedAt = Number.NEGATIVE_INFINITY;
  #followsFit = true;

  /** Transitions are instantaneous while `reducedMotion` returns true. */
  constructor(pixelRatio: number, reducedMotion: () => boolean) {
    this.#maxZoom = MAX_ZOOM * pixelRatio;
    this.#reducedMotion = reducedMotion;
  }

  get view(): Viewport {
    return this.#view;
  }

  get canvas(): Size {
    return this.#canvas;
  }

  /**
   * Adapts to a new room or canvas size. A whole-room view is refitted, and any other view keeps its center.
   */
  resize(room: Size, canvas: Size): void {
    const first = this.#canvas.width <= 1;
    const dx = (canvas.width - this.#canvas.width) / 2;
    const dy = (canvas.height - this.#canvas.height) / 2;
    this.#room = room;
    this.#canvas = canvas;
    this.#transition = null;
    if (first || this.#followsFit) this.#view = this.#home();
    else this.#view = this.#clamp({ ...this.#view, x: this.#view.x + dx, y: this.#view.y + dy });
  }

  /** Zooms out to show the whole room. */
  fit(now: number): void {
    this.#followsFit = true;
    this.#animateTo(fitRoom(this.#room, this.#canvas), now);
  }

  /** Moves the camera to show an area of the room. */
  lookAt(box: RectMm, now: number, maxZoom = this.#maxZoom): void {
    this.#followsFit = false;
    this.#animateTo(fitBox(box, this.#room, this.#canvas, Math.min(maxZoom, this.#maxZoom)), now);
  }

  /** Whether the camera is already where `lookAt(box)` would move it. */
  isAt(box: RectMm): boolean {
    const { zoom, x, y } = fitBox(box, this.#room, this.#canvas, this.#maxZoom);
    return this.#view.zoom === zoom && this.#view.x === x && this.#view.y === y;
  }

  /** Zooms around a point. The change is animated if `smooth` is true. */
  zoom(factor: number, at: Point, now: number, smooth: boolean): void {
    this.#followsFit = false;
    const from = smooth && this.#transition !== null ? this.#transition.to : this.#view;
    const to = zoomAtPoint(from, factor, at, this.#room, this.#canvas, this.#maxZoom);
    if (smooth) this.#animateTo(to, now);
    else this.#jump(to, now);
  }

  pan(dx: number, dy: number, now: number): void {
    this.#followsFit = false;
    this.#jump(this.#clamp({ ...this.#view, x: this.#view.x + dx, y: this.#view.y + dy }), now);
  }

  /** Advances the current transition and returns whether it is still in progress. */
  advance(now: number): boolean {
    const transition = this.#transition;
    if (transition === null) return false;
    const t = Math.min(1, Math.max(0, (now - transition.startedAt) / TRANSITION_MS));
    this.#view = t >= 1 ? transition.to : interpolateViewport(transition.from, transition.to, t);
    this.#movedAt = now;
    if (t >= 1) {
      this.#transition = null;
      this.#movedAt = now - SETTLE_MS;
    }
    return t < 1;
  }

  /** Returns the time in milliseconds until the view is settled, or 0 if it already is. */
  settlesIn(now: number): number {
    if (this.#transition !== null) return SETTLE_MS;
    return Math.max(0, SETTLE_MS - (now - this.#movedAt));
  }

  #home(): Viewport {
    return fitRoom(this.#room, this.#canvas);
  }

  #clamp(view: Viewport): Viewport {
    return clampViewport(view, this.#room, this.#canvas, this.#maxZoom);
  }

  #jump(to: Viewport, now: number): void {
    this.#transition = null;
    this.#view = to;
    this.#movedAt = now;
  }

  #animateTo(to: Viewport, now: number): void {
    if (this.#reducedMotion()) {
      this.#jump(to, now - SETTLE_MS);
      return;
    }
    this.#transition = { from: this.#view, to, startedAt: now };
    this.#movedAt = now;
  }
}
