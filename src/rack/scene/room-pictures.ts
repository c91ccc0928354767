import { fitRoom, type RoomLayout, type Size, type Viewport } from '#rack/model';
import { paintBackdrop } from './paint-backdrop.ts';
import { paintRoom, type RoomPicture } from './paint-room.ts';
import type { SoftCanvas } from './painted-texture.ts';
import { takeSheet } from './room-sheets.ts';

/** A backdrop canvas with a transparent overlay for cables and labels, which makes cable changes cheap. */
interface Layer {
  readonly back: SoftCanvas;
  readonly front: SoftCanvas;
  /** The viewport and layout for which the backdrop was painted, or null if it has not been painted. */
  backdrop: { readonly view: Viewport; readonly layout: RoomLayout } | null;
  /** The viewport for which the layer was painted, or null if the layer is stale. */
  painted: Viewport | null;
  /** The current CSS transform, or null if hidden. It is cached to avoid style access on every frame. */
  placed: string | null;
}

/**
 * Draws the static content in two layers behind the Phaser canvas: the whole room, and a sharp close-up that
 * is painted once the camera settles. Only one is visible while the camera is idle. They are DOM canvases
 * because the browser composites an unchanged canvas cheaply, whereas Phaser would shade every pixel of a
 * texture each time an LED blinks.
 */
export class RoomPictures {
  readonly #pixelRatio: number;
  readonly #whole: Layer;
  readonly #close: Layer;
  #canvas: Size = { width: 1, height: 1 };

  /** `parent` must be a positioned element that clips its overflow. */
  constructor(parent: HTMLElement, pixelRatio: number) {
    this.#pixelRatio = pixelRatio;
    this.#whole = addLayer(parent);
    this.#close = addLayer(parent);
  }

  /** Marks both layers as stale after the static content changes. */
  invalidate(): void {
    this.#whole.painted = null;
    this.#close.painted = null;
  }

  /**
   * Sets the visible size. The canvases never shrink, because reallocation is slow and the excess is clipped.
   */
  resize(canvas: Size): void {
    this.#canvas = canvas;
    for (const layer of [this.#whole, this.#close]) {
      for (const { canvas: element } of [layer.back, layer.front]) {
        if (element.width < canvas.width) element.width = canvas.width;
        if (element.height < canvas.height) element.height = canvas.height;
        element.style.width = `${element.width / this.#pixelRatio}px`;
        element.style.height = `${element.height / this.#pixelRatio}px`;
        element.style.visibility = 'hidden';
      }
      layer.backdrop = null;
      layer.painted = null;
      layer.placed = null;
    }
  }

  /** Positions the layers. The expensive close-up is painted only if the camera has `settled`. */
  show(view: Viewport, picture: RoomPicture, settled: boolean): void {
    const whole = fitRoom(picture.layout, this.#canvas);
    const closer = view.zoom > whole.zoom * 1.001;
    if (closer && settled && !isSame(this.#close.painted, view)) this.#paint(this.#close, view, picture);
    const closeCovers = closer && isSame(this.#close.painted, view);
    if (!closeCovers && this.#whole.painted === null) this.#paint(this.#whole, whole, picture);
    this.#place(this.#whole, view, !closeCovers);
    this.#place(this.#close, view, closer);
  }

  #paint(layer: Layer, view: Viewport, picture: RoomPicture): void {
    const { layout } = picture;
    const known = layer.backdrop;
    const isKnown = known?.layout === layout && isSame(known.view, view);
    if (!isKnown) {
      paintWithin(layer.back, this.#canvas, (context) => paintBackdrop(context, this.#canvas, picture, view));
      layer.backdrop = { view, layout };
    }
    paintWithin(layer.front, this.#canvas, (context) => paintRoom(context, this.#canvas, picture, view));
    layer.painted = view;
  }

  #place(layer: Layer, view: Viewport, wanted: boolean): void {
    const { painted } = layer;
    const place = wanted && painted !== null ? this.#transform(painted, view) : null;
    if (place === layer.placed) return;
    layer.placed = place;
    for (const { canvas } of [layer.back, layer.front]) {
      canvas.style.visibility = place === null ? 'hidden' : 'visible';
      if (place !== null) canvas.style.transform = place;
    }
  }

  #transform(painted: Viewport, view: Viewport): string {
    if (isSame(painted, view)) return 'none';
    const scale = view.zoom / painted.zoom;
    const x = (view.x - painted.x * scale) / this.#pixelRatio;
    const y = (view.y - painted.y * scale) / this.#pixelRatio;
    return `translate(${x}px, ${y}px) scale(${scale})`;
  }
}

function addLayer(parent: HTMLElement): Layer {
  const [back, front] = [takeSheet(), takeSheet()];
  for (const { canvas } of [back, front]) {
    canvas.style.cssText = 'position:absolute;inset:0 auto auto 0;transform-origin:0 0;visibility:hidden';
    parent.append(canvas);
  }
  return { back, front, backdrop: null, painted: null, placed: null };
}

/** Clips painting to the visible area, so that lines at its edge render the same on any canvas size. */
function paintWithin(
  { context }: SoftCanvas,
  { width, height }: Size,
  paint: (context: CanvasRenderingContext2D) => void,
): void {
  if (context === null) return;
  context.save();
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.beginPath();
  context.rect(0, 0, width, height);
  context.clip();
  paint(context);
  context.restore();
}

function isSame(a: Viewport | null, b: Viewport): boolean {
  return a !== null && a.zoom === b.zoom && a.x === b.x && a.y === b.y;
}
