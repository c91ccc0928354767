import type { RectMm } from './anchor-types.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export const getCenter = ({ x, y, width, height }: RectMm): Point => ({
  x: x + width / 2,
  y: y + height / 2,
});

export const inflateRect = ({ x, y, width, height }: RectMm, margin: number): RectMm => ({
  x: x - margin,
  y: y - margin,
  width: width + 2 * margin,
  height: height + 2 * margin,
});

/** Returns the area that two rectangles share, or null if there is none. */
export function intersectRects(a: RectMm, b: RectMm): RectMm | null {
  const x = Math.max(a.x, b.x);
  const y = Math.max(a.y, b.y);
  const width = Math.min(a.x + a.width, b.x + b.width) - x;
  const height = Math.min(a.y + a.height, b.y + b.height) - y;
  return width > 0 && height > 0 ? { x, y, width, height } : null;
}

const TOLERANCE = 1e-6;

/** Whether a rectangle contains a point or another rectangle. */
export function containsRect(outer: RectMm, { x, y, width = 0, height = 0 }: Point & Partial<Size>): boolean {
  return (
    x >= outer.x - TOLERANCE &&
    y >= outer.y - TOLERANCE &&
    x + width <= outer.x + outer.width + TOLERANCE &&
    y + height <= outer.y + outer.height + TOLERANCE
  );
}

/** Returns the smallest rectangle around points or rectangles. The list must not be empty. */
export function getBounds(shapes: readonly (Point & Partial<Size>)[]): RectMm {
  const x = Math.min(...shapes.map((shape) => shape.x));
  const y = Math.min(...shapes.map((shape) => shape.y));
  const right = Math.max(...shapes.map((shape) => shape.x + (shape.width ?? 0)));
  const bottom = Math.max(...shapes.map((shape) => shape.y + (shape.height ?? 0)));
  return { x, y, width: right - x, height: bottom - y };
}
