import type { RectMm } from './anchor-types.ts';
import type { Point } from './geometry.ts';
import { containsRect, type Size } from './geometry.ts';
import type { HitTestResult } from './layout.ts';
import type { CartItem, CartView } from './view-model.ts';

/** The spares cart's position on the canvas, in CSS pixels. It stays in reach wherever the camera is. */
export interface CartLayout {
  readonly area: RectMm;
  /** The part of the canvas that remains for the racks. */
  readonly room: Size;
  readonly caption: string;
  readonly title: RectMm;
  /** The button that turns the page, or null if all items fit. */
  readonly pager: RectMm | null;
  readonly page: number;
  readonly pageCount: number;
  /** The items on the current page. */
  readonly cells: readonly (RectMm & { readonly item: CartItem })[];
  /** The place for a part that is being removed, or null if the cart takes none. */
  readonly tray: RectMm | null;
}

const COLUMN = { width: 136, cell: 68 };
const ROW = { height: 104, cell: 84, cellForDevices: 112 };
const HEADER = 28;
const PAGER_WIDTH = 52;
const GAP = 5;

/** Puts the cart beside the racks on a wide canvas, and below them otherwise. `page` wraps around. */
export function layoutCart({ title, items, acceptsParts }: CartView, canvas: Size, page: number): CartLayout {
  const isColumn = canvas.width > canvas.height * 1.15;
  const room = isColumn
    ? { ...canvas, width: canvas.width - COLUMN.width }
    : { ...canvas, height: canvas.height - ROW.height };
  const area = isColumn
    ? { x: room.width, y: 0, width: COLUMN.width, height: canvas.height }
    : { x: 0, y: room.height, width: canvas.width, height: ROW.height };
  const rowPitch = items.some(({ picture }) => 'model' in picture) ? ROW.cellForDevices : ROW.cell;
  const [length, pitch] = isColumn ? [area.height - HEADER, COLUMN.cell] : [area.width - GAP, rowPitch];
  const perPage = Math.max(1, Math.floor(length / pitch) - Number(acceptsParts));
  const pageCount = Math.max(1, Math.ceil(items.length / perPage));
  const getCell = (index: number): RectMm => ({
    x: area.x + GAP + (isColumn ? 0 : index * pitch),
    y: area.y + HEADER + (isColumn ? index * pitch : 0),
    width: (isColumn ? area.width - GAP : pitch) - GAP,
    height: (isColumn ? pitch : area.height - HEADER) - GAP,
  });
  const pagerWidth = pageCount > 1 ? PAGER_WIDTH : 0;
  const first = (page % pageCount) * perPage;
  return {
    area,
    room,
    caption: title,
    title: { x: area.x, y: area.y, width: Math.min(COLUMN.width, area.width - pagerWidth), height: HEADER },
    pager:
      pageCount > 1
        ? { x: area.x + area.width - pagerWidth, y: area.y, width: pagerWidth, height: HEADER }
        : null,
    page: page % pageCount,
    pageCount,
    cells: items.slice(first, first + perPage).map((item, index) => ({ ...getCell(index), item })),
    tray: acceptsParts ? getCell(perPage) : null,
  };
}

/** Returns what a point on the cart would act on, or null if it is outside the cart. */
export function hitTestCart(cart: CartLayout, point: Point): HitTestResult | null {
  if (!containsRect(cart.area, point)) return null;
  const cell = cart.cells.find((each) => containsRect(each, point));
  if (cell !== undefined) return { kind: 'cartItem', item: cell.item.id };
  const control = (['title', 'pager', 'tray'] as const).find(
    (name) => cart[name] !== null && containsRect(cart[name], point),
  );
  return { kind: 'cart', control: control === 'title' && cart.tray === null ? null : (control ?? null) };
}
