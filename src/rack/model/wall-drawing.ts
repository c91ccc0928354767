import type { Point } from './geometry.ts';
import type { WallTone } from './view-model.ts';

export type WallColor = WallTone | 'plain' | 'dim' | 'client' | 'heartbeat' | 'storage';

export interface WallRect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface WallBox extends WallRect {
  readonly color: WallColor;
  readonly style: 'outline' | 'tinted' | 'dashed' | 'solid';
}

export interface WallPhrase {
  readonly text: string;
  readonly color: WallColor;
  readonly icon?: WallTone;
}

/** One line of text, vertically centered on `y`. Text that exceeds `width` ends in an ellipsis. */
export interface WallText extends WallPhrase {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly style: 'name' | 'title' | 'label' | 'detail';
  readonly isCentered?: boolean;
  /** Whether the text hides the wires behind it. */
  readonly isOpaque?: boolean;
  /** A status at the right end of the line. It takes precedence if space is short. */
  readonly trailing?: WallPhrase;
}

export interface WallWire {
  readonly points: readonly Point[];
  readonly color: WallColor;
  /** A `dependency` is a curve, and a `move` is a straight arrow. */
  readonly style: 'solid' | 'dashed' | 'dependency' | 'move';
}

/** Shapes that are painted together: first the boxes, then the wires, and then the text. */
export interface WallFigure {
  readonly key: string;
  readonly bounds: WallRect;
  /** When this value changes, the figure slides from its previous position. */
  readonly place?: string;
  readonly boxes: readonly WallBox[];
  readonly wires: readonly WallWire[];
  readonly texts: readonly WallText[];
}

/** The picture on the wall display. Coordinates are in drawing units. */
export interface WallDrawing {
  readonly width: number;
  readonly height: number;
  /** The number of CSS pixels per drawing unit. */
  readonly scale: number;
  readonly figures: readonly WallFigure[];
  /** The paths along which heartbeats travel. */
  readonly pulsePaths: readonly (readonly Point[])[];
}

/** Returns the point at `fraction` (0 to 1) of a path's length. */
export function pointAlongPath(path: readonly Point[], fraction: number): Point {
  const segments = path.slice(1).map((to, index) => {
    const from = path[index] ?? to;
    return { from, to, length: Math.hypot(to.x - from.x, to.y - from.y) };
  });
  let remaining = fraction * segments.reduce((sum, { length }) => sum + length, 0);
  for (const { from, to, length } of segments) {
    if (remaining < length) {
      const part = remaining / length;
      return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
    }
    remaining -= length;
  }
  return path.at(-1) ?? { x: 0, y: 0 };
}
