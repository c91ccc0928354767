import {
  type CableId,
  type CableKind,
  type CableRoute,
  getBounds,
  inflateRect,
  LOOSE_PATH,
  LOOSE_PLUG,
  type LooseCable,
  type PlacedPort,
  type RoomLayout,
  splitRoute,
} from '#rack/model';
import { DEPTH } from './depths.ts';
import { paintCable, paintPlug } from './paint-cable.ts';
import type { Sprite } from './sprite-layer.ts';
import type { Art } from './texture-cache.ts';

/** The distance that a cable's shadow or outline can reach from its path, in mm. */
const REACH = 12;

const runsByRoute = new WeakMap<CableRoute, ReturnType<typeof splitRoute>>();

/** Returns an image for each straight run of a cable. One image for the whole cable would be mostly empty. */
export function getCableSprites(route: CableRoute, highlighted: readonly CableId[]): readonly Sprite[] {
  const isHighlighted = highlighted.includes(route.cable);
  const split = runsByRoute.get(route) ?? splitRoute(route);
  runsByRoute.set(route, split);
  return split.map(({ points, overlapping }, index, runs) => {
    const plugs = route.ends.filter((_, end) => index === end * (runs.length - 1));
    const bounds = inflateRect(getBounds([...overlapping, ...plugs]), REACH);
    return {
      id: `${route.cable} ${index}`,
      x: 0,
      y: 0,
      depth: isHighlighted ? DEPTH.highlightedCable : DEPTH.cable,
      art: {
        key: JSON.stringify([route.jacket, isHighlighted, bounds, points[0], points.at(-1), points.length]),
        bounds,
        paint: (context) => {
          paintCable(context, route.jacket, points, overlapping, isHighlighted);
          for (const port of plugs) paintPlug(context, port, route.jacket);
        },
      },
    };
  });
}

/** Returns a pulled cable, which hangs from the port that still holds its other plug. */
export function getLooseCableSprites(
  { port: id, jacket }: LooseCable,
  layout: RoomLayout,
): readonly Sprite[] {
  const port = layout.ports.get(id);
  if (port === undefined) return [];
  const place = { x: port.cx, y: port.cy, depth: DEPTH.looseCable };
  const art: Art = {
    key: `loose ${jacket}`,
    bounds: inflateRect(getBounds(LOOSE_PATH), 2 * REACH),
    paint: (context) => {
      paintCable(context, jacket, LOOSE_PATH, LOOSE_PATH, false);
      context.translate(LOOSE_PLUG.cx, LOOSE_PLUG.cy);
      context.rotate(Math.PI);
      paintPlug(context, { ...LOOSE_PLUG, cx: 0, cy: 0 }, jacket);
    },
  };
  const swing = () => ({
    angle: { from: 70, to: 0 },
    duration: 1400,
    ease: 'Elastic.easeOut',
    easeParams: [1, 0.45],
  });
  return [
    { ...place, id: `loose ${id}`, art, enter: swing },
    { ...place, id: `plug ${id}`, art: getPlugArt(jacket, port) },
  ];
}

/** Returns a plug that is centered on the origin. */
export function getPlugArt(kind: CableKind, { width, height }: Pick<PlacedPort, 'width' | 'height'>): Art {
  return {
    key: `plug ${kind} ${width} ${height}`,
    bounds: { x: -width / 2, y: -height / 2, width, height: height * 1.2 },
    paint: (context) => paintPlug(context, { width, height, cx: 0, cy: 0 }, kind),
  };
}
