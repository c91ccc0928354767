import type { DrawingAnchors } from '../anchor-types.ts';
import type { SvgDrawing } from './svg.ts';

/** Matches the ID of an anchor, which is a shape that marks a position. */
const ANCHOR = /^(port|led|label|slot|hit|part)-(.+)$/;

/** Extracts the shapes whose IDs start with `port-`, `led-`, `label-`, `slot-`, `hit-` or `part-`. */
export function extractAnchors({ shapes }: SvgDrawing): DrawingAnchors {
  const side: { [K in keyof DrawingAnchors]: Record<string, DrawingAnchors[K][string]> } = {
    ports: {},
    leds: {},
    labels: {},
    slots: {},
    hits: {},
    parts: {},
  };
  for (const { attributes } of shapes) {
    const [, kind, key] = ANCHOR.exec(String(attributes['id'] ?? '')) ?? [];
    if (key === undefined) continue;
    const number = (name: string) => Number(attributes[name]);
    const box = { x: number('x'), y: number('y'), width: number('width'), height: number('height') };
    if (kind === 'port') {
      const portKind = attributes['data-kind'] as DrawingAnchors['ports'][string]['portKind'];
      side.ports[key] = {
        ...box,
        portKind,
        laneY: number('data-lane'),
        laneRoom: number('data-lane-room'),
      };
    } else if (kind === 'led') side.leds[key] = { x: number('cx'), y: number('cy'), r: number('r') };
    else if (kind === 'label') side.labels[key] = { x: box.x + 1, y: box.y + 1, size: number('data-size') };
    else if (kind === 'slot') side.slots[key] = box;
    else if (kind === 'part') side.parts[key] = box;
    else side.hits[key] = box;
  }
  return side;
}
