import { flatten, rect, type Shape, type ShapeTree, type SvgDrawing } from './svg.ts';

/** Draws a slot, and in it a part that the scene can show separately. `slot` is the engine's name for it. */
export function drawRemovable(
  slot: string,
  [x, y, width, height]: readonly [number, number, number, number],
  part: ShapeTree,
): ShapeTree {
  return [
    rect(x, y, width, height, { id: `part-${slot}`, rx: 1.6, fill: '#030507' }),
    // The backplane connector, which is visible while the slot is empty.
    rect(x + width * 0.3, y + height * 0.55, width * 0.4, 3, { rx: 0.6, fill: '#3d3620' }),
    flatten(part).map((shape) => ({ ...shape, attributes: { ...shape.attributes, 'data-part': slot } })),
  ];
}

const getSlot = ({ attributes }: Shape): string => String(attributes['data-part'] ?? '');

/** Returns a drawing in which these slots are empty. */
export const withoutParts = (drawing: SvgDrawing, slots: readonly string[]): SvgDrawing => ({
  ...drawing,
  shapes: drawing.shapes.filter((shape) => !slots.includes(getSlot(shape))),
});

/** Returns only the part in one slot, in the coordinates of its device. */
export const extractPart = (drawing: SvgDrawing, slot: string): SvgDrawing => ({
  ...drawing,
  shapes: drawing.shapes.filter((shape) => getSlot(shape) === slot),
});
