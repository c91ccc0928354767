import type { Shape, SvgAttributes, SvgDrawing } from '#rack/model';
import { createCpuCanvas } from './cpu-canvas.ts';

type Context = CanvasRenderingContext2D;

/** Paints a drawing with its top-left corner at the origin. One context unit is one millimeter. */
export type PaintFunction = (context: Context) => void;

/** Creates the fill style for a shape with the given bounding box. */
type FillFactory = (boxOfShape: () => Box) => (context: Context) => string | CanvasGradient | CanvasPattern;

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The fills and reusable shapes that a drawing refers to, by ID. */
interface Definitions {
  readonly inks: Map<string, FillFactory>;
  readonly stamps: Map<string, readonly PaintFunction[]>;
}

/**
 * Compiles a drawing into canvas operations. Only the SVG subset that `svg.ts` produces is supported. Loading
 * an SVG image instead would be asynchronous and several times slower, because the browser treats it as a
 * separate document with its own styles and layout.
 */
export function compileDrawing({ definitions, shapes }: SvgDrawing): PaintFunction {
  const defs: Definitions = { inks: new Map(), stamps: new Map() };
  for (const each of definitions) define(each, defs);
  const painters = compileShapes(shapes, defs);
  return (context) => {
    context.lineCap = 'butt';
    context.lineJoin = 'miter';
    for (const paint of painters) paint(context);
    context.globalAlpha = 1;
  };
}

function compileShapes(shapes: readonly Shape[], defs: Definitions): readonly PaintFunction[] {
  return shapes.flatMap((shape) => {
    if (shape.name !== 'use') return compileShape(shape, defs);
    const { attributes } = shape;
    const stamp = defs.stamps.get(readString(attributes, 'href').slice(1)) ?? [];
    return [translated(stamp, readNumber(attributes, 'x'), readNumber(attributes, 'y'))];
  });
}

function define({ name, attributes, children }: Shape, defs: Definitions): void {
  const id = readString(attributes, 'id');
  if (name === 'g') defs.stamps.set(id, compileShapes(children, defs));
  else if (name === 'pattern')
    defs.inks.set(id, createPatternFill(attributes, compileShapes(children, defs)));
  else defs.inks.set(id, createGradientFill(name, attributes, children));
}

function translated(painters: readonly PaintFunction[], x: number, y: number): PaintFunction {
  return (context) => {
    context.translate(x, y);
    for (const paint of painters) paint(context);
    context.translate(-x, -y);
  };
}

function compileShape({ name, attributes }: Shape, defs: Definitions): readonly PaintFunction[] {
  const [fill, stroke] = [readString(attributes, 'fill', 'none'), readString(attributes, 'stroke', 'none')];
  // Anchors only mark positions and are invisible.
  if (fill === 'none' && stroke === 'none') return [];
  const box = boxOf(name, attributes);
  const painters: PaintFunction[] = [];
  const isPlain = name === 'rect' && attributes['rx'] === undefined;
  const path = isPlain && stroke === 'none' ? null : pathOf(name, attributes, box);
  if (fill !== 'none') {
    const getFill = resolveFill(
      fill,
      defs,
    )(() => (name === 'path' ? boxOfPath(readString(attributes, 'd')) : box));
    const alpha = Number(attributes['fill-opacity'] ?? 1);
    painters.push((context) => {
      context.globalAlpha = alpha;
      context.fillStyle = getFill(context);
      if (path === null) context.fillRect(box.x, box.y, box.width, box.height);
      else context.fill(path);
    });
  }
  if (stroke !== 'none' && path !== null) {
    const alpha = Number(attributes['stroke-opacity'] ?? 1);
    const width = Number(attributes['stroke-width'] ?? 1);
    const cap = attributes['stroke-linecap'] === 'round' ? 'round' : 'butt';
    painters.push((context) => {
      context.globalAlpha = alpha;
      context.strokeStyle = stroke;
      context.lineWidth = width;
      context.lineCap = cap;
      context.stroke(path);
    });
  }
  return painters;
}

function resolveFill(fill: string, { inks }: Definitions): FillFactory {
  const id = /^url\(#(.+)\)$/.exec(fill)?.[1];
  return (id === undefined ? undefined : inks.get(id)) ?? (() => () => fill);
}

/** Creates a gradient that spans the bounding box of the shape it fills. */
function createGradientFill(name: string, attributes: SvgAttributes, stops: readonly Shape[]): FillFactory {
  const at = (key: string) => readNumber(attributes, key);
  return (boxOfShape) => {
    let cached: CanvasGradient | null = null;
    return (context) => {
      if (cached !== null) return cached;
      const { x, y, width, height } = boxOfShape();
      const [cx, cy] = [x + at('cx') * width, y + at('cy') * height];
      cached =
        name === 'radialGradient'
          ? context.createRadialGradient(cx, cy, 0, cx, cy, at('r') * width)
          : context.createLinearGradient(
              x + at('x1') * width,
              y + at('y1') * height,
              x + at('x2') * width,
              y + at('y2') * height,
            );
      for (const { attributes: stop } of stops) {
        const alpha = Math.round(Number(stop['stop-opacity'] ?? 1) * 255);
        const color = `${stop['stop-color']}${alpha.toString(16).padStart(2, '0')}`;
        cached.addColorStop(readNumber(stop, 'offset'), color);
      }
      return cached;
    };
  };
}

/**
 * Creates a pattern whose tile is rendered at the current scale and rendered again when the scale changes.
 */
function createPatternFill(attributes: SvgAttributes, painters: readonly PaintFunction[]): FillFactory {
  const [width, height] = [readNumber(attributes, 'width'), readNumber(attributes, 'height')];
  let cached: CanvasPattern | null = null;
  let cachedScale = 0;
  const getFill = (context: Context): CanvasPattern | string => {
    const scale = context.getTransform().a;
    if (cached !== null && cachedScale === scale) return cached;
    const tile = createCpuCanvas(Math.ceil(width * scale), Math.ceil(height * scale));
    const [across, down] = [tile.canvas.width / width, tile.canvas.height / height];
    tile.context?.scale(across, down);
    if (tile.context !== null) for (const paint of painters) paint(tile.context);
    cached = context.createPattern(tile.canvas, 'repeat');
    cached?.setTransform(new DOMMatrix().scale(1 / across, 1 / down));
    cachedScale = scale;
    return cached ?? 'transparent';
  };
  return () => getFill;
}

function boxOf(name: string, attributes: SvgAttributes): Box {
  if (name !== 'circle') {
    const [x, y] = [readNumber(attributes, 'x'), readNumber(attributes, 'y')];
    return { x, y, width: readNumber(attributes, 'width'), height: readNumber(attributes, 'height') };
  }
  const r = readNumber(attributes, 'r');
  return {
    x: readNumber(attributes, 'cx') - r,
    y: readNumber(attributes, 'cy') - r,
    width: 2 * r,
    height: 2 * r,
  };
}

/** Returns the bounding box of a path's vertices. The curves in these drawings stay within that box. */
function boxOfPath(path: string): Box {
  let [x, y] = [0, 0];
  const [xs, ys]: [number[], number[]] = [[], []];
  for (const [, command = '', rest = ''] of path.matchAll(/([a-z])([^a-z]*)/gi)) {
    const numbers = [...rest.matchAll(/-?[\d.]+/g)].map(Number);
    const last = numbers.at(-1) ?? 0;
    const isRelative = command === command.toLowerCase();
    const [fromX, fromY] = isRelative ? [x, y] : [0, 0];
    if (command === 'Z') continue;
    if (command === 'v' || command === 'V') y = fromY + last;
    else if (command === 'h' || command === 'H') x = fromX + last;
    else [x, y] = [fromX + (numbers.at(-2) ?? 0), fromY + last];
    xs.push(x);
    ys.push(y);
  }
  const [left, top] = [Math.min(...xs), Math.min(...ys)];
  return { x: left, y: top, width: Math.max(...xs) - left, height: Math.max(...ys) - top };
}

function pathOf(name: string, attributes: SvgAttributes, box: Box): Path2D {
  if (name === 'path')
    return applyRotation(new Path2D(readString(attributes, 'd')), readString(attributes, 'transform'));
  const path = new Path2D();
  if (name === 'line') {
    path.moveTo(readNumber(attributes, 'x1'), readNumber(attributes, 'y1'));
    path.lineTo(readNumber(attributes, 'x2'), readNumber(attributes, 'y2'));
  } else if (name === 'circle') {
    path.arc(box.x + box.width / 2, box.y + box.height / 2, box.width / 2, 0, 2 * Math.PI);
    path.closePath();
  } else path.roundRect(box.x, box.y, box.width, box.height, readNumber(attributes, 'rx'));
  return path;
}

function applyRotation(path: Path2D, transform: string): Path2D {
  const degrees = /^rotate\((.+)\)$/.exec(transform)?.[1];
  if (degrees === undefined) return path;
  const rotated = new Path2D();
  rotated.addPath(path, new DOMMatrix().rotate(Number(degrees)));
  return rotated;
}

const readNumber = (attributes: SvgAttributes, name: string): number => Number(attributes[name] ?? 0);
const readString = (attributes: SvgAttributes, name: string, fallback = ''): string =>
  String(attributes[name] ?? fallback);
