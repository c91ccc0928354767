import type { ClusterViewModel, NodeView } from '#cluster-view';
import type { Point, WallBox, WallRect, WallWire } from '#rack/model';
import type { PlacedRow } from './layout-networks.ts';
import { GAP, type Sketch, wireFigure } from './sketch.ts';

/** The distance from a row of nodes to the first storage bus, and between the buses. */
const BUS_PITCH = 8;
const TAP_PITCH = 14;
const JUNCTION_SIZE = 7;

/** Returns the height that the storage buses need below a row of nodes. */
export const getBusesHeight = ({ arrays }: ClusterViewModel): number =>
  Math.max(1, arrays.length) * BUS_PITCH + 2;

/** Returns the width that the buses need on the right. The first bus fits in the margin. */
export const getBusesWidth = ({ arrays }: ClusterViewModel): number =>
  Math.max(0, arrays.length - 1) * BUS_PITCH;

/** A dashed purple line means that the level does not reveal whether the node has a path. */
function getTapStyle({ hasStorage, state }: NodeView): Omit<WallWire, 'points'> {
  if (hasStorage === false) return { color: state === 'NotMember' ? 'idle' : 'alarm', style: 'dashed' };
  return { color: 'storage', style: hasStorage === null ? 'dashed' : 'solid' };
}

/** Returns a short line for each node that has no path to any array. */
function listLooseEnds({ arrays }: ClusterViewModel, rows: readonly PlacedRow[]): WallWire[] {
  return rows.flatMap(({ columns, bottom }) =>
    columns
      .filter(({ node }) => !arrays.some(({ nodes }) => nodes.includes(node.id)))
      .map(({ node, x, width }) => ({
        ...getTapStyle(node),
        points: [bottom, bottom + BUS_PITCH / 2].map((y) => ({ x: x + width / 2, y })),
      })),
  );
}

/**
 * Connects the nodes to the disk panels: directly if a single panel is right below them, and otherwise with a
 * bus for each panel that runs along the right margin.
 */
export function drawStoragePaths(
  sketch: Sketch,
  rows: readonly PlacedRow[],
  panels: readonly WallRect[],
): void {
  const { arrays } = sketch.model;
  const wires = panels.length > 1 ? listLooseEnds(sketch.model, rows) : [];
  const junctions: Point[] = [];
  panels.forEach((panel, index) => {
    const isOnBus = ({ id }: NodeView) => panels.length === 1 || arrays[index]?.nodes.includes(id) === true;
    const offset = (index - (panels.length - 1) / 2) * TAP_PITCH;
    // The first panel is the nearest, so its bus is the innermost: lowest below the nodes, and leftmost.
    const trunkX = panel.x + panel.width + 6 + index * BUS_PITCH;
    const entry = { x: panel.x + panel.width, y: panel.y + 14 };
    for (const { columns, bottom } of rows) {
      const isDirect = rows.length === 1 && panels.length === 1 && panel.y - bottom <= BUS_PITCH + 2 + GAP;
      const y = isDirect ? panel.y : bottom + (panels.length - index) * BUS_PITCH;
      const taps = columns
        .filter(({ node }) => isOnBus(node))
        .map(({ node, x, width }) => ({ node, end: { x: x + width / 2 + offset, y } }));
      for (const { node, end } of taps)
        wires.push({ ...getTapStyle(node), points: [{ ...end, y: bottom }, end] });
      if (panels.length > 1) junctions.push(...taps.map(({ end }) => end));
      if (isDirect || taps[0] === undefined) continue;
      const points = [taps[0].end, { x: trunkX, y }, { x: trunkX, y: entry.y }, entry];
      wires.push({ color: 'storage', style: arrays.length === 0 ? 'dashed' : 'solid', points });
    }
  });
  if (wires.length === 0) return;
  const boxes = junctions.map(
    ({ x, y }): WallBox => ({
      x: x - JUNCTION_SIZE / 2,
      y: y - JUNCTION_SIZE / 2,
      width: JUNCTION_SIZE,
      height: JUNCTION_SIZE,
      color: 'storage',
      style: 'solid',
    }),
  );
  sketch.figures.unshift({ ...wireFigure('storagePaths', wires), boxes });
}
