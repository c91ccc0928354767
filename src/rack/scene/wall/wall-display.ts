import { pointAlongPath, type WallDrawing, type WallFigure, type WallRect } from '#rack/model';
import { WALL_BACKGROUND } from '../colors.ts';
import { createCpuCanvas, getClampedPixelRatio } from '../cpu-canvas.ts';
import { paintFigure } from './paint-figure.ts';

/** The heartbeat interval (W-5). */
const HEARTBEAT_MS = 1200;
/** Pulses move in steps, so that a healthy cluster needs only a few frames per second. */
const PULSE_STEPS = 6;
const MIN_PULSE_INTERVAL_MS = 150;
/** The margin around a figure that its strokes can reach, in drawing units. */
const BLEED = 3;
const SLIDE = { duration: 700, easing: 'ease-in-out' };
const PULSE_STYLE =
  'position:absolute;inset:-7px auto auto -7px;width:14px;height:14px;' +
  'background:radial-gradient(closest-side,#fff 30%,#fff6 45%,#fff0)';

export interface WallDisplayOptions {
  /** The element that receives the canvas. */
  readonly parent: HTMLElement;
  readonly reducedMotion: () => boolean;
}

/**
 * Shows the cluster view's diagram. It is a scrolling panel of its own, so it does not use the room's Phaser game.
 * Pulses and sliding groups are small elements above the canvas.
 */
export class WallDisplay {
  readonly #options: WallDisplayOptions;
  readonly #surface = createCpuCanvas(1, 1);
  readonly #listeners = new AbortController();
  readonly #overlay = document.createElement('div');
  readonly #pulses: HTMLElement[] = [];
  #drawing: WallDrawing | null = null;
  #pixelsPerUnit = 0;
  /** The figures on the canvas, with a serialized form for detecting changes. */
  #painted = new Map<string, { readonly bounds: WallRect; readonly content: string }>();
  /** The figures that are sliding, and therefore not on the canvas, by key. */
  readonly #sliding = new Map<string, Animation>();
  #pulseStep = 0;
  #pulsedAt = 0;

  constructor(options: WallDisplayOptions) {
    this.#options = options;
    options.parent.style.position = 'relative';
    this.#overlay.style.cssText = 'position:absolute;inset:0;overflow:hidden;pointer-events:none';
    options.parent.append(this.#surface.canvas, this.#overlay);
    const { signal } = this.#listeners;
    document.fonts.addEventListener('loadingdone', () => this.#paint(true), { signal });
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
    this.#overlay.remove();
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
    for (const figure of figures) {
      const old =
        figure.place === undefined ? undefined : before.figures.find(({ key }) => key === figure.key);
      if (old !== undefined && old.place !== figure.place) this.#slide(figure, old.bounds, scale);
    }
  }

  #slide(figure: WallFigure, from: WallRect, scale: number): void {
    const { key, bounds } = figure;
    const zoom = this.#pixelsPerUnit;
    const { canvas, context } = createCpuCanvas(bounds.width * zoom, bounds.height * zoom);
    if (context === null) return;
    context.setTransform(zoom, 0, 0, zoom, -bounds.x * zoom, -bounds.y * zoom);
    paintFigure(context, figure);
    canvas.style.cssText = `position:absolute;inset:0 auto auto 0;width:${bounds.width * scale}px`;
    this.#overlay.append(canvas);
    const translate = [from, bounds].map(({ x, y }) => `${x * scale}px ${y * scale}px`);
    const animation = canvas.animate({ translate }, SLIDE);
    this.#sliding.get(key)?.finish();
    this.#sliding.set(key, animation);
    animation.onfinish = () => {
      canvas.remove();
      if (this.#sliding.get(key) === animation) this.#sliding.delete(key);
      this.#paint(false);
    };
  }

  #placePulses(): void {
    if (this.#drawing === null) return;
    const { pulsePaths, scale } = this.#drawing;
    // Heartbeats travel in both directions.
    const fraction = (this.#pulseStep + 0.5) / PULSE_STEPS;
    const points = pulsePaths.flatMap((path) => [
      pointAlongPath(path, fraction),
      pointAlongPath(path, 1 - fraction),
    ]);
    for (const unused of this.#pulses.splice(points.length)) unused.remove();
    for (const [index, { x, y }] of points.entries()) {
      const pulse = this.#pulses[index] ?? this.#addPulse();
      pulse.style.translate = `${x * scale}px ${y * scale}px`;
    }
  }

  #addPulse(): HTMLElement {
    const pulse = this.#overlay.appendChild(document.createElement('div'));
    pulse.style.cssText = PULSE_STYLE;
    this.#pulses.push(pulse);
    return pulse;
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
