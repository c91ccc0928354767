import type {
  Point,
  WallBox,
  WallColor,
  WallFigure,
  WallPhrase,
  WallText,
  WallTone,
  WallWire,
} from '#rack/model';
import { MONO_FONT, SANS_FONT, WALL_BACKGROUND, wallColors } from '../colors.ts';

type Context = CanvasRenderingContext2D;

const fonts: Readonly<Record<WallText['style'], string>> = {
  name: `600 14px ${MONO_FONT}`,
  title: `600 13px ${SANS_FONT}`,
  label: `600 12px ${SANS_FONT}`,
  detail: `400 12px ${SANS_FONT}`,
};
const ICON_WIDTH = 12;
const TRAILING_GAP = 8;

/** Paints a figure. The context must use drawing units. */
export function paintFigure(context: Context, { boxes, wires, texts }: WallFigure): void {
  for (const box of boxes) paintBox(context, box);
  for (const wire of wires) paintWire(context, wire);
  context.setLineDash([]);
  context.textBaseline = 'middle';
  for (const text of texts) paintText(context, text);
}

function paintBox(context: Context, { x, y, width, height, color, style }: WallBox): void {
  const { line, fill } = wallColors[color];
  context.beginPath();
  context.roundRect(x + 0.5, y + 0.5, width - 1, height - 1, Math.min(6, height / 4));
  context.fillStyle = style === 'solid' ? line : style === 'tinted' ? fill : wallColors.plain.fill;
  context.fill();
  if (style === 'solid') return;
  context.setLineDash(style === 'dashed' ? [4, 3] : []);
  context.strokeStyle = line;
  context.lineWidth = 1;
  context.stroke();
}

function paintWire(context: Context, { points, color, style }: WallWire): void {
  const [first, last] = [points[0], points.at(-1)];
  if (first === undefined || last === undefined) return;
  context.strokeStyle = wallColors[color].line;
  context.lineWidth = style === 'solid' ? 2.5 : 1.5;
  context.setLineDash(style === 'dashed' ? [4, 4] : []);
  context.beginPath();
  context.moveTo(first.x, first.y);
  if (style === 'dependency') {
    const end = last.y + 4;
    context.bezierCurveTo(
      first.x,
      end + (first.y - end) * 0.2,
      last.x,
      end + (first.y - end) * 0.8,
      last.x,
      end,
    );
  } else for (const { x, y } of points.slice(1)) context.lineTo(x, y);
  context.stroke();
  if (style === 'dependency') paintArrowhead(context, last, -Math.PI / 2, color);
  if (style === 'move') paintArrowhead(context, last, Math.atan2(last.y - first.y, last.x - first.x), color);
}

function paintArrowhead(context: Context, tip: Point, angle: number, color: WallColor): void {
  context.fillStyle = wallColors[color].line;
  context.beginPath();
  context.moveTo(tip.x, tip.y);
  for (const side of [-0.6, 0.6])
    context.lineTo(tip.x - 6.5 * Math.cos(angle + side), tip.y - 6.5 * Math.sin(angle + side));
  context.fill();
}

function paintText(context: Context, line: WallText): void {
  const { trailing, x, y } = line;
  let available = line.width;
  if (trailing !== undefined) {
    const status = fitPhrase(context, trailing, fonts.label, available * 0.7);
    paintPhrase(context, status, x + available - status.width, y);
    available -= status.width + TRAILING_GAP;
  }
  const phrase = fitPhrase(context, line, fonts[line.style], available);
  const left = line.isCentered === true ? x + (available - phrase.width) / 2 : x;
  if (line.isOpaque === true) {
    context.fillStyle = WALL_BACKGROUND;
    context.fillRect(left - 2, y - 7, phrase.width + 5, 14);
  }
  paintPhrase(context, phrase, left, y);
}

interface FittedPhrase extends WallPhrase {
  readonly width: number;
}

/** Sets the font and shortens the phrase until it fits. */
function fitPhrase(
  context: Context,
  { text, color, icon }: WallPhrase,
  font: string,
  available: number,
): FittedPhrase {
  context.font = font;
  const indent = icon === undefined ? 0 : ICON_WIDTH;
  const shown = shortenText(context, text, available - indent);
  const width = context.measureText(shown).width + indent;
  return { text: shown, color, width, ...(icon === undefined ? {} : { icon }) };
}

/** Shortens text that is too wide in the current font. A numbered name keeps its end, which tells it from others. */
export function shortenText(context: Context, text: string, available: number): string {
  const fullWidth = context.measureText(text).width;
  let [shown, width] = [text, fullWidth];
  for (
    let length = Math.floor((text.length * available) / fullWidth);
    width > available && length > 0;
    length -= 1
  ) {
    shown = /^\S+\d$/.test(text) ? `…${text.slice(-length)}` : `${text.slice(0, length).trimEnd()}…`;
    width = context.measureText(shown).width;
  }
  return shown;
}

function paintPhrase(context: Context, { text, color, icon }: WallPhrase, x: number, y: number): void {
  if (icon !== undefined) paintStatusIcon(context, icon, { x: x + 4, y }, 4);
  context.fillStyle = wallColors[color].text;
  context.fillText(text, icon === undefined ? x : x + ICON_WIDTH, y + 0.5);
}

/** Paints a circle (good), diamond (warning), triangle (alarm) or ring (idle). */
export function paintStatusIcon(context: Context, tone: WallTone, { x, y }: Point, radius: number): void {
  context.fillStyle = wallColors[tone].text;
  context.beginPath();
  if (tone === 'good' || tone === 'idle') context.arc(x, y, radius * 0.9, 0, Math.PI * 2);
  if (tone === 'idle') context.arc(x, y, radius * 0.55, 0, Math.PI * 2, true);
  const corners = { good: [], idle: [], warning: DIAMOND, alarm: TRIANGLE }[tone];
  for (const [dx, dy] of corners) context.lineTo(x + dx * radius, y + dy * radius);
  context.fill();
}

const DIAMOND = [
  [0, -1.15],
  [1.15, 0],
  [0, 1.15],
  [-1.15, 0],
] as const;
const TRIANGLE = [
  [0, -1.1],
  [1.15, 0.95],
  [-1.15, 0.95],
] as const;
