import type { Resources } from '#i18n';

/** The width of every diagram, chosen to be readable on a phone. */
export const DRAWING_WIDTH = 300;

/** A translation key, or a literal name that is not translated. */
export type ShapeLabel = keyof Resources['handbook']['label'] | { readonly name: string };

/** A shape's status, shown by both its color and its outline style. */
export type ShapeTone = 'plain' | 'good' | 'bad' | 'busy' | 'idle';

/** A shape that contains text and is positioned by its center. A `note` has no outline. */
export interface LabeledShape {
  readonly kind: 'box' | 'disk' | 'note';
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly lines: readonly ShapeLabel[];
  /** Makes the text start or end at `x` instead of being centered on it. */
  readonly anchor?: 'start' | 'end';
  readonly tone: ShapeTone;
}

type Point = readonly [x: number, y: number];

/** A connector, arrow or divider. */
export interface LineShape {
  readonly kind: 'line';
  readonly from: Point;
  readonly to: Point;
  readonly heads: 0 | 1 | 2;
  readonly tone: ShapeTone;
}

/** Shapes in paint order. */
export type Shapes = readonly (LabeledShape | LineShape)[];

export const TEXT_LINE_HEIGHT = 16;

/** Creates a rectangle that is tall enough for its text. */
export const box = (
  x: number,
  y: number,
  lines: readonly ShapeLabel[],
  tone: ShapeTone = 'plain',
  width = 88,
): LabeledShape => ({ kind: 'box', x, y, width, height: 14 + lines.length * TEXT_LINE_HEIGHT, lines, tone });

/** Creates a box with a server name and an optional status label. */
export const server = (
  x: number,
  y: number,
  name: string,
  tone: ShapeTone = 'plain',
  status?: ShapeLabel,
): LabeledShape => box(x, y, status === undefined ? [{ name }] : [{ name }, status], tone);

/** Creates a cylinder that represents a disk. */
export const disk = (x: number, y: number, label: ShapeLabel, tone: ShapeTone = 'plain'): LabeledShape => ({
  ...box(x, y, [label], tone, 84),
  kind: 'disk',
  height: 42,
});

/** Creates a text label with no outline. */
export const note = (x: number, y: number, label: ShapeLabel): LabeledShape => ({
  ...box(x, y, [label]),
  kind: 'note',
  height: TEXT_LINE_HEIGHT,
});

/** Creates a line between the edges of two shapes. */
export const wire = (from: LabeledShape, to: LabeledShape, tone: ShapeTone = 'plain'): LineShape => ({
  kind: 'line',
  from: edge(from, to, 0),
  to: edge(to, from, 0),
  heads: 0,
  tone,
});

/** Creates an arrow between two shapes, with a small gap at each end. */
export const arrow = (from: LabeledShape, to: LabeledShape, heads: 1 | 2 = 1): LineShape => ({
  kind: 'line',
  from: edge(from, to, 3),
  to: edge(to, from, 3),
  heads,
  tone: 'plain',
});

function edge(of: LabeledShape, towards: LabeledShape, gap: number): Point {
  const [dx, dy] = [towards.x - of.x, towards.y - of.y];
  const fraction = Math.min((of.width / 2 + gap) / Math.abs(dx), (of.height / 2 + gap) / Math.abs(dy));
  return [of.x + dx * fraction, of.y + dy * fraction];
}
