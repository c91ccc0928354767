import { type Point, pointAlongPath, type WallDrawing, type WallFigure, type WallRect } from '#rack/model';
import { WALL_BACKGROUND } from '../colors.ts';
import { createCpuCanvas } from '../painted-texture.ts';
import { getClampedPixelRatio } from '../room-canvas.ts';
import { paintFigure } from './paint-figure.ts';
import type { WallSprites } from './wall-sprites.ts';

/** The heartbeat interval (W-5). */
const HEARTBEAT_MS = 1200;
/** Pulses move in steps, so that a healthy cluster needs only a few frames per second. */
const PULSE_STEPS = 6;
const MIN_PULSE_INTERVAL_MS = 150;
/** The margin around a figure that its strokes can reach, in drawing units. */
const BLEED = 3;

export interface WallDisplayOptions {
  /** The element that receives the canvas. */
  readonly parent: HTMLElement;
  /** The scrolling ancestor, outside which no sprite is shown. */
  readonly viewport: HTMLElement;
  readonly reducedMotion: () => boolean;
}

/**
 * Shows a drawing on the room's wall. Like the racks, it is painted on a canvas behind the Phaser canvas, and
 * Phaser draws only what moves. Without Phaser, it is complete but still.
 */
export class WallDisplay {
  readonly #options: WallDisplayOptions;
  readonly #surface = createCpuCanvas(1, 1);
  readonly #listeners = new AbortController();
  #sprites: WallSprites | null = null;
  #drawing: WallDrawing | null = null;
  #pixelsPerUnit = 0;
  /** The figures on the canvas, with a serialized form for detecting changes. */
  #painted = new Map<string, { readonly bounds: WallRect; readonly content: string }>();
  /** The keys of the figures that Phaser is drawing instead. */
  readonly #sliding = new Set<string>();
  #pulseStep = 0;
  #pulsedAt = 0;

  constructor(options: WallDisplayOptions) {
    this.#options = options;
    options.parent.append(this.#surface.canvas);
    const { signal } = this.#listeners;
    options.viewport.addEventListener('scroll', () => this.#placePulses(), { signal, passive: true });
    document.fonts.addEventListener('loadingdone', () => this.#paint(true), { signal });
  }

  /** Sets the Phaser layer that animates the display. */
  attach(sprites: WallSprites | null): void {
    this.#sprites = sprites;
    this.#sliding.clear();
    this.#paint(false);
    this.#placePulses();
  }

  /** Displays a drawing. Only the figures that changed are repainted. */
  show(drawing: WallDrawing): void {
    const before = this.#drawing;
    this.#drawing = drawing;
    const isResized = this.#resize(drawing);
    if (before?.width === drawing.width && !this.#options.reducedMotion()) this.#startSlides(before, drawing);
    this.#paint(isResized);
    if (isResized || JSON.stringify(before?.pulsePaths) !== JSON.stringify(drawing.pulsePaths))
      this.#placePulses();
  }

  /** Moves the heartbeat pulses to their position at a simulated time. */
  setTime(simulatedMs: number): void {
    const step = Math.floor(((simulatedMs % HEARTBEAT_MS) / HEARTBEAT_MS) * PULSE_STEPS);
    const now = performance.now();
    if (step === this.#pulseStep || now - this.#pulsedAt < MIN_PULSE_INTERVAL_MS) return;
    if (this.#options.reducedMotion()) return;
    this.#pulseStep = step;
    this.#pulsedAt = now;
    this.#placePulses();
  }

  destroy(): void {
    this.#listeners.abort();
    this.#drawing = null;
    this.#sprites?.finishSlides();
    this.#sprites?.showPulses([]);
    this.#surface.canvas.remove();
  }

  #resize({ width, height, scale }: WallDrawing): boolean {
    const { canvas } = this.#surface;
    const ratio = getClampedPixelRatio();
    const size = { width: Math.floor(width * scale * ratio), height: Math.floor(height * scale * ratio) };
    if (canvas.width === size.width && canvas.height === size.height && this.#pixelsPerUnit === scale * ratio)
      return false;
    this.#pixelsPerUnit = scale * ratio;
    Object.assign(canvas, size);
    canvas.style.cssText = `display:block;width:${size.width / ratio}px;height:${size.height / ratio}px`;
    return true;
  }

  #paint(isComplete: boolean): void {
    const { context, canvas } = this.#surface;
    if (context === null || this.#drawing === null) return;
    const figures = this.#drawing.figures.filter(({ key }) => !this.#sliding.has(key));
    const [before, after] = [this.#painted, new Map(figures.map(toPaintedEntry))];
    this.#painted = after;
    const changed = [...before, ...after]
      .filter(([key]) => before.get(key)?.content !== after.get(key)?.content)
      .map(([, { bounds }]) => bounds);
    if (changed.length === 0 && !isComplete) return;
    const zoom = this.#pixelsPerUnit;
    context.save();
    if (!isComplete) clipToPixels(context, changed, zoom);
    context.fillStyle = WALL_BACKGROUND;
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.scale(zoom, zoom);
    for (const figure of figures)
      if (isComplete || changed.some((area) => overlaps(area, figure.bounds))) paintFigure(context, figure);
    context.restore();
  }

  #startSlides(before: WallDrawing, { figures, scale }: WallDrawing): void {
    const sprites = this.#sprites;
    const moves = figures.flatMap((figure) => {
      const old =
        figure.place === undefined ? undefined : before.figures.find(({ key }) => key === figure.key);
      return old === undefined || old.place === figure.place ? [] : [{ figure, from: old.bounds }];
    });
    if (sprites === null || moves.length === 0) return;
    sprites.finishSlides();
    const toSprite = this.#getSpriteProjection(sprites, scale);
    for (const { figure, from: origin } of moves) {
      const { key, bounds } = figure;
      const [from, to] = [toSprite(origin), toSprite(bounds)];
      if (from === null || to === null) continue;
      this.#sliding.add(key);
      const paint = (context: CanvasRenderingContext2D) => {
        context.scale(scale, scale);
        context.translate(-bounds.x, -bounds.y);
        paintFigure(context, figure);
      };
      const onArrived = () => {
        this.#sliding.delete(key);
        this.#paint(false);
      };
      sprites.slide({
        width: bounds.width * scale,
        height: bounds.height * scale,
        paint,
        from,
        to,
        onArrived,
      });
    }
  }

  #placePulses(): void {
    const [sprites, drawing] = [this.#sprites, this.#drawing];
    if (sprites === null || drawing === null) return;
    const toSprite = this.#getSpriteProjection(sprites, drawing.scale);
    // Heartbeats travel in both directions.
    const fraction = (this.#pulseStep + 0.5) / PULSE_STEPS;
    const points = drawing.pulsePaths.flatMap((path) => [
      pointAlongPath(path, fraction),
      pointAlongPath(path, 1 - fraction),
    ]);
    sprites.showPulses(points.flatMap((point) => toSprite(point) ?? []));
  }

  /** Returns a function that maps a drawing point to the Phaser canvas, or to null if it is out of view. */
  #getSpriteProjection(sprites: WallSprites, scale: number): (point: Point) => Point | null {
    const wall = this.#surface.canvas.getBoundingClientRect();
    const visible = this.#options.viewport.getBoundingClientRect();
    const origin = sprites.canvas.getBoundingClientRect();
    return ({ x, y }) => {
      const top = wall.top + y * scale;
      if (top < visible.top || top >= visible.bottom) return null;
      return { x: wall.left + x * scale - origin.left, y: top - origin.top };
    };
  }
}

const toPaintedEntry = (figure: WallFigure) =>
  [figure.key, { bounds: figure.bounds, content: JSON.stringify(figure) }] as const;

/** Clips to whole pixels, because a partially covered pixel would keep some of its old color. */
function clipToPixels(context: CanvasRenderingContext2D, areas: readonly WallRect[], zoom: number): void {
  context.beginPath();
  for (const { x, y, width, height } of areas) {
    const [left, top] = [Math.floor((x - BLEED) * zoom), Math.floor((y - BLEED) * zoom)];
    context.rect(left, top, Math.ceil((width + 2 * BLEED) * zoom), Math.ceil((height + 2 * BLEED) * zoom));
  }
  context.clip();
}

function overlaps(a: WallRect, b: WallRect): boolean {
  const gap = 2 * BLEED + 2;
  return (
    a.x < b.x + b.width + gap &&
    b.x < a.x + a.width + gap &&
    a.y < b.y + b.height + gap &&
    b.y < a.y + a.height + gap
  );
}
