import { fitRoom, type RoomLayout, type Size, type Viewport } from '#rack/model';
import { paintBackdrop } from './paint-backdrop.ts';
import { paintRoomForeground, type RoomPaintInput } from './paint-room.ts';
import { type CpuCanvas, createCpuCanvas } from './painted-texture.ts';

/** A backdrop canvas with a transparent overlay for cables and labels, which makes cable changes cheap. */
interface Layer {
  readonly back: CpuCanvas;
  readonly front: CpuCanvas;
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
export class StaticRoomLayers {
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
  show(view: Viewport, input: RoomPaintInput, settled: boolean): void {
    const whole = fitRoom(input.layout, this.#canvas);
    const isZoomedIn = view.zoom > whole.zoom * 1.001;
    if (isZoomedIn && settled && !isSameViewport(this.#close.painted, view))
      this.#paint(this.#close, view, input);
    const closeCovers = isZoomedIn && isSameViewport(this.#close.painted, view);
    if (!closeCovers && this.#whole.painted === null) this.#paint(this.#whole, whole, input);
    this.#place(this.#whole, view, !closeCovers);
    this.#place(this.#close, view, isZoomedIn);
  }

  #paint(layer: Layer, view: Viewport, input: RoomPaintInput): void {
    const { layout } = input;
    const cached = layer.backdrop;
    const isCached = cached?.layout === layout && isSameViewport(cached.view, view);
    if (!isCached) {
      paintClipped(layer.back, this.#canvas, (context) => paintBackdrop(context, this.#canvas, input, view));
      layer.backdrop = { view, layout };
    }
    paintClipped(layer.front, this.#canvas, (context) =>
      paintRoomForeground(context, this.#canvas, input, view),
    );
    layer.painted = view;
  }

  #place(layer: Layer, view: Viewport, isVisible: boolean): void {
    const { painted } = layer;
    const transform = isVisible && painted !== null ? this.#transform(painted, view) : null;
    if (transform === layer.placed) return;
    layer.placed = transform;
    for (const { canvas } of [layer.back, layer.front]) {
      canvas.style.visibility = transform === null ? 'hidden' : 'visible';
      if (transform !== null) canvas.style.transform = transform;
    }
  }

  #transform(painted: Viewport, view: Viewport): string {
    if (isSameViewport(painted, view)) return 'none';
    const scale = view.zoom / painted.zoom;
    const x = (view.x - painted.x * scale) / this.#pixelRatio;
    const y = (view.y - painted.y * scale) / this.#pixelRatio;
    return `translate(${x}px, ${y}px) scale(${scale})`;
  }
}

function addLayer(parent: HTMLElement): Layer {
  const [back, front] = [createCpuCanvas(1, 1), createCpuCanvas(1, 1)];
  for (const { canvas } of [back, front]) {
    canvas.style.cssText = 'position:absolute;inset:0 auto auto 0;transform-origin:0 0;visibility:hidden';
    parent.append(canvas);
  }
  return { back, front, backdrop: null, painted: null, placed: null };
}

/** Clips painting to the visible area, so that lines at its edge render the same on any canvas size. */
function paintClipped(
  { context }: CpuCanvas,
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

function isSameViewport(a: Viewport | null, b: Viewport): boolean {
  return a !== null && a.zoom === b.zoom && a.x === b.x && a.y === b.y;
}
