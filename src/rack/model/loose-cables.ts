import { containsRect, inflateRect, type Point } from './geometry.ts';
import type { HitTestResult, PlacedPort, RoomLayout } from './layout.ts';
import type { LooseCable } from './view-model.ts';

/**
 * The path of a pulled cable, relative to its port. The plug hangs beside the port's column, so that it does not
 * seem to be in the port below.
 */
export const LOOSE_PATH: readonly Point[] = Array.from({ length: 13 }, (_, step) => ({
  x: 12 - 12 * Math.cos((step * Math.PI) / 12),
  y: step * 3.2,
}));

/** The size of the hanging plug, and its center relative to the port. */
export const LOOSE_PLUG = { width: 22, height: 18, cx: 24, cy: 44.4 } as const;

const getPlugArea = ({ cx, cy }: PlacedPort) => ({
  ...LOOSE_PLUG,
  x: cx + LOOSE_PLUG.cx - LOOSE_PLUG.width / 2,
  y: cy + LOOSE_PLUG.cy - LOOSE_PLUG.height / 2,
});

/** Treats a hanging plug as the port that it hangs from, so that dragging the plug draws a cable from that port. */
export function hitTestLoosePlugs(
  layout: RoomLayout,
  cables: readonly LooseCable[],
  point: Point,
  reach: number,
): HitTestResult | null {
  const port = cables
    .flatMap((cable) => layout.ports.get(cable.port) ?? [])
    .find((one) => containsRect(inflateRect(getPlugArea(one), reach), point));
  return port === undefined ? null : { kind: 'port', port: port.id, device: port.device };
}
