import { describeLogDisk, describeServerDatabases, type GaugeCard } from './database-cards.ts';
import { cardFigure, gridCells, type Sketch } from './sketch.ts';

const CELL = { minWidth: 250, maxWidth: 420, gap: 6 };

const getUrgency = ({ tone, fraction }: GaugeCard): number =>
  ['warning', 'alarm'].indexOf(tone) * 2 + (fraction ?? 0);

const pickMostUrgent = (cards: readonly GaugeCard[]): readonly GaugeCard[] =>
  cards.toSorted((a, b) => getUrgency(b) - getUrgency(a)).slice(0, 1);

/**
 * Returns the cards for log space, backups, jobs and stores. With `hasOverview`, the most urgent log card and
 * the most urgent backup card go `above` the cluster.
 */
export function arrangeDatabaseCards({ model, logDisks, now }: Sketch, hasOverview: boolean) {
  const logs = logDisks.map((disk) => describeLogDisk(disk, now));
  const servers = model.databases.map((server) => describeServerDatabases(server, now));
  const backups = servers.flatMap((cards) => cards.slice(0, 1));
  const all = [...logs, ...servers.flat()];
  const above = hasOverview ? [...pickMostUrgent(logs), ...pickMostUrgent(backups)] : [];
  const below = all
    .filter((card) => !above.includes(card))
    // Down there, the disk itself carries the gauge.
    .map((card) => (logs.includes(card) ? { ...card, fraction: null } : card));
  return { above, below, texts: all.map((card) => card.description) };
}

/** Draws a grid of cards that starts at `y`. Returns its height. */
export function drawDatabaseCards(
  sketch: Sketch,
  key: string,
  cards: readonly GaugeCard[],
  y: number,
): number {
  const { cells, height } = gridCells({ x: sketch.left, y, width: sketch.width }, cards.length, CELL);
  cards.forEach((card, index) => {
    const bounds = cells[index];
    if (bounds !== undefined) sketch.figures.push(cardFigure(`${key}:${index}`, card, bounds, card.fraction));
  });
  return height;
}
