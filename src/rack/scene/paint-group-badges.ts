import type { DeviceView, RectMm, WallTone } from '#rack/model';
import { SANS_FONT, wallColors } from './colors.ts';
import { paintStatusIcon, shortenText } from './wall/paint-figure.ts';

type Group = DeviceView['groups'][number];

/** Badges start on the right mounting ear and overhang the rack's frame, where they cover no port or bay. */
const BADGE_OVERHANG = 104;
/** The distance from a device's edges to the frame around it, in mm. */
const FRAME_INSET = { x: 16, y: 2.5 };
const GAP = 2;
/** When the rack is zoomed out, badges grow to keep this height on the screen. */
const READABLE_HEIGHT_PX = 12;
const MIN_HEIGHT = 19;
const FONT_RATIO = 0.74;
/** Smaller text would be illegible, so only the frame is drawn. */
const MIN_FONT_PX = 6;
const TONES_BY_SEVERITY: readonly WallTone[] = ['alarm', 'warning', 'good', 'idle'];

const getWorstTone = (groups: readonly Group[]): WallTone =>
  TONES_BY_SEVERITY.find((tone) => groups.some((group) => group.tone === tone)) ?? 'idle';

/** Extends a device's area to include its badges. */
export const getBadgedArea = (box: RectMm): RectMm => ({ ...box, width: box.width + BADGE_OVERHANG });

/** Returns at most `rows` badges. The last one counts the groups that do not fit. */
export function fitGroupBadges(groups: readonly Group[], rows: number): readonly Group[] {
  if (groups.length <= rows) return groups;
  const rest = groups.slice(rows - 1);
  return [...groups.slice(0, rows - 1), { name: `+${rest.length}`, tone: getWorstTone(rest) }];
}

/** Frames a server that hosts groups, and stacks their badges next to the frame. */
export function paintGroupBadges(
  context: CanvasRenderingContext2D,
  groups: readonly Group[],
  box: RectMm,
  zoom: number,
): void {
  if (groups[0] === undefined) return;
  const { x: insetX, y: insetY } = FRAME_INSET;
  context.lineWidth = 1.6 / Math.min(1, zoom);
  context.strokeStyle = wallColors[groups[0].tone].text;
  context.beginPath();
  context.roundRect(box.x + insetX, box.y + insetY, box.width - 2 * insetX, box.height - 2 * insetY, 5);
  context.stroke();

  const height = Math.min(Math.max(MIN_HEIGHT, READABLE_HEIGHT_PX / zoom), (box.height - GAP) / 2);
  if (height * FONT_RATIO * zoom < MIN_FONT_PX) return;
  const badges = fitGroupBadges(groups, Math.floor((box.height + GAP) / (height + GAP)));
  const x = box.x + box.width - insetX + GAP;
  const maxTextWidth = BADGE_OVERHANG + insetX - GAP - height * 1.1;
  context.font = `600 ${height * FONT_RATIO}px ${SANS_FONT}`;
  context.textBaseline = 'middle';
  context.lineWidth = Math.max(1.2, 0.8 / zoom);
  for (const [row, { name, tone }] of badges.entries()) {
    const y = box.y + (box.height + GAP) / 2 + (row - badges.length / 2) * (height + GAP);
    const label = shortenText(context, name, maxTextWidth);
    context.beginPath();
    context.roundRect(x, y, context.measureText(label).width + height * 1.1, height, height / 4);
    context.fillStyle = wallColors[tone].fill;
    context.strokeStyle = wallColors[tone].line;
    context.fill();
    context.stroke();
    paintStatusIcon(context, tone, { x: x + height * 0.45, y: y + height / 2 }, height * 0.22);
    context.fillText(label, x + height * 0.85, y + height * 0.54);
  }
}
