/** Helpers for building SVG drawings in code. All measurements are in millimeters. */

/** SVG attributes. Undefined values are omitted from the output. */
export type Attributes = Readonly<Record<string, string | number | undefined>>;

/** An SVG element: either a shape or a definition that shapes refer to. */
export interface Shape {
  readonly name: string;
  readonly attributes: Attributes;
  readonly children: readonly Shape[];
}

/** A shape or a nested list of shapes, in paint order. */
export type Drawn = Shape | readonly Drawn[];

export interface Drawing {
  /** Width and height are in mm. */
  readonly width: number;
  readonly height: number;
  /** Gradients, patterns and reusable shapes, each identified by its `id` attribute. */
  readonly definitions: readonly Shape[];
  readonly shapes: readonly Shape[];
}

export function el(name: string, attributes: Attributes, children: Drawn = []): Shape {
  return { name, attributes, children: flat(children) };
}

export function rect(x: number, y: number, width: number, height: number, more: Attributes = {}): Shape {
  return el('rect', { x, y, width, height, ...more });
}

export function circle(cx: number, cy: number, r: number, more: Attributes = {}): Shape {
  return el('circle', { cx, cy, r, ...more });
}

export function path(d: string, more: Attributes = {}): Shape {
  return el('path', { d, ...more });
}

export function line(
  x1: number,
  y1: number,
  x2: number,
  y2: number,
  stroke: string,
  width = 1,
  opacity = 1,
): Shape {
  return el('line', {
    x1,
    y1,
    x2,
    y2,
    stroke,
    'stroke-width': width,
    'stroke-opacity': opacity === 1 ? undefined : opacity,
  });
}

/** Defines a top-to-bottom gradient. Each stop is `[offset, color]` or `[offset, color, opacity]`. */
export function vertical(id: string, stops: readonly (readonly [number, string, number?])[]): Shape {
  return el('linearGradient', { id, x1: 0, y1: 0, x2: 0, y2: 1 }, stopsOf(stops));
}

/** Defines a left-to-right gradient. */
export function horizontal(id: string, stops: readonly (readonly [number, string, number?])[]): Shape {
  return el('linearGradient', { id, x1: 0, y1: 0, x2: 1, y2: 0 }, stopsOf(stops));
}

export function radial(id: string, stops: readonly (readonly [number, string, number?])[], cy = 0.5): Shape {
  return el('radialGradient', { id, cx: 0.5, cy, r: 0.55 }, stopsOf(stops));
}

const stamps = new Map<string, Shape>();

/**
 * Places a shape that is defined once and reused throughout a drawing. `shape` is drawn relative to the
 * origin and cached by `key`, so the key must include every parameter that affects it.
 */
export function stamp(key: string, x: number, y: number, shape: () => Drawn): Shape {
  if (!stamps.has(key)) stamps.set(key, el('g', { id: key }, shape()));
  return el('use', { href: `#${key}`, x, y });
}

/** Assembles a drawing and adds definitions for the reusable shapes that it refers to. */
export function drawing(
  width: number,
  height: number,
  definitions: readonly Shape[],
  body: readonly Drawn[],
): Drawing {
  const shapes = flat(body);
  const used = new Set(
    shapes.flatMap(({ name, attributes }) => (name === 'use' ? [attributes['href']] : [])),
  );
  const stamped = [...stamps].flatMap(([key, shape]) => (used.has(`#${key}`) ? [shape] : []));
  return { width, height, definitions: [...definitions, ...stamped], shapes };
}

/** Serializes a drawing as an SVG document that can be displayed as an image. */
export function svgOf({ width, height, definitions, shapes }: Drawing): string {
  const size = { width, height, viewBox: `0 0 ${round(width)} ${round(height)}` };
  const parts = [el('defs', {}, definitions), ...shapes];
  return textOf(el('svg', { xmlns: 'http://www.w3.org/2000/svg', ...size }, parts));
}

function textOf({ name, attributes, children }: Shape): string {
  const words = Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : [` ${key}="${typeof value === 'number' ? round(value) : value}"`],
  );
  return `<${name}${words.join('')}>${children.map(textOf).join('')}</${name}>`;
}

/** Flattens nested shapes, preserving paint order. */
function flat(drawn: Drawn): readonly Shape[] {
  return isShape(drawn) ? [drawn] : drawn.flatMap(flat);
}

function isShape(drawn: Drawn): drawn is Shape {
  return 'name' in drawn;
}

function stopsOf(stops: readonly (readonly [number, string, number?])[]): readonly Shape[] {
  return stops.map(([offset, colour, opacity]) =>
    el('stop', { offset, 'stop-color': colour, 'stop-opacity': opacity }),
  );
}

/** Formats a number for path data, rounded to two decimal places (0.01 mm). */
export function round(value: number): string {
  return String(Math.round(value * 100) / 100);
}
