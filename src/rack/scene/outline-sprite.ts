import { inflateRect, type RectMm } from '#rack/model';
import { outlineColors } from './colors.ts';
import { DEPTH } from './depths.ts';
import type { Sprite } from './sprite-layer.ts';

/** The width and opacity of each stroke, from the glow to the line. */
const STROKES = [
  [4.4, 0.14],
  [2.6, 0.22],
  [1, 1],
] as const;

/** Returns a glowing outline around an area. `weight` is the width of its line. */
export function getOutlineSprite(
  id: string,
  { x, y, width, height }: RectMm,
  style: keyof typeof outlineColors,
  weight: number,
): Sprite {
  const box = inflateRect({ x: 0, y: 0, width, height }, weight);
  const paint = (context: CanvasRenderingContext2D) => {
    context.strokeStyle = outlineColors[style];
    context.roundRect(box.x, box.y, box.width, box.height, 4);
    for (const [factor, alpha] of STROKES) {
      context.globalAlpha = alpha;
      context.lineWidth = factor * weight;
      context.stroke();
    }
  };
  const art = {
    key: `outline ${style} ${width} ${height} ${weight}`,
    bounds: inflateRect(box, 2.2 * weight),
    paint,
  };
  return { id: `outline ${id}`, art, x, y, depth: DEPTH.outline };
}
