import type { ClusterViewModel, LogDiskView, Selection } from '#cluster-view';
import type { Point, WallFigure, WallRect, WallText, WallWire } from '#rack/model';
import type { ObjectCard } from './cards.ts';

/** A part of the drawing that can be selected with a pointer or the keyboard. */
export interface Hotspot {
  readonly selection: Selection;
  /** The area to outline when the object is selected. */
  readonly bounds: WallRect;
  /** The height of the clickable part, if other hotspots cover the rest. */
  readonly headerHeight?: number;
  readonly description: string;
}

/** The drawing in progress. Layout functions append to it from top to bottom. */
export interface Sketch {
  readonly model: ClusterViewModel;
  readonly logDisks: readonly LogDiskView[];
  readonly selection: Selection | null;
  readonly now: number;
  readonly formatTime: (at: number) => string;
  /** The left edge and width of the area inside the margins. */
  readonly left: number;
  readonly width: number;
  /** The vertical space for the arrows in a dependency tree. */
  readonly layerGap: number;
  /** Whether height is so short that online groups take one line, and share a row above a dependency tree. */
  readonly isTight: boolean;
  /** Whether nodes and disks are narrower than their text needs, so that more of them share a row. */
  readonly hasNarrowCards: boolean;
  readonly figures: WallFigure[];
  readonly hotspots: Hotspot[];
  readonly pulsePaths: (readonly Point[])[];
}

export const GAP = 8;
export const PADDING = 8;
export const CARD_HEIGHT = 42;

/** Returns a card's title line, with its status at the right end. */
export function titleLine(
  { title, status, tone }: ObjectCard,
  box: WallRect,
  style: WallText['style'],
): WallText {
  const line = {
    x: box.x + PADDING,
    y: box.y + 14,
    width: box.width - 2 * PADDING,
    text: title,
    style,
  } as const;
  return {
    ...line,
    color: 'plain',
    ...(status === '' ? {} : { trailing: { text: status, color: tone, icon: tone } }),
  };
}

export function detailLine(text: string, box: WallRect): WallText {
  return {
    x: box.x + PADDING,
    y: box.y + 29,
    width: box.width - 2 * PADDING,
    text,
    style: 'detail',
    color: 'dim',
  };
}

/** Draws a card, with its detail if it is tall enough. A bar along the bottom edge shows `fraction`. */
export function cardFigure(
  key: string,
  card: ObjectCard,
  bounds: WallRect,
  fraction: number | null = null,
): WallFigure {
  const { status, tone } = card;
  const title = { ...titleLine(card, bounds, 'label'), icon: tone };
  const bar = {
    x: bounds.x + PADDING,
    y: bounds.y + bounds.height - 5,
    height: 3,
    color: tone,
    style: 'solid',
  } as const;
  const barWidth = (bounds.width - 2 * PADDING) * (fraction ?? 0);
  return {
    key,
    bounds,
    boxes: [
      { ...bounds, color: tone, style: tone === 'idle' ? 'dashed' : 'tinted' },
      ...(fraction === null ? [] : [{ ...bar, width: bounds.width - 2 * PADDING, color: 'idle' as const }]),
      ...(barWidth > 1 ? [{ ...bar, width: barWidth }] : []),
    ],
    wires: [],
    texts: [
      status === '' ? title : { ...title, trailing: { text: status, color: tone } },
      ...(bounds.height < CARD_HEIGHT ? [] : [detailLine(card.detail, bounds)]),
    ],
  };
}

/** Draws wires that belong to no object. */
export function wireFigure(key: string, wires: readonly WallWire[]): WallFigure {
  const points = wires.flatMap((wire) => wire.points);
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const [x, y] = [Math.min(...xs) - 3, Math.min(...ys) - 3];
  const bounds = { x, y, width: Math.max(...xs) + 3 - x, height: Math.max(...ys) + 3 - y };
  return { key, bounds, boxes: [], wires, texts: [] };
}

/** Arranges `count` equal cells in rows that fill the width. Returns the cells and their total height. */
export function gridCells(
  area: Omit<WallRect, 'height'>,
  count: number,
  cell: { readonly minWidth: number; readonly maxWidth: number; readonly gap: number },
  height = CARD_HEIGHT,
) {
  const { minWidth, maxWidth, gap } = cell;
  const rows = Math.ceil(count / Math.max(1, Math.floor((area.width + gap) / (minWidth + gap))));
  const columns = Math.ceil(count / Math.max(1, rows));
  const width = Math.min(maxWidth, Math.floor((area.width + gap) / Math.max(1, columns) - gap));
  const cells = Array.from({ length: count }, (_, index) => ({
    x: area.x + (index % columns) * (width + gap),
    y: area.y + Math.floor(index / columns) * (height + gap),
    width,
    height,
  }));
  return { cells, height: Math.max(0, rows * (height + gap) - gap) };
}
