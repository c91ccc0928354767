import type { DomainEventType } from '#domain';
import { type TimelineLaneId, type TimelineMark, timelineLaneIds } from './timeline-model.ts';

/** Heights of the timeline's parts in CSS pixels. */
export const TIMELINE_HEIGHTS = { flag: 30, lane: 70, band: 96, axis: 26, mark: 22 } as const;

/** The timeline's height, excluding the time axis. */
export const TIMELINE_PLOT_HEIGHT =
  TIMELINE_HEIGHTS.flag + timelineLaneIds.length * TIMELINE_HEIGHTS.lane + TIMELINE_HEIGHTS.band;

/** Returns the y coordinate of a lane's line. Labels are placed above the line. */
export function laneY(lane: TimelineLaneId): number {
  return (
    TIMELINE_HEIGHTS.flag +
    timelineLaneIds.indexOf(lane) * TIMELINE_HEIGHTS.lane +
    TIMELINE_HEIGHTS.lane -
    TIMELINE_HEIGHTS.mark / 2 -
    6
  );
}

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14_400].map((s) => s * SECOND);

/** Returns round tick times that are at least `gapPx` apart. `originMs` is the time of day at time 0. */
export function axisTicks(
  [fromMs, toMs]: readonly [number, number],
  widthPx: number,
  gapPx: number,
  originMs: number,
): readonly number[] {
  const minStep = ((toMs - fromMs) * gapPx) / Math.max(1, widthPx);
  const step = STEPS.find((one) => one >= minStep) ?? Math.ceil(minStep / (60 * MINUTE)) * 60 * MINUTE;
  const ticks: number[] = [];
  for (let at = Math.ceil((fromMs + originMs) / step) * step - originMs; at <= toMs; at += step)
    ticks.push(at);
  return ticks;
}

/** The event types that get a label, in descending priority. Other events get only a mark. */
const labelPriorities: readonly (readonly DomainEventType[])[] = [
  ['fault.struck', 'colleague.acted', 'users.lost', 'users.restored', 'level.ended', 'fault.healed'],
  [
    'users.connected',
    'computer.died',
    'quorum.acquired',
    'group.failingOver',
    'objective.met',
    'quorum.lost',
  ],
  ['command.accepted', 'command.refused', 'node.removed', 'group.online', 'service.stopped'],
  ['computer.hung', 'link.down', 'computer.systemDiskReplaced', 'backup.made', 'backup.restored'],
  ['network.down', 'computer.started', 'node.stateChanged', 'group.bringingOnline'],
];

/** A positioned label for a timeline mark. */
export interface TimelineLabel {
  readonly key: string;
  readonly lane: TimelineLaneId;
  readonly xPx: number;
  readonly widthPx: number;
  /** Whether the label extends to the right (`after`) or left (`before`) of its mark. */
  readonly side: 'after' | 'before';
  /** Row 0 is directly above the marks, and row 1 is above row 0. */
  readonly row: 0 | 1;
  readonly text: string;
}

/** Labels as many marks as fit. Identical, simultaneous marks share one label with a count. */
export function placeLabels(
  marks: readonly TimelineMark[],
  xOf: (at: number) => number,
  widthPx: number,
  textOf: (mark: TimelineMark) => string,
  textWidth: (text: string) => number,
): readonly TimelineLabel[] {
  const placed: TimelineLabel[] = [];
  for (const [rank, types] of labelPriorities.entries()) {
    for (const { mark, count } of groupIdenticalMarks(
      marks.filter(({ event }) => types.includes(event.type)),
      textOf,
    )) {
      const text = count === 1 ? textOf(mark) : `${textOf(mark)} ×${count}`;
      const label = positionLabel(mark, text, xOf(mark.event.at), textWidth(text), widthPx);
      if (label === null) continue;
      // Top-priority labels move to the upper row if they would overlap a neighbor.
      const rows = rank === 0 ? ([0, 1] as const) : ([0] as const);
      const row = rows.find((one) => placed.every((other) => areApart(other, { ...label, row: one })));
      if (row !== undefined) placed.push({ ...label, row });
    }
  }
  return placed;
}

function groupIdenticalMarks(marks: readonly TimelineMark[], textOf: (mark: TimelineMark) => string) {
  const found = new Map<string, { readonly mark: TimelineMark; count: number }>();
  for (const mark of marks) {
    const key = `${mark.lane} ${mark.event.at} ${textOf(mark)}`;
    const known = found.get(key);
    if (known === undefined) found.set(key, { mark, count: 1 });
    else known.count += 1;
  }
  return [...found.values()];
}

const EDGE_PX = 4;

function positionLabel(
  mark: TimelineMark,
  text: string,
  x: number,
  textPx: number,
  widthPx: number,
): TimelineLabel | null {
  if (x < 0 || x > widthPx) return null;
  const label = {
    key: `${mark.lane} ${mark.event.id}`,
    lane: mark.lane,
    xPx: x,
    widthPx: textPx,
    text,
    row: 0,
  } as const;
  if (x + textPx + EDGE_PX <= widthPx) return { ...label, side: 'after' };
  return x - textPx - EDGE_PX >= 0 ? { ...label, side: 'before' } : null;
}

function areApart(one: TimelineLabel, other: TimelineLabel): boolean {
  if (one.lane !== other.lane || one.row !== other.row) return true;
  const [a, b] = [spanOf(one), spanOf(other)];
  return a.to + 10 < b.from || b.to + 10 < a.from;
}

function spanOf({ xPx, widthPx, side }: TimelineLabel): { from: number; to: number } {
  return side === 'after' ? { from: xPx, to: xPx + widthPx } : { from: xPx - widthPx, to: xPx };
}
