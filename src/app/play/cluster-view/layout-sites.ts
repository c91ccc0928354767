import { describeSite } from './cards.ts';
import type { NodeColumn } from './layout-nodes.ts';
import { PADDING, type Sketch } from './sketch.ts';

const HEADING_HEIGHT = 22;

/** Draws a heading across each run of nodes that share a site. Returns the height that the headings use. */
export function drawSiteHeadings(sketch: Sketch, row: readonly NodeColumn[], y: number): number {
  if (row.every(({ node }) => node.site === null)) return 0;
  const starts = row.filter(({ node }, index) => node.site?.number !== row[index - 1]?.node.site?.number);
  starts.forEach((first, index) => {
    if (first.node.site === null) return;
    const last = row.findLast(({ x }) => x < (starts[index + 1]?.x ?? Number.POSITIVE_INFINITY)) ?? first;
    const bounds = { x: first.x, y, width: last.x + last.width - first.x, height: HEADING_HEIGHT };
    const line = { x: first.x + PADDING, y: y + HEADING_HEIGHT / 2, width: bounds.width - 2 * PADDING };
    sketch.figures.push({
      key: `site:${first.node.id}`,
      bounds,
      boxes: [{ ...bounds, color: 'client', style: 'tinted' }],
      wires: [],
      texts: [{ ...line, text: describeSite(first.node.site), style: 'label', color: 'plain' }],
    });
  });
  return HEADING_HEIGHT;
}
