import type { Attributes, Drawing, Shape } from '#rack/model';
import { softCanvas } from './painted-texture.ts';

type Context = CanvasRenderingContext2D;

/** Paints a drawing with its top-left corner at the origin. One context unit is one millimeter. */
export type Painter = (context: Context) => void;

/** Creates the fill style for a shape with the given bounding box. */
type Ink = (boxOfShape: () => Box) => (context: Context) => string | CanvasGradient | CanvasPattern;

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The fills and reusable shapes that a drawing refers to, by ID. */
interface Shelf {
  readonly inks: Map<string, Ink>;
  readonly stamps: Map<string, readonly Painter[]>;
}

/**
 * Compiles a drawing into canvas operations. Only the SVG subset that `svg.ts` produces is supported. Loading
 * an SVG image instead would be asynchronous and several times slower, because the browser treats it as a
 * separate document with its own styles and layout.
 */
export function painterOf({ definitions, shapes }: Drawing): Painter {
  const shelf: Shelf = { inks: new Map(), stamps: new Map() };
  for (const each of definitions) define(each, shelf);
  const painters = paintersOf(shapes, shelf);
  return (context) => {
    context.lineCap = 'butt';
    context.lineJoin = 'miter';
    for (const paint of painters) paint(context);
    context.globalAlpha = 1;
  };
}

function paintersOf(shapes: readonly Shape[], shelf: Shelf): readonly Painter[] {
  return shapes.flatMap((shape) => {
    if (shape.name !== 'use') return paintersOfShape(shape, shelf);
    const { attributes } = shape;
    const stamp = shelf.stamps.get(textOf(attributes, 'href').slice(1)) ?? [];
    return [stamped(stamp, numberOf(attributes, 'x'), numberOf(attributes, 'y'))];
  });
}

function define({ name, attributes, children }: Shape, shelf: Shelf): void {
  const id = textOf(attributes, 'id');
  if (name === 'g') shelf.stamps.set(id, paintersOf(children, shelf));
  else if (name === 'pattern') shelf.inks.set(id, patternOf(attributes, paintersOf(children, shelf)));
  else shelf.inks.set(id, gradientOf(name, attributes, children));
}

function stamped(painters: readonly Painter[], x: number, y: number): Painter {
  return (context) => {
    context.translate(x, y);
    for (const paint of painters) paint(context);
    context.translate(-x, -y);
  };
}

function paintersOfShape({ name, attributes }: Shape, shelf: Shelf): readonly Painter[] {
  const [fill, stroke] = [textOf(attributes, 'fill', 'none'), textOf(attributes, 'stroke', 'none')];
  // Anchors only mark positions and are invisible.
  if (fill === 'none' && stroke === 'none') return [];
  const box = boxOf(name, attributes);
  const painters: Painter[] = [];
  const isPlain = name === 'rect' && attributes['rx'] === undefined;
  const path = isPlain && stroke === 'none' ? null : pathOf(name, attributes, box);
  if (fill !== 'none') {
    const ink = inkOf(fill, shelf)(() => (name === 'path' ? boxOfPath(textOf(attributes, 'd')) : box));
    const alpha = Number(attributes['fill-opacity'] ?? 1);
    painters.push((context) => {
      context.globalAlpha = alpha;
      context.fillStyle = ink(context);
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

function inkOf(fill: string, { inks }: Shelf): Ink {
  const id = /^url\(#(.+)\)$/.exec(fill)?.[1];
  return (id === undefined ? undefined : inks.get(id)) ?? (() => () => fill);
}

/** Creates a gradient that spans the bounding box of the shape it fills. */
function gradientOf(name: string, attributes: Attributes, stops: readonly Shape[]): Ink {
  const at = (key: string) => numberOf(attributes, key);
  return (boxOfShape) => {
    let made: CanvasGradient | null = null;
    return (context) => {
      if (made !== null) return made;
      const { x, y, width, height } = boxOfShape();
      const [cx, cy] = [x + at('cx') * width, y + at('cy') * height];
      made =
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
        const colour = `${stop['stop-color']}${alpha.toString(16).padStart(2, '0')}`;
        made.addColorStop(numberOf(stop, 'offset'), colour);
      }
      return made;
    };
  };
}

/**
 * Creates a pattern whose tile is rendered at the current scale and rendered again when the scale changes.
 */
function patternOf(attributes: Attributes, painters: readonly Painter[]): Ink {
  const [width, height] = [numberOf(attributes, 'width'), numberOf(attributes, 'height')];
  let made: CanvasPattern | null = null;
  let madeFor = 0;
  const ink = (context: Context): CanvasPattern | string => {
    const scale = context.getTransform().a;
    if (made !== null && madeFor === scale) return made;
    const tile = softCanvas(Math.ceil(width * scale), Math.ceil(height * scale));
    const [across, down] = [tile.canvas.width / width, tile.canvas.height / height];
    tile.context?.scale(across, down);
    if (tile.context !== null) for (const paint of painters) paint(tile.context);
    made = context.createPattern(tile.canvas, 'repeat');
    made?.setTransform(new DOMMatrix().scale(1 / across, 1 / down));
    madeFor = scale;
    return made ?? 'transparent';
  };
  return () => ink;
}

function boxOf(name: string, attributes: Attributes): Box {
  if (name !== 'circle') {
    const [x, y] = [numberOf(attributes, 'x'), numberOf(attributes, 'y')];
    return { x, y, width: numberOf(attributes, 'width'), height: numberOf(attributes, 'height') };
  }
  const r = numberOf(attributes, 'r');
  return {
    x: numberOf(attributes, 'cx') - r,
    y: numberOf(attributes, 'cy') - r,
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

function pathOf(name: string, attributes: Attributes, box: Box): Path2D {
  if (name === 'path') return turned(new Path2D(textOf(attributes, 'd')), textOf(attributes, 'transform'));
  const path = new Path2D();
  if (name === 'line') {
    path.moveTo(numberOf(attributes, 'x1'), numberOf(attributes, 'y1'));
    path.lineTo(numberOf(attributes, 'x2'), numberOf(attributes, 'y2'));
  } else if (name === 'circle') {
    path.arc(box.x + box.width / 2, box.y + box.height / 2, box.width / 2, 0, 2 * Math.PI);
    path.closePath();
  } else path.roundRect(box.x, box.y, box.width, box.height, numberOf(attributes, 'rx'));
  return path;
}

function turned(path: Path2D, transform: string): Path2D {
  const degrees = /^rotate\((.+)\)$/.exec(transform)?.[1];
  if (degrees === undefined) return path;
  const whole = new Path2D();
  whole.addPath(path, new DOMMatrix().rotate(Number(degrees)));
  return whole;
}

const numberOf = (attributes: Attributes, name: string): number => Number(attributes[name] ?? 0);
const textOf = (attributes: Attributes, name: string, otherwise = ''): string =>
  String(attributes[name] ?? otherwise);
