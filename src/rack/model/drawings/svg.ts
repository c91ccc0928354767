/** Helpers for building SVG drawings in code. All measurements are in millimeters. */

/** SVG attributes. Undefined values are omitted from the output. */
export type SvgAttributes = Readonly<Record<string, string | number | undefined>>;

/** An SVG element: either a shape or a definition that shapes refer to. */
export interface Shape {
  readonly name: string;
  readonly attributes: SvgAttributes;
  readonly children: readonly Shape[];
}

/** A shape or a nested list of shapes, in paint order. */
export type ShapeTree = Shape | readonly ShapeTree[];

export interface SvgDrawing {
  /** Width and height are in mm. */
  readonly width: number;
  readonly height: number;
  /** Gradients, patterns and reusable shapes, each identified by its `id` attribute. */
  readonly definitions: readonly Shape[];
  readonly shapes: readonly Shape[];
}

export function svgElement(name: string, attributes: SvgAttributes, children: ShapeTree = []): Shape {
  return { name, attributes, children: flatten(children) };
}

export function rect(x: number, y: number, width: number, height: number, more: SvgAttributes = {}): Shape {
  return svgElement('rect', { x, y, width, height, ...more });
}

export function circle(cx: number, cy: number, r: number, more: SvgAttributes = {}): Shape {
  return svgElement('circle', { cx, cy, r, ...more });
}

export function path(d: string, more: SvgAttributes = {}): Shape {
  return svgElement('path', { d, ...more });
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
  return svgElement('line', {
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
export function verticalGradient(id: string, stops: readonly (readonly [number, string, number?])[]): Shape {
  return svgElement('linearGradient', { id, x1: 0, y1: 0, x2: 0, y2: 1 }, createStops(stops));
}

/** Defines a left-to-right gradient. */
export function horizontalGradient(
  id: string,
  stops: readonly (readonly [number, string, number?])[],
): Shape {
  return svgElement('linearGradient', { id, x1: 0, y1: 0, x2: 1, y2: 0 }, createStops(stops));
}

export function radialGradient(
  id: string,
  stops: readonly (readonly [number, string, number?])[],
  cy = 0.5,
): Shape {
  return svgElement('radialGradient', { id, cx: 0.5, cy, r: 0.55 }, createStops(stops));
}

const reusableShapes = new Map<string, Shape>();

/**
 * Places a shape that is defined once and reused throughout a drawing. `shape` is drawn relative to the
 * origin and cached by `key`, so the key must include every parameter that affects it.
 */
export function reusableShape(key: string, x: number, y: number, shape: () => ShapeTree): Shape {
  if (!reusableShapes.has(key)) reusableShapes.set(key, svgElement('g', { id: key }, shape()));
  return svgElement('use', { href: `#${key}`, x, y });
}

/** Assembles a drawing and adds definitions for the reusable shapes that it refers to. */
export function createDrawing(
  width: number,
  height: number,
  definitions: readonly Shape[],
  body: readonly ShapeTree[],
): SvgDrawing {
  const shapes = flatten(body);
  const used = new Set(
    shapes.flatMap(({ name, attributes }) => (name === 'use' ? [attributes['href']] : [])),
  );
  const stamped = [...reusableShapes].flatMap(([key, shape]) => (used.has(`#${key}`) ? [shape] : []));
  return { width, height, definitions: [...definitions, ...stamped], shapes };
}

/** Serializes a drawing as an SVG document that can be displayed as an image. */
export function serializeSvg({ width, height, definitions, shapes }: SvgDrawing): string {
  const size = { width, height, viewBox: `0 0 ${formatCoordinate(width)} ${formatCoordinate(height)}` };
  const parts = [svgElement('defs', {}, definitions), ...shapes];
  return serializeShape(svgElement('svg', { xmlns: 'http://www.w3.org/2000/svg', ...size }, parts));
}

function serializeShape({ name, attributes, children }: Shape): string {
  const pairs = Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : [` ${key}="${typeof value === 'number' ? formatCoordinate(value) : value}"`],
  );
  return `<${name}${pairs.join('')}>${children.map(serializeShape).join('')}</${name}>`;
}

/** Flattens nested shapes, preserving paint order. */
export function flatten(drawn: ShapeTree): readonly Shape[] {
  return isShape(drawn) ? [drawn] : drawn.flatMap(flatten);
}

function isShape(drawn: ShapeTree): drawn is Shape {
  return 'name' in drawn;
}

function createStops(stops: readonly (readonly [number, string, number?])[]): readonly Shape[] {
  return stops.map(([offset, color, opacity]) =>
    svgElement('stop', { offset, 'stop-color': color, 'stop-opacity': opacity }),
  );
}

/** Formats a number for path data, rounded to two decimal places (0.01 mm). */
export function formatCoordinate(value: number): string {
  return String(Math.round(value * 100) / 100);
}
