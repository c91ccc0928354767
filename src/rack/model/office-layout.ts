import type { RectMm } from './anchor-types.ts';
import type { Size } from './geometry.ts';

/** What the people at a desk are doing. A `calling` user has a frozen screen too. */
export type DeskState = 'working' | 'frozen' | 'calling' | 'relieved' | 'empty';

/** The users' office, which shows how many of them are affected, but never why. */
export interface OfficeView {
  readonly title: string;
  /** From the top floor down. */
  readonly desks: readonly DeskState[];
  /** Whether the building has lost power. */
  readonly isDark: boolean;
  /** The mail that is waiting for delivery. `fill` ranges from 0 to 1. */
  readonly mail: { readonly caption: string; readonly fill: number } | null;
}

/** The office's position on the canvas, in CSS pixels. */
export interface OfficeLayout {
  readonly area: RectMm;
  /** The part of the canvas that remains for the racks. */
  readonly room: Size;
  readonly floors: readonly RectMm[];
  readonly desks: readonly RectMm[];
  /** Null for a single row or column of desks, which has no title either. */
  readonly mail: RectMm | null;
}

export const OFFICE_DESKS = 18;
const DESKS_PER_ROW = 3;
const ROWS_PER_FLOOR = 2;
const WIDTH = 168;
const HEADER = 28;
const MAIL_HEIGHT = 92;
const GAP = 6;
const MIN_HEIGHT = 400;
const ROW = { height: 58, deskWidth: 54, minSpace: 240 };
/** Outside an outage, the office appears only if the racks keep this share of the size that they would have without it. */
const MIN_RACK_SCALE = 0.85;

const getZoom = (space: Size, frame: Size): number =>
  Math.min(space.width / frame.width, space.height / frame.height);

const leavesEnough = (room: Size, space: Size, frame: Size): boolean =>
  getZoom(room, frame) >= MIN_RACK_SCALE * getZoom(space, frame);

/**
 * Puts the office at the right of `space`, or else in one row or column. Returns null if the equipment in
 * `frame` needs that room, unless `isUrgent` says that users are affected.
 */
export function layoutOffice(space: Size, frame: Size, isUrgent = false): OfficeLayout | null {
  const beside = layoutBuilding(space);
  if (space.height >= MIN_HEIGHT && leavesEnough(beside.room, space, frame)) return beside;
  if (space.height < ROW.minSpace) return isUrgent ? layoutColumn(space) : null;
  const below = layoutRow(space);
  return isUrgent || leavesEnough(below.room, space, frame) ? below : null;
}

/** A low canvas limits the racks by its height, so one column of desks beside them costs the least. */
function layoutColumn({ width, height }: Size): OfficeLayout {
  const x = width - ROW.deskWidth - 2 * GAP;
  const floor = { x: x + GAP, y: GAP / 2, width: ROW.deskWidth, height: height - GAP };
  const count = Math.max(1, Math.floor(floor.height / (ROW.height - 2 * GAP)));
  const pitch = floor.height / count;
  return {
    area: { x, y: 0, width: width - x, height },
    room: { width: x, height },
    floors: [floor],
    desks: Array.from({ length: count }, (_, index) => ({
      ...floor,
      y: floor.y + index * pitch,
      height: pitch,
    })),
    mail: null,
  };
}

function layoutRow({ width, height }: Size): OfficeLayout {
  const y = height - ROW.height;
  const floor = { x: GAP, y: y + GAP / 2, width: width - 2 * GAP, height: ROW.height - GAP };
  const count = Math.max(1, Math.min(OFFICE_DESKS, Math.floor(floor.width / ROW.deskWidth)));
  const pitch = floor.width / count;
  return {
    area: { x: 0, y, width, height: ROW.height },
    room: { width, height: y },
    floors: [floor],
    desks: Array.from({ length: count }, (_, index) => ({ ...floor, x: GAP + index * pitch, width: pitch })),
    mail: null,
  };
}

/** Selects evenly spaced desks, including the first and the last, so that fewer desks show the same shares. */
export const sampleDesks = (desks: readonly DeskState[], count: number): readonly DeskState[] =>
  Array.from(
    { length: count },
    (_, index) => desks[Math.round((index * (desks.length - 1)) / Math.max(1, count - 1))] ?? 'empty',
  );

function layoutBuilding(space: Size): OfficeLayout {
  const x = space.width - WIDTH;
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
    room: { width: x, height: space.height },
    floors,
    desks,
    mail: { x: x + GAP, y: HEADER + floorCount * pitch, width: WIDTH - 2 * GAP, height: MAIL_HEIGHT - GAP },
  };
}
