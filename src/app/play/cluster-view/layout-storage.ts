import type { QuorumView, SharedDiskView, StorageArrayView } from '#cluster-view';
import type { DiskId } from '#domain';
import { formatPercent, t } from '#i18n';
import type { WallPhrase, WallRect, WallText } from '#rack/model';
import { describeDisk, describeQuorum, describeSide, getCheckProgress } from './cards.ts';
import { describeLogDisk } from './database-cards.ts';
import { CARD_HEIGHT, cardFigure, gridCells, PADDING, type Sketch, titleLine } from './sketch.ts';

const TITLE_HEIGHT = 28;
const INSET = 6;
const QUORUM_WIDTH = 250;
const DISK_CELL = { minWidth: 140, maxWidth: 220, gap: INSET };
const NARROW_DISK_CELL = { ...DISK_CELL, minWidth: 124 };

export const hasSharedDisks = ({ model }: Sketch): boolean =>
  model.disks.length > 0 || model.quorum?.kind === 'disk';

/** Draws a quorum that needs no shared disk, with the votes of each side. Returns its height. */
export function drawDisklessQuorum(sketch: Sketch, quorum: QuorumView, y: number): number {
  const { model, left, width } = sketch;
  const card = describeQuorum(model, quorum, sketch.now);
  const area = { x: left + INSET, y: y + TITLE_HEIGHT, width: width - 2 * INSET };
  const grid = gridCells(area, quorum.sides.length, { minWidth: 260, maxWidth: width, gap: INSET });
  const bounds = { x: left, y, width, height: TITLE_HEIGHT + grid.height + (grid.height > 0 ? INSET : 0) };
  const title = titleLine({ ...card, status: card.detail }, bounds, 'title');
  sketch.figures.push({
    key: 'quorum',
    bounds,
    boxes: [{ ...bounds, color: card.tone, style: 'outline' }],
    wires: [],
    texts: [title],
  });
  quorum.sides.forEach((side, index) => {
    const sideCard = describeSide(model, side, quorum.sides.length > 1 ? index : null);
    sketch.figures.push(cardFigure(`side:${index}`, sideCard, grid.cells[index] ?? bounds));
  });
  sketch.hotspots.push({
    selection: { kind: 'quorum', id: 'quorum' },
    bounds,
    description: card.description,
  });
  return bounds.height;
}

/** Draws the shared disks in one panel, or in a panel for each array if there are several or one has a warning. */
export function drawDiskPanels(sketch: Sketch, top: number): readonly WallRect[] {
  const { arrays } = sketch.model;
  if (arrays.length < 2 && arrays[0]?.isWriteCacheOff !== true) return [drawDiskPanel(sketch, top, null)];
  let y = top;
  return arrays.map((array) => {
    const panel = drawDiskPanel(sketch, y, array);
    y += panel.height + INSET;
    return panel;
  });
}

function arrayTitle({ model }: Sketch, array: StorageArrayView, panel: WallRect): WallText {
  const names = model.nodes.flatMap(({ id, name }) => (array.nodes.includes(id) ? [name] : [])).join(', ');
  const connection: WallPhrase =
    names === ''
      ? { text: t('cluster-view:array.notConnected'), color: 'alarm', icon: 'alarm' }
      : { text: t('cluster-view:array.connectedTo', { names }), color: 'storage' };
  const trailing: WallPhrase =
    names !== '' && array.isWriteCacheOff
      ? { text: t('cluster-view:array.cacheOff'), color: 'warning', icon: 'warning' }
      : connection;
  const line = { x: panel.x + PADDING, y: panel.y + 14, width: panel.width - 2 * PADDING };
  return { ...line, text: array.name, style: 'name', color: 'plain', trailing };
}

/** Adds the used space to the card of a disk that holds logs. A working disk takes the gauge's status. */
function describeDiskWithGauge({ model, logDisks, now }: Sketch, disk: SharedDiskView) {
  const card = describeDisk(model, disk, now);
  if (disk.check !== null) return { ...card, fraction: getCheckProgress(disk.check, now) };
  const space = logDisks.find(({ id }) => id === disk.id);
  if (space === undefined) return { ...card, fraction: null };
  const { fraction, tone, description } = describeLogDisk(space, now);
  return {
    ...card,
    status: formatPercent(fraction ?? 0, 0),
    tone: card.tone === 'good' ? tone : card.tone,
    description: `${card.description} ${description}`,
    fraction,
  };
}

/** Draws the disks of `array`, or all shared disks if it is null. Returns the bounds of their panel. */
function drawDiskPanel(sketch: Sketch, y: number, array: StorageArrayView | null): WallRect {
  const { model, left, width, now } = sketch;
  const isInPanel = (disk: DiskId | null) => array === null || array.disks.some((id) => id === disk);
  const disks = model.disks.filter(({ id }) => isInPanel(id));
  const content: Sketch['figures'] = [];
  let area = { x: left + INSET, y: y + (array === null ? INSET : TITLE_HEIGHT), width: width - 2 * INSET };
  let bottom = area.y;
  if (model.quorum?.kind === 'disk' && isInPanel(model.quorum.disk)) {
    const hasOwnRow = sketch.hasNarrowCards || area.width < QUORUM_WIDTH + INSET + DISK_CELL.minWidth;
    const bounds = { ...area, width: hasOwnRow ? area.width : QUORUM_WIDTH, height: CARD_HEIGHT };
    const card = describeQuorum(model, model.quorum, now);
    const { challenge } = model.quorum;
    const secondsLeft = (time: number) => Math.ceil(((challenge?.endsAt ?? 0) - time) / 1000);
    const remaining =
      challenge === null ? null : secondsLeft(now) / Math.max(1, secondsLeft(challenge.startedAt));
    content.push(cardFigure('quorum', card, bounds, getCheckProgress(model.quorum.check, now) ?? remaining));
    sketch.hotspots.push({
      selection: { kind: 'quorum', id: 'quorum' },
      bounds,
      description: card.description,
    });
    bottom += CARD_HEIGHT;
    area = hasOwnRow
      ? { ...area, y: bottom + INSET }
      : { ...area, x: area.x + QUORUM_WIDTH + INSET, width: area.width - QUORUM_WIDTH - INSET };
  }
  const { cells } = gridCells(area, disks.length, sketch.hasNarrowCards ? NARROW_DISK_CELL : DISK_CELL);
  disks.forEach((disk, index) => {
    const [card, bounds] = [
      describeDiskWithGauge(sketch, disk),
      cells[index] ?? { ...area, height: CARD_HEIGHT },
    ];
    content.push(cardFigure(`disk:${disk.id}`, card, bounds, card.fraction));
    sketch.hotspots.push({ selection: { kind: 'disk', id: disk.id }, bounds, description: card.description });
    bottom = Math.max(bottom, bounds.y + CARD_HEIGHT);
  });
  const bounds = { x: left, y, width, height: bottom + INSET - y };
  sketch.figures.push(
    {
      key: `storage:${array?.id ?? ''}`,
      bounds,
      boxes: [{ ...bounds, color: 'storage', style: 'tinted' }],
      wires: [],
      texts: array === null ? [] : [arrayTitle(sketch, array, bounds)],
    },
    ...content,
  );
  return bounds;
}
