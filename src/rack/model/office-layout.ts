import type { RectMm } from './anchor-types.ts';
import type { Size } from './geometry.ts';

/** What the people at a desk are doing. A `calling` user has a frozen screen too. */
export type DeskState = 'working' | 'frozen' | 'calling' | 'relieved';

/** The users' office, which shows how many of them are affected, but never why. */
export interface OfficeView {
  readonly title: string;
  /** From the top floor down. */
  readonly desks: readonly DeskState[];
  /** The mail that is waiting for delivery. `fill` ranges from 0 to 1. */
  readonly mail: { readonly caption: string; readonly fill: number } | null;
}

/** The office's position on the canvas, in CSS pixels. */
export interface OfficeLayout {
  readonly area: RectMm;
  readonly floors: readonly RectMm[];
  readonly desks: readonly RectMm[];
  readonly mail: RectMm;
}

export const OFFICE_DESKS = 18;
const DESKS_PER_ROW = 3;
const ROWS_PER_FLOOR = 2;
const WIDTH = 168;
const HEADER = 28;
const MAIL_HEIGHT = 92;
const GAP = 6;
const MIN_HEIGHT = 400;
/** The office appears only if the racks keep this share of the size that they would have without it. */
const MIN_RACK_SCALE = 0.85;

const getZoom = (space: Size, frame: Size): number =>
  Math.min(space.width / frame.width, space.height / frame.height);

/** Puts the office at the right of `space`, or returns null if the equipment in `frame` needs that room. */
export function layoutOffice(space: Size, frame: Size): OfficeLayout | null {
  const x = space.width - WIDTH;
  if (
    space.height < MIN_HEIGHT ||
    getZoom({ ...space, width: x }, frame) < MIN_RACK_SCALE * getZoom(space, frame)
  )
    return null;
  const floorCount = OFFICE_DESKS / DESKS_PER_ROW / ROWS_PER_FLOOR;
  const pitch = Math.min(150, Math.floor((space.height - HEADER - MAIL_HEIGHT) / floorCount));
  const floors = Array.from({ length: floorCount }, (_, index) => ({
    x: x + GAP,
    y: HEADER + index * pitch,
    width: WIDTH - 2 * GAP,
    height: pitch - GAP,
  }));
  const desks = floors.flatMap((floor) =>
    Array.from({ length: DESKS_PER_ROW * ROWS_PER_FLOOR }, (_, index) => {
      const [width, height] = [floor.width / DESKS_PER_ROW, floor.height / ROWS_PER_FLOOR];
      const [column, row] = [index % DESKS_PER_ROW, Math.floor(index / DESKS_PER_ROW)];
      return { x: floor.x + column * width, y: floor.y + row * height, width, height };
    }),
  );
  return {
    area: { x, y: 0, width: WIDTH, height: space.height },
    floors,
    desks,
    mail: { x: x + GAP, y: HEADER + floorCount * pitch, width: WIDTH - 2 * GAP, height: MAIL_HEIGHT - GAP },
  };
}
