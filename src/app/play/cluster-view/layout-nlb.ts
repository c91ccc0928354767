import type { NlbView } from '#cluster-view';
import { t } from '#i18n';
import type { WallText } from '#rack/model';
import { describeHost, formatCountdown } from './cards.ts';
import { cardFigure, gridCells, PADDING, type Sketch, titleLine } from './sketch.ts';

const HEADER_HEIGHT = 28;
const INSET = 5;
/** With more hosts than this, each card has one line, and the statuses are listed below the cards. */
const MAX_DETAILED_HOSTS = 8;
const DETAILED_CELL = { minWidth: 128, maxWidth: 220, gap: INSET };
const COMPACT_CELL = { minWidth: 104, maxWidth: 220, gap: 3 };
const COMPACT_HEIGHT = 27;
const LINE_HEIGHT = 17;

/** Lists the hosts by status, except for those that are converged or converging with the whole cluster. */
function listStatusLines({ left, width, now }: Sketch, nlb: NlbView, top: number): readonly WallText[] {
  const hosts = nlb.hosts.filter(({ status }) => status !== 'converged' && status !== nlb.phase);
  const firstOfEachStatus = hosts.filter(
    (host) => host === hosts.find(({ status }) => status === host.status),
  );
  return firstOfEachStatus.map((first, index) => {
    const { detail, tone } = describeHost(first, now);
    const names = hosts
      .filter(({ status }) => status === first.status)
      .map(({ name, drainsAt }) =>
        drainsAt === null ? name : `${name} (${formatCountdown(drainsAt, now)})`,
      );
    const line = {
      x: left + INSET + PADDING,
      y: top + (index + 0.5) * LINE_HEIGHT,
      width: width - 2 * (INSET + PADDING),
    };
    return { ...line, text: `${detail}: ${names.join(', ')}`, style: 'detail', color: tone, icon: tone };
  });
}

/** Draws the NLB cluster with a card for each host, whose bar shows its share of traffic. Returns the height. */
export function drawNlb(sketch: Sketch, nlb: NlbView, y: number): number {
  const { left, width, now } = sketch;
  const area = { x: left + INSET, y: y + HEADER_HEIGHT, width: width - 2 * INSET };
  const isCompact = nlb.hosts.length > MAX_DETAILED_HOSTS;
  const grid = isCompact
    ? gridCells(area, nlb.hosts.length, COMPACT_CELL, COMPACT_HEIGHT)
    : gridCells(area, nlb.hosts.length, DETAILED_CELL);
  const lines = isCompact ? listStatusLines(sketch, nlb, area.y + grid.height + 3) : [];
  const bounds = {
    x: left,
    y,
    width,
    height: HEADER_HEIGHT + grid.height + lines.length * LINE_HEIGHT + INSET,
  };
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
    texts: [heading, ...lines],
  });
  sketch.hotspots.push({
    selection: { kind: 'nlb', id: 'nlb' },
    bounds,
    headerHeight: HEADER_HEIGHT,
    description,
  });
  nlb.hosts.forEach((host, index) => {
    const [card, cell] = [
      describeHost(isCompact ? { ...host, drainsAt: null } : host, now),
      grid.cells[index] ?? bounds,
    ];
    sketch.figures.push(cardFigure(`host:${host.id}`, card, cell, isCompact ? null : host.share));
    sketch.hotspots.push({
      selection: { kind: 'node', id: host.id },
      bounds: cell,
      description: card.description,
    });
  });
  return bounds.height;
}
