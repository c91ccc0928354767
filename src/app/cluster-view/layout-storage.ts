import type { QuorumView } from '#cluster-view';
import type { WallRect, WallWire } from '#rack/model';
import { describeDisk, describeQuorum, describeSide } from './cards.ts';
import type { PlacedRow } from './layout-networks.ts';
import {
  CARD_HEIGHT,
  cardFigure,
  GAP,
  gridCells,
  PADDING,
  type Sketch,
  titleLine,
  wireFigure,
} from './sketch.ts';

/** The height below a row of nodes that the storage connections need. */
export const STORAGE_LANE_HEIGHT = 10;
const INSET = 6;
const QUORUM_WIDTH = 250;
const DISK_CELL = { minWidth: 140, maxWidth: 220, gap: INSET };

export const hasSharedDisks = ({ model }: Sketch): boolean =>
  model.disks.length > 0 || model.quorum?.kind === 'disk';

/** Draws a quorum that needs no shared disk, with the votes of each side. Returns its height. */
export function drawDisklessQuorum(sketch: Sketch, quorum: QuorumView, y: number): number {
  const { model, left, width } = sketch;
  const card = describeQuorum(model, quorum, sketch.now);
  const area = { x: left + INSET, y: y + 28, width: width - 2 * INSET };
  const grid = gridCells(area, quorum.sides.length, { minWidth: 260, maxWidth: width, gap: INSET });
  const bounds = { x: left, y, width, height: 28 + grid.height + (grid.height > 0 ? INSET : 0) };
  const title = titleLine({ ...card, status: card.detail }, bounds, 'title');
  sketch.figures.push({
    key: 'quorum',
    bounds,
    boxes: [{ ...bounds, color: card.tone, style: 'outline' }],
    wires: [],
    texts: [title],
  });
  quorum.sides.forEach((side, index) => {
    const sideCard = describeSide(model, side, quorum.sides.length > 1 ? index : null);
    sketch.figures.push(cardFigure(`side:${index}`, sideCard, grid.cells[index] ?? bounds));
  });
  sketch.hotspots.push({
    selection: { kind: 'quorum', id: 'quorum' },
    bounds,
    description: card.description,
  });
  return bounds.height;
}

/** Draws the quorum disk and the other shared disks. Returns the bounds of the panel that contains them. */
export function drawDisks(sketch: Sketch, y: number): WallRect {
  const { model, left, width, now } = sketch;
  const content: Sketch['figures'] = [];
  let area = { x: left + INSET, y: y + INSET, width: width - 2 * INSET };
  let bottom = area.y;
  if (model.quorum?.kind === 'disk') {
    const hasOwnRow = area.width < QUORUM_WIDTH + INSET + DISK_CELL.minWidth;
    const bounds = { ...area, width: hasOwnRow ? area.width : QUORUM_WIDTH, height: CARD_HEIGHT };
    const card = describeQuorum(model, model.quorum, now);
    const { challenge } = model.quorum;
    const secondsLeft = (time: number) => Math.ceil(((challenge?.endsAt ?? 0) - time) / 1000);
    const remaining =
      challenge === null ? null : secondsLeft(now) / Math.max(1, secondsLeft(challenge.startedAt));
    content.push(cardFigure('quorum', card, bounds, remaining));
    sketch.hotspots.push({
      selection: { kind: 'quorum', id: 'quorum' },
      bounds,
      description: card.description,
    });
    bottom += CARD_HEIGHT;
    area = hasOwnRow
      ? { ...area, y: bottom + INSET }
      : { ...area, x: area.x + QUORUM_WIDTH + INSET, width: area.width - QUORUM_WIDTH - INSET };
  }
  const { cells } = gridCells(area, model.disks.length, DISK_CELL);
  model.disks.forEach((disk, index) => {
    const [card, bounds] = [describeDisk(model, disk), cells[index] ?? { ...area, height: CARD_HEIGHT }];
    content.push(cardFigure(`disk:${disk.id}`, card, bounds));
    sketch.hotspots.push({ selection: { kind: 'disk', id: disk.id }, bounds, description: card.description });
    bottom = Math.max(bottom, bounds.y + CARD_HEIGHT);
  });
  const bounds = { x: left, y, width, height: bottom + INSET - y };
  sketch.figures.push(
    {
      key: 'storage',
      bounds,
      boxes: [{ ...bounds, color: 'storage', style: 'tinted' }],
      wires: [],
      texts: [],
    },
    ...content,
  );
  return bounds;
}

/** Connects the nodes to the disks: directly if nothing is in between, and otherwise along the right margin. */
export function drawStoragePaths(sketch: Sketch, rows: readonly PlacedRow[], panel: WallRect): void {
  const isDirect = rows.length === 1 && panel.y - (rows[0]?.bottom ?? 0) <= STORAGE_LANE_HEIGHT + GAP;
  const trunkX = panel.x + panel.width + PADDING - 2;
  const bus = { color: 'storage', style: 'solid' } as const;
  const wires = rows.flatMap(({ columns, bottom }): WallWire[] => {
    const laneY = isDirect ? panel.y : bottom + STORAGE_LANE_HEIGHT - 2;
    const taps = columns.map(({ node, x, width }): WallWire => {
      const points = [
        { x: x + width / 2, y: bottom },
        { x: x + width / 2, y: laneY },
      ];
      if (node.hasStorage === null) return { points, color: 'storage', style: 'dashed' };
      return node.hasStorage
        ? { points, ...bus }
        : { points, color: node.state === 'NotMember' ? 'idle' : 'alarm', style: 'dashed' };
    });
    const entryY = panel.y + PADDING * 2;
    const corners = [
      { x: trunkX, y: laneY },
      { x: trunkX, y: entryY },
      { x: panel.x + panel.width, y: entryY },
    ];
    return isDirect
      ? taps
      : [...taps, { ...bus, points: [{ x: taps[0]?.points[0]?.x ?? trunkX, y: laneY }, ...corners] }];
  });
  if (wires.length > 0) sketch.figures.unshift(wireFigure('storagePaths', wires));
}
