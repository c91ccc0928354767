import { type CartItem, type CartLayout, inflateRect, type RectMm, type Size } from '#rack/model';
import { SANS_FONT } from './colors.ts';
import { DEPTH } from './depths.ts';
import { getCartItemArt, scaleArt } from './part-art.ts';
import type { RackTranslator } from './rack-text.ts';
import type { Sprite } from './sprite-layer.ts';
import { shortenText } from './wall/paint-figure.ts';

type Context = CanvasRenderingContext2D;

const TEXT = '#e8f0f5';
const MUTED = '#a8bac7';
/** The height of a line of text below an item's picture, in CSS pixels. */
const LINE_HEIGHT = 13;

/** Lists the cart and the items on its current page. Positions are in CSS pixels. */
export function listCartSprites(cart: CartLayout, text: RackTranslator): readonly Sprite[] {
  const { cells, ...frame } = cart;
  const art = {
    key: JSON.stringify([frame, text('cart.tray')]),
    bounds: cart.area,
    paint: (context: Context) => paintCart(context, cart, text),
  };
  const items = cells.map(
    ({ item, x, y, width, height }): Sprite => ({
      id: `cart item ${item.id}`,
      x,
      y,
      depth: DEPTH.part,
      art: {
        key: JSON.stringify([item, width, height]),
        bounds: { x: 0, y: 0, width, height },
        paint: (context, zoom) => paintItem(context, item, { width, height }, zoom),
      },
      enter: () => ({
        alpha: { from: 0, to: 1 },
        y: { from: y - 12, to: y },
        duration: 300,
        ease: 'Bounce.easeOut',
      }),
    }),
  );
  return [{ id: 'cart', x: 0, y: 0, depth: DEPTH.rack, art }, ...items];
}

function paintCart(
  context: Context,
  { area, caption, title, pager, page, pageCount, tray }: CartLayout,
  text: RackTranslator,
): void {
  const fill = ({ x, y, width, height }: RectMm, color: string) => {
    context.fillStyle = color;
    context.fillRect(x, y, width, height);
  };
  fill(inflateRect(area, 1), '#5d6b77');
  fill({ ...area, x: area.x + Math.sign(area.x), y: area.y + Math.sign(area.y) }, '#141b22');
  context.textBaseline = 'middle';
  context.font = `600 13px ${SANS_FONT}`;
  context.fillStyle = TEXT;
  context.fillText(caption, title.x + 7, title.y + 15, title.width - 9);
  context.textAlign = 'center';
  if (pager !== null) {
    fill(inflateRect(pager, -4), '#2a3742');
    context.font = `600 12px ${SANS_FONT}`;
    context.fillStyle = TEXT;
    context.fillText(`${page + 1}/${pageCount} ›`, pager.x + pager.width / 2, pager.y + 15, pager.width - 12);
  }
  if (tray === null) return;
  context.setLineDash([4, 3]);
  context.strokeStyle = '#6b7f8f';
  context.roundRect(tray.x + 0.5, tray.y + 0.5, tray.width - 1, tray.height - 1, 5);
  context.stroke();
  context.font = `400 12px ${SANS_FONT}`;
  context.fillStyle = MUTED;
  for (const [index, line] of text('cart.tray').split('\n').entries())
    context.fillText(
      line,
      tray.x + tray.width / 2,
      tray.y + tray.height / 2 + (index - 0.5) * 15,
      tray.width - 6,
    );
}

/** Breaks a caption that is too wide into two lines, after a space or a hyphen. */
function wrapCaption(context: Context, caption: string, available: number): readonly string[] {
  const words = caption.split(/(?<=[ -])/);
  const getStart = (count: number) => words.slice(0, count).join('').trimEnd();
  const count = words.findIndex((_, index) => context.measureText(getStart(index + 1)).width > available);
  return count > 0 ? [getStart(count), words.slice(count).join('')] : [caption];
}

function paintItem(context: Context, item: CartItem, { width, height }: Size, zoom: number): void {
  context.fillStyle = item.isUsed ? '#2a2210' : '#222d36';
  context.roundRect(0, 0, width, height, 5);
  context.fill();
  context.textAlign = 'center';
  const paintLine = (line: string, linesBelow: number) =>
    context.fillText(shortenText(context, line, width - 4), width / 2, height - 4 - linesBelow * LINE_HEIGHT);
  context.font = `400 11px ${SANS_FONT}`;
  context.fillStyle = item.isUsed ? '#ffc866' : MUTED;
  paintLine(item.detail, 0);
  context.font = `600 11px ${SANS_FONT}`;
  context.fillStyle = TEXT;
  const lines = wrapCaption(context, item.caption, width - 4);
  for (const [index, line] of lines.entries()) paintLine(line, lines.length - index);
  if (!item.isAvailable) return;
  const art = getCartItemArt(item);
  const space = { width: width - 8, height: height - (lines.length + 1) * LINE_HEIGHT - 4 };
  context.translate(width / 2, 2 + space.height / 2);
  context.beginPath();
  scaleArt(art, Math.min(space.width / art.bounds.width, space.height / art.bounds.height)).paint(
    context,
    zoom,
  );
}
