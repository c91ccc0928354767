import type { CableId, CableKind } from '#domain';
import { getBounds, type Point } from './geometry.ts';
import { type PlacedPort, type RoomLayout, rackDimensions } from './layout.ts';
import type { CableView, RackViewModel } from './view-model.ts';

/** The path of a connected cable between its two ports, as a polyline. */
export interface CableRoute {
  readonly cable: CableId;
  readonly jacket: CableKind;
  readonly ends: readonly [PlacedPort, PlacedPort];
  readonly points: readonly Point[];
}

/** Thickness of each kind of cable, in mm. */
export const cableThickness: Readonly<Record<CableKind, number>> = {
  lan: 5.6,
  crossover: 5.6,
  fc: 4.6,
  scsi: 8,
  power: 6.6,
};

type Channel = 'left' | 'right';

interface RoutePlan {
  readonly cable: CableView;
  readonly ends: readonly [PlacedPort, PlacedPort];
  readonly channel: Channel;
}

/** The vertical range that a cable occupies in a rack's side channel. */
interface Span {
  readonly key: string;
  readonly group: string;
  readonly top: number;
  readonly bottom: number;
}

const LANE_PITCH = 6.4;
const STRIP_PITCH = 6.4;
const LANES_WIDTH = 32;
const CORNER_RADIUS = 14;
/** Line segments per bend. This is enough for a bend to look smooth at maximum zoom. */
const BEND_STEPS = 14;
const MAX_RUN_WIDTH = 64;
const RUN_OVERLAP = 10;

/**
 * Routes all connected cables. A cable drops from its port, runs horizontally below the labels, follows a
 * lane in a side channel, and enters the other port from below. Cables between racks use the overhead tray.
 * Lane assignment does not depend on the order in which the cables were connected.
 */
export function routeCables(viewModel: RackViewModel, layout: RoomLayout): readonly CableRoute[] {
  const plans = viewModel.cables
    .toSorted((a, b) => (a.id < b.id ? -1 : 1))
    .flatMap((cable): RoutePlan[] => {
      const from = layout.ports.get(cable.from);
      const to = layout.ports.get(cable.to);
      if (from === undefined || to === undefined) return [];
      return [{ cable, ends: [from, to], channel: chooseChannel(cable, from, to, layout) }];
    });
  const lanes = assignLanes(plans, layout);
  const strips = assignStrips(plans, lanes);
  const trays = new Map(plans.filter(crossesRacks).map((plan, index) => [plan.cable.id, index]));
  return plans.map((plan) => ({
    cable: plan.cable.id,
    jacket: plan.cable.jacket,
    ends: plan.ends,
    points: roundCorners(getCorners(plan, lanes, strips, trays.get(plan.cable.id) ?? 0)),
  }));
}

/** A nearly straight part of a route. `overlapping` continues a short way into the adjacent runs. */
export interface CableRun {
  readonly points: readonly Point[];
  readonly overlapping: readonly Point[];
}

/** Divides a route into runs whose bounding boxes are narrow. */
export function splitRoute({ points }: CableRoute): readonly CableRun[] {
  const runs: CableRun[] = [];
  for (let start = 0, end = 1; end < points.length; start = end, end += 1) {
    while (end + 1 < points.length && isNarrow(points.slice(start, end + 2))) end += 1;
    const run = points.slice(start, end + 1);
    const before = takeLength(points.slice(0, start + 1).reverse(), RUN_OVERLAP).reverse();
    runs.push({
      points: run,
      overlapping: [...before, ...run, ...takeLength(points.slice(end), RUN_OVERLAP)],
    });
  }
  return runs;
}

function isNarrow(points: readonly Point[]): boolean {
  const { width, height } = getBounds(points);
  return Math.min(width, height) <= MAX_RUN_WIDTH;
}

/** Returns the points that follow the first one, up to a distance along the path. */
function takeLength([first, next, ...rest]: readonly Point[], length: number): Point[] {
  if (first === undefined || next === undefined) return [];
  const step = distance(first, next);
  return step >= length
    ? [towards(first, next, length)]
    : [next, ...takeLength([next, ...rest], length - step)];
}

/** Returns a sagging curve between two points, used to draw the cable that is being dragged. */
export function createHangingCurve(from: Point, to: Point, segments = 24): readonly Point[] {
  const distance = Math.hypot(to.x - from.x, to.y - from.y);
  const sag = Math.min(150, 24 + distance * 0.28);
  return Array.from({ length: segments + 1 }, (_, index) => {
    const t = index / segments;
    return { x: from.x + (to.x - from.x) * t, y: from.y + (to.y - from.y) * t + 4 * sag * t * (1 - t) };
  });
}

/**
 * Picks a cable's side channel: left for network and power cables, right for storage cables. The second power
 * supply and inlets on the far right also use the right channel, which keeps the power feeds apart.
 */
function chooseChannel(cable: CableView, from: PlacedPort, to: PlacedPort, layout: RoomLayout): Channel {
  if (cable.cableKind === 'fc' || cable.cableKind === 'scsi') return 'right';
  if (cable.cableKind !== 'power') return 'left';
  const inlet = /\/psu/.test(from.id) ? from : to;
  const device = layout.devices.get(inlet.device);
  const farRight = device !== undefined && inlet.cx - device.x > device.width * 0.6;
  return inlet.id.endsWith('/psu2') || farRight ? 'right' : 'left';
}

function crossesRacks(plan: RoutePlan): boolean {
  return plan.ends[0].rack !== plan.ends[1].rack;
}

const laneKey = (plan: RoutePlan, end: PlacedPort): string => `${plan.cable.id}|${end.rack}`;
const stripKey = (plan: RoutePlan, end: PlacedPort): string => `${plan.cable.id}|${end.id}`;

/**
 * Returns the x coordinate of each lane, keyed by cable and rack. The longest spans are outermost, and spans
 * that do not overlap share a lane.
 */
function assignLanes(plans: readonly RoutePlan[], layout: RoomLayout): ReadonlyMap<string, number> {
  const spans = plans.flatMap((plan): Span[] => {
    const [a, b] = plan.ends;
    const group = (end: PlacedPort) => `${end.rack}|${plan.channel}`;
    if (!crossesRacks(plan)) {
      return [
        {
          key: laneKey(plan, a),
          group: group(a),
          top: Math.min(a.laneY, b.laneY),
          bottom: Math.max(a.laneY, b.laneY),
        },
      ];
    }
    return plan.ends.map((end) => ({
      key: laneKey(plan, end),
      group: group(end),
      top: rackDimensions.trayY,
      bottom: end.laneY,
    }));
  });
  const laneX = new Map<string, number>();
  for (const group of new Set(spans.map((span) => span.group))) {
    const [rackId = '', channel] = group.split('|');
    const rack = layout.racks.find((each) => each.id === rackId);
    if (rack === undefined) continue;
    const lanes = packLanes(spans.filter((span) => span.group === group));
    const pitch = Math.min(LANE_PITCH, LANES_WIDTH / Math.max(1, lanes.length - 1));
    const outer = rackDimensions.channelX + 8;
    lanes.forEach((lane, index) => {
      const inset = outer + index * pitch;
      for (const span of lane)
        laneX.set(span.key, channel === 'left' ? rack.x + inset : rack.x + rack.width - inset);
    });
  }
  return laneX;
}

function packLanes(spans: readonly Span[]): readonly (readonly Span[])[] {
  const lanes: Span[][] = [];
  const longestFirst = spans.toSorted(
    (a, b) => b.bottom - b.top - (a.bottom - a.top) || (a.key < b.key ? -1 : 1),
  );
  for (const span of longestFirst) {
    const lane = lanes.find((taken) =>
      taken.every((other) => other.bottom + 20 < span.top || span.bottom + 20 < other.top),
    );
    if (lane === undefined) lanes.push([span]);
    else lane.push(span);
  }
  return lanes;
}

/** A horizontal cable run below a device, from the port to the side channel. */
interface HorizontalRun {
  readonly key: string;
  readonly end: PlacedPort;
  readonly channel: Channel;
  readonly left: number;
  readonly right: number;
}

/**
 * Returns the y coordinate of each horizontal run. Ports closer to the channel get higher runs, so cables on
 * the same side never cross. A run to the right is moved below any run to the left that it would overlap.
 */
function assignStrips(
  plans: readonly RoutePlan[],
  lanes: ReadonlyMap<string, number>,
): ReadonlyMap<string, number> {
  const strips = new Map<string, HorizontalRun[]>();
  for (const plan of plans) {
    for (const end of plan.ends) {
      const laneX = lanes.get(laneKey(plan, end)) ?? end.cx;
      const strip = `${end.device}|${end.laneY}`;
      const run = {
        key: stripKey(plan, end),
        end,
        channel: plan.channel,
        left: Math.min(laneX, end.cx),
        right: Math.max(laneX, end.cx),
      };
      strips.set(strip, [...(strips.get(strip) ?? []), run]);
    }
  }
  return new Map([...strips.values()].flatMap(heightsInStrip));
}

function heightsInStrip(runs: readonly HorizontalRun[]): readonly (readonly [string, number])[] {
  const nearestFirst = (channel: Channel): readonly HorizontalRun[] =>
    runs
      .filter((run) => run.channel === channel)
      .toSorted((a, b) => a.right - a.left - (b.right - b.left) || (a.key < b.key ? -1 : 1));
  const levels = new Map<HorizontalRun, number>();
  const lefts = nearestFirst('left');
  for (const [level, run] of lefts.entries()) levels.set(run, level);
  let level = -1;
  for (const run of nearestFirst('right')) {
    level += 1;
    while (lefts.some((other, index) => index === level && other.right > run.left)) level += 1;
    levels.set(run, level);
  }
  const deepest = Math.max(1, ...levels.values());
  const room = runs[0]?.end.laneRoom ?? 0;
  const pitch = Math.min(STRIP_PITCH, room / deepest);
  return [...levels].map(([run, depth]) => [run.key, run.end.laneY + depth * pitch]);
}

function getCorners(
  plan: RoutePlan,
  lanes: ReadonlyMap<string, number>,
  strips: ReadonlyMap<string, number>,
  trayIndex: number,
): readonly Point[] {
  const [a, b] = plan.ends;
  const leave = (end: PlacedPort): Point[] => {
    const stripY = strips.get(stripKey(plan, end)) ?? end.laneY;
    const laneX = lanes.get(laneKey(plan, end)) ?? end.cx;
    return [
      { x: end.cx, y: end.cy + end.height * 0.2 },
      { x: end.cx, y: stripY },
      { x: laneX, y: stripY },
    ];
  };
  const out = leave(a);
  const back = leave(b).reverse();
  if (!crossesRacks(plan)) return [...out, ...back];
  const trayY = rackDimensions.trayY - 6 + (trayIndex % 5) * 3.2;
  const up = { x: out[2]?.x ?? a.cx, y: trayY };
  const down = { x: back[0]?.x ?? b.cx, y: trayY };
  return [...out, up, down, ...back];
}

/** Rounds each corner and adds a slight sag to long horizontal runs. */
function roundCorners(corners: readonly Point[]): readonly Point[] {
  const points: Point[] = [];
  corners.forEach((corner, index) => {
    const before = corners[index - 1];
    const after = corners[index + 1];
    if (before === undefined || after === undefined) {
      points.push(corner);
      return;
    }
    const radius = Math.min(CORNER_RADIUS, distance(before, corner) * 0.48, distance(corner, after) * 0.48);
    const start = towards(corner, before, radius);
    const end = towards(corner, after, radius);
    addSegment(points, start);
    for (let step = 1; step <= BEND_STEPS; step += 1)
      points.push(bend(start, corner, end, step / BEND_STEPS));
  });
  return points;
}

/** Appends a segment. Long horizontal segments sag, and all others are straight. */
function addSegment(points: Point[], to: Point): void {
  const from = points.at(-1);
  const length = from === undefined ? 0 : distance(from, to);
  if (from === undefined || length < 60 || Math.abs(to.y - from.y) > length * 0.3) {
    points.push(to);
    return;
  }
  const sag = Math.min(1.2, length * 0.006);
  for (let step = 1; step <= 10; step += 1) {
    const t = step / 10;
    points.push({ x: from.x + (to.x - from.x) * t, y: from.y + (to.y - from.y) * t + 4 * sag * t * (1 - t) });
  }
}

function bend(a: Point, corner: Point, b: Point, t: number): Point {
  const u = 1 - t;
  return {
    x: u * u * a.x + 2 * u * t * corner.x + t * t * b.x,
    y: u * u * a.y + 2 * u * t * corner.y + t * t * b.y,
  };
}

function towards(from: Point, to: Point, length: number): Point {
  const whole = distance(from, to);
  if (whole === 0) return from;
  return { x: from.x + ((to.x - from.x) * length) / whole, y: from.y + ((to.y - from.y) * length) / whole };
}

function distance(a: Point, b: Point): number {
  return Math.hypot(b.x - a.x, b.y - a.y);
}
