import { describeController } from './cards.ts';
import { cardFigure, GAP, gridCells, type Sketch } from './sketch.ts';

const CELL = { minWidth: 230, maxWidth: 420, gap: 6 };
const HEIGHT = 28;

/** Draws a card for each domain controller, starting at `y`. Returns the height, including the gap below. */
export function drawControllers(sketch: Sketch, y: number): number {
  const { controllers } = sketch.model;
  if (controllers.length === 0) return 0;
  const area = { x: sketch.left, y, width: sketch.width };
  const { cells, height } = gridCells(area, controllers.length, CELL, HEIGHT);
  controllers.forEach((controller, index) => {
    const [card, bounds] = [describeController(controller), cells[index]];
    if (bounds === undefined) return;
    const { id } = controller;
    sketch.figures.push(cardFigure(`controller:${id}`, card, bounds));
    sketch.hotspots.push({ selection: { kind: 'device', id }, bounds, description: card.description });
  });
  return height + GAP;
}
