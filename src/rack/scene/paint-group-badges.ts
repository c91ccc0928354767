import type { DeviceView, RectMm } from '#rack/model';
import { SANS_FONT, wallColors } from './colors.ts';
import { paintStatusIcon } from './wall/paint-figure.ts';

/** The part of a device's width that badges can cover, in mm. The name plate is to the right of it. */
const AREA = { x: 20, width: 350 };
const MAX_HEIGHT = 24;
const GAP = 4;
/** Badges with smaller text, in pixels, show only their status icon. */
const MIN_FONT_PX = 6;

/** Paints a badge for each group that a server hosts along its bottom edge, where no port is covered. */
export function paintGroupBadges(
  context: CanvasRenderingContext2D,
  { groups }: DeviceView,
  box: RectMm,
  zoom: number,
): void {
  if (groups.length === 0) return;
  const height = Math.min(MAX_HEIGHT, box.height * 0.32);
  const fontSize = height * 0.68;
  const y = box.y + box.height - height - 1;
  const maxTextWidth = fontSize * zoom < MIN_FONT_PX ? 0 : AREA.width / groups.length - GAP - height * 1.3;
  context.font = `600 ${fontSize}px ${SANS_FONT}`;
  context.textAlign = 'left';
  context.lineWidth = 1.2;
  let x = box.x + AREA.x;
  for (const { name, tone } of groups) {
    const length = Math.floor((name.length * maxTextWidth) / context.measureText(name).width);
    const text = length >= name.length ? name : length < 3 ? '' : `${name.slice(0, length - 1)}…`;
    const width = text === '' ? height : context.measureText(text).width + height * 1.3;
    if (x + width > box.x + AREA.x + AREA.width) return;
    context.beginPath();
    context.roundRect(x, y, width, height, height / 4);
    context.fillStyle = wallColors[tone].fill;
    context.strokeStyle = wallColors[tone].line;
    context.fill();
    context.stroke();
    paintStatusIcon(context, tone, { x: x + height / 2, y: y + height / 2 }, height * 0.22);
    context.fillText(text, x + height * 0.95, y + height * 0.54);
    x += width + GAP;
  }
}
