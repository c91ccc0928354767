import {
  type ClusterSnapshot,
  type ClusterViewModel,
  findCurrentPhase,
  type GroupView,
  type LogDiskView,
  type Selection,
} from '#cluster-view';
import { t } from '#i18n';
import type { Size, WallDrawing } from '#rack/model';
import { describeUsers } from './cards.ts';
import { drawControllers } from './layout-controllers.ts';
import { arrangeDatabaseCards, drawDatabaseCards } from './layout-databases.ts';
import { drawExpandedGroup } from './layout-group.ts';
import { drawNetworks, getLanesHeight, LANE_PITCH, type PlacedRow, TRUNK_PITCH } from './layout-networks.ts';
import { drawNlb } from './layout-nlb.ts';
import { arrangeNodes, drawMoveArrows, drawNodeRow } from './layout-nodes.ts';
import { drawSiteHeadings } from './layout-sites.ts';
import { drawDisklessQuorum, drawDiskPanels, hasSharedDisks } from './layout-storage.ts';
import { drawStoragePaths, getBusesHeight, getBusesWidth } from './layout-storage-paths.ts';
import { GAP, type Hotspot, type Sketch, wireFigure } from './sketch.ts';

const MARGIN = 12;
const USERS = { y: 31, height: 28, width: 270 };
/** The drawing is enlarged on displays that are bigger than this, and reduced on smaller ones. */
const DESIGN_SIZE = { width: 600, height: 580 };
/** The height that is set aside for two rows of database cards. */
const DATABASES_HEIGHT = 100;
const CARD_KEY = 'database';
/** A large cluster is not enlarged until this many nodes or NLB hosts of this width fit in a row. */
const MAX_COLUMNS = 8;
const COLUMN_WIDTH = 136;
const LAYER_GAP = { min: 14, max: 30 };
const SCALE_RANGE = { min: 0.92, max: 1.6 };
/** The tightest drawing in which every object is still a 24-pixel target. */
const TIGHT = { scale: 0.89, layerGap: 9 };

/** The ways to draw the wall. `treeLast` moves the dependency tree below the disks. */
type Variant = 'normal' | 'tight' | 'treeLast';

export interface WallLayoutInput {
  readonly snapshot: ClusterSnapshot;
  readonly logDisks?: readonly LogDiskView[];
  readonly selection: Selection | null;
  /** The visible size in CSS pixels. A taller drawing scrolls. */
  readonly size: Size;
  /** The user's text size, as a multiple of the default. */
  readonly textScale: number;
  readonly now: number;
  readonly formatTime: (at: number) => string;
}

export interface WallLayout {
  readonly drawing: WallDrawing;
  readonly hotspots: readonly Hotspot[];
  /** The heading, the users and the databases, which cannot be selected, as text. */
  readonly summary: string;
}

/** Lays out the cluster view along the path of a mail request: users, networks, nodes, resources and disks. */
export function layoutWall(input: WallLayoutInput): WallLayout {
  const layout = fitWall(input, false);
  const { figures, scale } = layout.drawing;
  const hidesCards = figures.some(
    ({ key, bounds }) => key.startsWith(CARD_KEY) && (bounds.y + bounds.height) * scale > input.size.height,
  );
  // Nothing else warns of a filling log drive or an old backup, so those cards must not need scrolling.
  return hidesCards ? fitWall(input, true) : layout;
}

function fitWall(input: WallLayoutInput, hasOverview: boolean): WallLayout {
  const normal = drawWall(input, 'normal', hasOverview);
  if (input.snapshot.model.nodes.length > 2 || isQuorumInView(normal, input.size)) return normal;
  // On a short display, a small cluster gives up space to show quorum arbitration without scrolling.
  for (const variant of ['tight', 'treeLast'] as const) {
    const layout = drawWall(input, variant, hasOverview);
    if (isQuorumInView(layout, input.size)) return layout;
  }
  return normal;
}

function isQuorumInView({ drawing, hotspots }: WallLayout, { height }: Size): boolean {
  const bounds = hotspots.find(({ selection }) => selection.kind === 'quorum')?.bounds;
  return bounds === undefined || (bounds.y + bounds.height) * drawing.scale <= height;
}

function drawWall(input: WallLayoutInput, variant: Variant, hasOverview: boolean): WallLayout {
  const { snapshot, logDisks = [], selection, size, textScale, now, formatTime } = input;
  const isTight = variant === 'tight';
  const { model } = snapshot;
  const columns = Math.max(model.nodes.length, Math.min(model.nlb?.hosts.length ?? 0, MAX_COLUMNS));
  const extraHeight = model.databases.length + logDisks.length > 0 ? DATABASES_HEIGHT : 0;
  const fit = Math.min(
    size.width / Math.max(DESIGN_SIZE.width, columns * COLUMN_WIDTH),
    size.height / (DESIGN_SIZE.height + extraHeight),
  );
  const scale = isTight
    ? TIGHT.scale * textScale
    : Math.max(SCALE_RANGE.min * textScale, Math.min(fit, SCALE_RANGE.max));
  const width = Math.floor(size.width / scale);
  const sketch: Sketch = {
    model,
    logDisks,
    selection,
    now,
    formatTime,
    left: MARGIN,
    width: width - 2 * MARGIN - getBusesWidth(model),
    layerGap: isTight ? TIGHT.layerGap : getLayerGap(model, size.height / scale - extraHeight),
    isTight,
    figures: [],
    hotspots: [],
    pulsePaths: [],
  };
  const { above, below, texts } = arrangeDatabaseCards(sketch, hasOverview);
  const controllersTop =
    USERS.y + (above.length === 0 ? 0 : drawDatabaseCards(sketch, 'overview', above, USERS.y) + GAP);
  const usersTop = controllersTop + drawControllers(sketch, controllersTop);
  const summary = drawHeader(sketch, usersTop);
  let y = usersTop + USERS.height;
  if (model.nlb !== null) {
    drawClientPath(sketch, y, y + GAP + 4);
    y += GAP + 4 + drawNlb(sketch, model.nlb, y + GAP + 4);
  }
  // The first network's label fits beside the users.
  const overlap = model.nlb === null && model.networks.length > 0 && sketch.width > 440 ? 14 : 0;
  if (model.networks.length > 0) drawClientPath(sketch, y, y - overlap + LANE_PITCH);
  const clusterBottom = drawCluster(
    sketch,
    model.networks.length > 0 ? y - overlap : y + GAP + 4,
    chooseExpandedGroup(snapshot, selection),
    variant,
  );
  const bottom =
    clusterBottom +
    (below.length === 0 ? 0 : GAP + drawDatabaseCards(sketch, CARD_KEY, below, clusterBottom + GAP));
  const { figures, pulsePaths, hotspots } = sketch;
  return {
    drawing: { width, height: Math.ceil(bottom + (isTight ? 2 : MARGIN)), scale, figures, pulsePaths },
    hotspots,
    summary: [summary, ...texts].join(' '),
  };
}

/** Spreads a dependency tree out if the display has height to spare. */
function getLayerGap({ nodes, nlb, quorum }: ClusterViewModel, height: number): number {
  const isCrowded = nodes.length > 4 || nlb !== null || quorum?.kind === 'mns';
  return isCrowded
    ? LAYER_GAP.min
    : Math.max(LAYER_GAP.min, Math.min(LAYER_GAP.max, Math.floor((height - 500) / 4)));
}

/** Selects the group whose dependency tree is shown: the selected one, or else the most relevant one. */
function chooseExpandedGroup(
  { model, recovery }: ClusterSnapshot,
  selection: Selection | null,
): GroupView | undefined {
  const groups = model.groups.filter(({ resources }) => resources.length > 0);
  const followed = groups.find(({ id }) => id === recovery?.group);
  const isRecovering = recovery !== null && findCurrentPhase(recovery) !== undefined;
  const servers = groups.filter(({ isExchange }) => isExchange);
  const isSilent = ({ owner }: GroupView) => model.nodes.some((node) => node.id === owner && node.isSilent);
  return (
    groups.find(
      ({ id, resources }) =>
        id === selection?.id || resources.some((resource) => resource.id === selection?.id),
    ) ??
    (isRecovering ? followed : undefined) ??
    servers.find((group) => group.state !== 'Online' || isSilent(group)) ??
    (followed?.isExchange === true ? followed : servers[0]) ??
    groups.findLast(({ resources }) => resources.length > 1) ??
    groups.at(-1)
  );
}

function describeStatus({ status, nodes }: ClusterViewModel): string {
  if (status !== 'shown') return t(`cluster-view:status.${status}`);
  const members = nodes.filter(({ state }) => state !== 'NotMember');
  const up = members.filter(({ state }) => state === 'Up' || state === 'Paused').length;
  const silent = members.filter(({ isSilent }) => isSilent).length;
  const text = t('cluster-view:status.nodesUp', { up, count: members.length });
  return silent === 0 ? text : t('cluster-view:status.silent', { text, silent });
}

/** Draws the cluster's name and status and the users. Returns the same information as text. */
function drawHeader(sketch: Sketch, usersTop: number): string {
  const { model, left, width } = sketch;
  const [name, status] = [model.name ?? t('cluster-view:cluster'), describeStatus(model)];
  const users = describeUsers(model.users);
  const pillWidth = Math.min(width, USERS.width);
  const pill = {
    x: left + Math.round((width - pillWidth) * 0.8),
    y: usersTop,
    width: pillWidth,
    height: USERS.height,
  };
  const label = {
    x: pill.x + 4,
    y: pill.y + pill.height / 2,
    width: pill.width - 8,
    text: users.title,
    isCentered: true,
  };
  sketch.figures.push({
    key: 'header',
    bounds: { x: left, y: 0, width, height: usersTop + USERS.height },
    boxes: [{ ...pill, color: users.tone, style: 'tinted' }],
    wires: [],
    texts: [
      {
        x: left,
        y: 17,
        width,
        text: name,
        style: 'name',
        color: 'plain',
        trailing: { text: status, color: 'dim' },
      },
      { ...label, style: 'title', color: users.tone, icon: users.tone },
    ],
  });
  return `${name}: ${status}. ${users.title}.`;
}

/** Draws one section of the line from the users to the client network. */
function drawClientPath(sketch: Sketch, from: number, to: number): void {
  const pillWidth = Math.min(sketch.width, USERS.width);
  const x = sketch.left + Math.round((sketch.width - pillWidth) * 0.8 + pillWidth / 2);
  const { total, affected } = sketch.model.users;
  const line =
    affected > 0
      ? ({ color: 'alarm', style: 'dashed' } as const)
      : ({ color: 'client', style: 'solid' } as const);
  if (total > 0)
    sketch.figures.push(
      wireFigure(`clients:${from}`, [
        {
          ...line,
          points: [
            { x, y: from },
            { x, y: to },
          ],
        },
      ]),
    );
}

/** Draws the networks, nodes, quorum and disks. Returns the bottom edge. */
function drawCluster(sketch: Sketch, top: number, expanded: GroupView | undefined, variant: Variant): number {
  const { model } = sketch;
  const hasDisks = hasSharedDisks(sketch);
  const nodes: Sketch = { ...sketch, figures: [], hotspots: [] };
  const candidate = variant === 'treeLast' ? undefined : expanded;
  const arrangement =
    model.nodes.length === 0 ? null : arrangeNodes(sketch, candidate, model.networks.length * TRUNK_PITCH);
  const inline = arrangement?.hasInlineTree === true ? candidate : undefined;
  let y = top;
  const rows = (arrangement?.rows ?? []).map((columns, index): PlacedRow => {
    const rowTop = y + getLanesHeight(sketch, index);
    const nodesTop = rowTop + drawSiteHeadings(nodes, columns, rowTop);
    const bottom = drawNodeRow(nodes, columns, nodesTop, inline);
    y = bottom + (hasDisks ? getBusesHeight(model) : 0) + (model.networks.length === 0 ? GAP : 0);
    return { columns, top: rowTop, bottom };
  });
  drawNetworks(sketch, rows);
  sketch.figures.push(...nodes.figures);
  sketch.hotspots.push(...nodes.hotspots);
  drawMoveArrows(sketch);
  if (model.quorum !== null && model.quorum.kind !== 'disk')
    y += GAP + drawDisklessQuorum(sketch, model.quorum, y + GAP);
  const separate = inline === undefined ? expanded : undefined;
  if (variant !== 'treeLast') y = drawSeparateTree(sketch, separate, y);
  if (hasDisks) {
    const hasGap = model.networks.length > 0 && (variant !== 'tight' || inline === undefined);
    const panels = drawDiskPanels(sketch, hasGap ? y + GAP : y);
    drawStoragePaths(sketch, rows, panels);
    y = Math.max(...panels.map((panel) => panel.y + panel.height));
  }
  return variant === 'treeLast' ? drawSeparateTree(sketch, separate, y) : y;
}

/** Draws a group's dependency tree outside its node, below `top`. Returns the bottom edge. */
function drawSeparateTree(sketch: Sketch, group: GroupView | undefined, top: number): number {
  if (group === undefined) return top;
  const node = sketch.model.nodes.find(({ id }) => id === group.owner)?.name ?? '';
  const heading = t('cluster-view:group.on', { name: group.name, node });
  const area = { x: sketch.left, y: top + GAP, width: sketch.width };
  return area.y + drawExpandedGroup(sketch, group, area, heading).height;
}
