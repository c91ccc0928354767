import type { NetworkView, NodeView } from '#cluster-view';
import type { Point, WallColor, WallWire } from '#rack/model';
import { describeNetwork } from './cards.ts';
import type { NodeColumn } from './layout-nodes.ts';
import { type Sketch, wireFigure } from './sketch.ts';

/** The distance between the labeled network lines above the first row of nodes. */
export const LANE_PITCH = 27;
/** The distance between parallel lines that have no label. */
export const TRUNK_PITCH = 7;
const TAP_PITCH = 12;
const LAST_LANE_GAP = 12;
const LABEL_WIDTH = 200;

/** A row of nodes and the y coordinates of its top and bottom edges. */
export interface PlacedRow {
  readonly columns: readonly NodeColumn[];
  readonly top: number;
  readonly bottom: number;
}

/** Returns the height that the network lines need above a row. */
export function getLanesHeight({ model }: Sketch, rowIndex: number): number {
  const count = model.networks.length;
  return count === 0 ? 0 : count * (rowIndex === 0 ? LANE_PITCH : TRUNK_PITCH) + LAST_LANE_GAP;
}

/** Draws each network as a line above every row, with a connection to each node. */
export function drawNetworks(sketch: Sketch, rows: readonly PlacedRow[]): void {
  const { networks } = sketch.model;
  const hotspots = networks.map((network, index) => {
    const laneY = (rowIndex: number) =>
      (rows[rowIndex]?.top ?? 0) -
      LAST_LANE_GAP -
      (networks.length - 1 - index) * (rowIndex === 0 ? LANE_PITCH : TRUNK_PITCH);
    const trunkX = sketch.left + index * TRUNK_PITCH * Number(rows.length > 1);
    const taps = rows.flatMap(({ columns, top }, rowIndex) =>
      columns.map(({ node, x, width }) => {
        const tapX = x + width - 14 - (networks.length - 1 - index) * TAP_PITCH;
        return {
          node,
          rowIndex,
          points: [
            { x: tapX, y: top },
            { x: tapX, y: laneY(rowIndex) },
          ],
        };
      }),
    );
    const color: WallColor =
      network.role === 'internal' ? 'heartbeat' : network.role === 'disabled' ? 'dim' : 'client';
    const line = { color, style: network.state === 'Up' ? 'solid' : 'dashed' } as const;
    const right = sketch.left + sketch.width;
    const wires: WallWire[] = [
      ...rows.map((_, row) => ({
        ...line,
        points: [
          { x: trunkX, y: laneY(row) },
          { x: right, y: laneY(row) },
        ],
      })),
      {
        ...line,
        points: [
          { x: trunkX, y: laneY(0) },
          { x: trunkX, y: laneY(rows.length - 1) },
        ],
      },
      ...taps.flatMap(({ node, points }) =>
        node.state === 'NotMember' ? [] : [{ points, ...getTapStyle(node, network, color) }],
      ),
    ];
    sketch.figures.push(wireFigure(`network:${network.id}`, wires));
    for (const pair of network.heartbeats) {
      const [from, to] = pair.map((id) => taps.find(({ node }) => node.id === id));
      if (from === undefined || to === undefined) continue;
      const trunk: Point[] =
        from.rowIndex === to.rowIndex
          ? []
          : [from, to].map(({ rowIndex }) => ({ x: trunkX, y: laneY(rowIndex) }));
      sketch.pulsePaths.push([...from.points.slice(1), ...trunk, ...to.points.slice(1)]);
    }
    return { network, y: laneY(0) };
  });
  drawLabels(sketch, hotspots, sketch.left + (rows.length > 1 ? networks.length * TRUNK_PITCH : 0));
}

function getTapStyle(node: NodeView, { id }: NetworkView, color: WallColor): Omit<WallWire, 'points'> {
  const state = node.interfaces[id] ?? (node.state === 'Down' ? 'Unavailable' : 'Up');
  if (node.isSilent || state === 'Failed') return { color: 'alarm', style: 'dashed' };
  if (state === 'Up') return { color, style: 'solid' };
  return { color: state === 'Unreachable' ? 'warning' : 'idle', style: 'dashed' };
}

function drawLabels(
  sketch: Sketch,
  lanes: readonly { readonly network: NetworkView; readonly y: number }[],
  x: number,
): void {
  for (const { network, y } of lanes) {
    const { title, status, tone, description } = describeNetwork(sketch.model, network);
    const bounds = {
      x: x - 2,
      y: y - LANE_PITCH + 3,
      width: Math.min(LABEL_WIDTH, sketch.width),
      height: LANE_PITCH,
    };
    const label = { x, y: y - 11, width: bounds.width - 6, text: `${title} · ${status}`, isOpaque: true };
    const color = tone === 'good' ? 'dim' : tone;
    sketch.figures.push({
      key: `label:${network.id}`,
      bounds,
      boxes: [],
      wires: [],
      texts: [{ ...label, style: 'detail', color, icon: tone }],
    });
    sketch.hotspots.push({ selection: { kind: 'network', id: network.id }, bounds, description });
  }
}
