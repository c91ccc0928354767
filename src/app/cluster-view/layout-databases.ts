import { describeLogDisk, describeServerDatabases } from './database-cards.ts';
import { cardFigure, GAP, gridCells, type Sketch } from './sketch.ts';

const CELL = { minWidth: 250, maxWidth: 420, gap: 6 };

/** Draws the log space, backups, jobs and stores below `top`. Returns the bottom edge and the text alternative. */
export function drawDatabases(sketch: Sketch, top: number) {
  const { model, logDisks, left, width, now } = sketch;
  const cards = [
    // The disk itself carries the gauge.
    ...logDisks.map((disk) => ({ ...describeLogDisk(disk, now), fraction: null })),
    ...model.databases.flatMap((server) => describeServerDatabases(server, now)),
  ];
  const area = { x: left, y: top + GAP, width };
  const { cells, height } = gridCells(area, cards.length, CELL);
  cards.forEach((card, index) => {
    const bounds = cells[index];
    if (bounds !== undefined)
      sketch.figures.push(cardFigure(`database:${index}`, card, bounds, card.fraction));
  });
  return { bottom: cards.length === 0 ? top : area.y + height, texts: cards.map((card) => card.description) };
}
