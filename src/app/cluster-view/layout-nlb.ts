import type { NlbView } from '#cluster-view';
import { t } from '#i18n';
import { describeHost } from './cards.ts';
import { cardFigure, gridCells, type Sketch, titleLine } from './sketch.ts';

const HEADER_HEIGHT = 28;
const INSET = 5;

/** Draws the NLB cluster with a card for each host, whose bar shows its share of traffic. Returns the height. */
export function drawNlb(sketch: Sketch, nlb: NlbView, y: number): number {
  const { left, width, now } = sketch;
  const area = { x: left + INSET, y: y + HEADER_HEIGHT, width: width - 2 * INSET };
  const grid = gridCells(area, nlb.hosts.length, { minWidth: 108, maxWidth: 220, gap: INSET });
  const bounds = { x: left, y, width, height: HEADER_HEIGHT + grid.height + INSET };
  const title = t('cluster-view:nlb.name', { name: nlb.name });
  const isDown = nlb.phase === 'converged' && nlb.hosts.every((host) => host.status !== 'converged');
  const status = t(isDown ? 'cluster-view:nlb.noHosts' : `cluster-view:nlb.phase.${nlb.phase}`);
  const tone = isDown ? 'alarm' : nlb.phase === 'converged' ? 'good' : 'warning';
  const description = `${title}, ${nlb.address}: ${status}.`;
  const heading = titleLine({ title, status, tone, detail: '', description }, bounds, 'title');
  sketch.figures.push({
    key: 'nlb',
    bounds,
    boxes: [{ ...bounds, color: 'client', style: 'outline' }],
    wires: [],
    texts: [heading],
  });
  sketch.hotspots.push({
    selection: { kind: 'nlb', id: 'nlb' },
    bounds,
    headerHeight: HEADER_HEIGHT,
    description,
  });
  nlb.hosts.forEach((host, index) => {
    const [card, cell] = [describeHost(host, now), grid.cells[index] ?? bounds];
    sketch.figures.push(cardFigure(`host:${host.id}`, card, cell, host.share));
    sketch.hotspots.push({
      selection: { kind: 'node', id: host.id },
      bounds: cell,
      description: card.description,
    });
  });
  return bounds.height;
}
