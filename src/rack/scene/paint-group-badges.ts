import type { DeviceView, RackSide, RectMm, WallTone } from '#rack/model';
import { SANS_FONT, wallColors } from './colors.ts';
import { paintStatusIcon } from './wall/paint-figure.ts';

type Group = DeviceView['groups'][number];

/** The part of a device's width that badges can cover, in mm. The name plate is to the right of it. */
const AREA = { left: 22, right: 378 };
/** The distance from a device's edges to the frame around it, in mm. */
const FRAME_INSET = { x: 16, y: 2.5 };
const GAP = 4;
/** When the rack is zoomed out, badges grow to keep this height on the screen. */
const READABLE_HEIGHT_PX = 13;
/** The limits of a badge's height, in mm and as a fraction of the device's height. */
const HEIGHT = { preferred: 24, minFraction: 0.32, maxFraction: 0.5 };
const FONT_RATIO = 0.74;
/** Smaller text would be illegible, so only the frame is drawn. */
const MIN_FONT_PX = 6;
const TONES_BY_SEVERITY: readonly WallTone[] = ['alarm', 'warning', 'good', 'idle'];

const getWorstTone = (groups: readonly Group[]): WallTone =>
  TONES_BY_SEVERITY.find((tone) => groups.some((group) => group.tone === tone)) ?? 'idle';

/**
 * Returns the badges that fit in `width`. The last one counts the groups that do not fit, and only the first
 * name is ever shortened. `measure` returns a badge's width, including the gap after it.
 */
export function fitGroupBadges(
  groups: readonly Group[],
  width: number,
  measure: (label: string) => number,
): readonly Group[] {
  const fits = (badges: readonly Group[]) =>
    badges.reduce((sum, { name }) => sum + measure(name), 0) <= width;
  const countRest = (shown: number): readonly Group[] =>
    shown < groups.length
      ? [{ name: `+${groups.length - shown}`, tone: getWorstTone(groups.slice(shown)) }]
      : [];
  for (let shown = groups.length; shown > 0; shown -= 1) {
    const badges = [...groups.slice(0, shown), ...countRest(shown)];
    if (fits(badges)) return badges;
  }
  const [first] = groups;
  for (let length = (first?.name.length ?? 0) - 1; first !== undefined && length > 0; length -= 1) {
    const badges = [{ ...first, name: `${first.name.slice(0, length)}…` }, ...countRest(1)];
    if (fits(badges)) return badges;
  }
  return countRest(0);
}

/**
 * Frames a server that hosts groups, and paints their badges inside the frame, next to the name plate. On the
 * rear, the badges are below the ports.
 */
export function paintGroupBadges(
  context: CanvasRenderingContext2D,
  { groups }: DeviceView,
  box: RectMm,
  side: RackSide,
  zoom: number,
): void {
  if (groups[0] === undefined) return;
  const { x: insetX, y: insetY } = FRAME_INSET;
  context.lineWidth = 1.6 / Math.min(1, zoom);
  context.strokeStyle = wallColors[groups[0].tone].text;
  context.beginPath();
  context.roundRect(box.x + insetX, box.y + insetY, box.width - 2 * insetX, box.height - 2 * insetY, 5);
  context.stroke();

  const height = Math.max(
    Math.min(HEIGHT.preferred, box.height * HEIGHT.minFraction),
    Math.min(READABLE_HEIGHT_PX / zoom, box.height * HEIGHT.maxFraction),
  );
  if (height * FONT_RATIO * zoom < MIN_FONT_PX) return;
  context.font = `600 ${height * FONT_RATIO}px ${SANS_FONT}`;
  context.textAlign = 'left';
  context.lineWidth = Math.max(1.2, 0.8 / zoom);
  const measure = (label: string) => context.measureText(label).width + height * 1.1 + GAP;
  const y = box.y + (side === 'rear' ? box.height - insetY - 2 - height : (box.height - height) / 2);
  let x = box.x + AREA.right + GAP;
  for (const { name, tone } of fitGroupBadges(groups, AREA.right - AREA.left + GAP, measure).toReversed()) {
    x -= measure(name);
    context.beginPath();
    context.roundRect(x, y, measure(name) - GAP, height, height / 4);
    context.fillStyle = wallColors[tone].fill;
    context.strokeStyle = wallColors[tone].line;
    context.fill();
    context.stroke();
    paintStatusIcon(context, tone, { x: x + height * 0.45, y: y + height / 2 }, height * 0.22);
    context.fillText(name, x + height * 0.85, y + height * 0.54);
  }
}
