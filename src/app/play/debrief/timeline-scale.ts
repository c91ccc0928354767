import type { DomainEventType } from '#domain';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '#kernel';
import type { MarkTone, TimelineLaneId, TimelineMark, TimelineNote } from './timeline-model.ts';

/** Heights of the timeline's parts in rem, so that they grow with the text. */
export const TIMELINE_HEIGHTS = {
  band: 4.6,
  phases: 1.6,
  lane: 3.3,
  axis: 1.4,
  mark: 0.8,
  label: 1.1,
} as const;

const STEPS = [
  ...[SECOND_MS, MINUTE_MS].flatMap((unit) => [1, 2, 5, 10, 15, 30].map((count) => count * unit)),
  ...[1, 2, 4, 6, 12].map((count) => count * HOUR_MS),
];

/** Returns round tick times that are at least `gapPx` apart. `originMs` is the time of day at time 0. */
export function axisTicks(
  [fromMs, toMs]: readonly [number, number],
  widthPx: number,
  gapPx: number,
  originMs: number,
): readonly number[] {
  const minStep = ((toMs - fromMs) * gapPx) / Math.max(1, widthPx);
  const step = STEPS.find((one) => one >= minStep) ?? Math.ceil(minStep / DAY_MS) * DAY_MS;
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

const EDGE_PX = 4;
const MARK_WIDTH_PX = 2;

/** A positioned label for a timeline mark. */
export interface TimelineLabel {
  readonly key: string;
  readonly lane: TimelineLaneId;
  readonly tone: MarkTone;
  readonly xPx: number;
  readonly widthPx: number;
  /** Whether the label extends to the right (`after`) or left (`before`) of its mark. */
  readonly side: 'after' | 'before';
  /** Row 0 is directly below the marks, and row 1 is below row 0. */
  readonly row: 0 | 1;
  readonly text: string;
}

/**
 * Labels the notes, and then as many marks as fit. Identical, simultaneous marks share one label with a count.
 * A note replaces the labels of simultaneous marks of its lane, unless it reports a good result of theirs.
 */
export function placeLabels(
  marks: readonly TimelineMark[],
  xOf: (at: number) => number,
  widthPx: number,
  textOf: (mark: TimelineMark) => string,
  textWidth: (text: string) => number,
  notes: readonly TimelineNote[] = [],
): readonly TimelineLabel[] {
  const placed: TimelineLabel[] = [];
  const place = (key: string, { at, lane, tone, text }: TimelineNote, isImportant: boolean) => {
    const xPx = xOf(at);
    if (xPx < 0 || xPx > widthPx) return;
    const space = { after: widthPx - xPx - EDGE_PX, before: xPx - EDGE_PX };
    // An important label is truncated if it fits on neither side, and moves to the second row if necessary.
    const textPx = Math.min(textWidth(text), isImportant ? Math.max(space.after, space.before) : widthPx);
    const rows = isImportant || lane === 'action' ? ([0, 1] as const) : ([0] as const);
    const label = (['after', 'before'] as const)
      .filter((side) => textPx <= space[side])
      .slice(0, isImportant ? 2 : 1)
      .flatMap((side) => rows.map((row) => ({ key, lane, tone, text, xPx, widthPx: textPx, side, row })))
      .find((one) => placed.every((other) => areApart(other, one)));
    if (label !== undefined) placed.push(label);
  };
  for (const [index, note] of notes.entries()) place(`note ${index}`, note, true);
  const unexplained = marks.filter(
    ({ lane, event }) =>
      !notes.some((note) => note.lane === lane && note.at === event.at && note.tone !== 'good'),
  );
  for (const [rank, types] of labelPriorities.entries()) {
    const ranked = unexplained.filter(({ event }) => types.includes(event.type));
    for (const { mark, count } of groupIdenticalMarks(ranked, textOf)) {
      const text = count === 1 ? textOf(mark) : `${textOf(mark)} ×${count}`;
      place(`${mark.lane} ${mark.event.id}`, { ...mark, at: mark.event.at, text }, rank === 0);
    }
  }
  return placed;
}

/** Omits each mark that would be drawn on top of an earlier one of its type, so that a long run stays fast. */
export function thinMarks(
  marks: readonly TimelineMark[],
  xOf: (at: number) => number,
): readonly TimelineMark[] {
  const firstTimes = new Map<string, number>();
  return marks.filter(({ lane, event }) => {
    const key = `${lane} ${event.type} ${Math.round(xOf(event.at) / MARK_WIDTH_PX)}`;
    if (!firstTimes.has(key)) firstTimes.set(key, event.at);
    // Simultaneous marks remain, because their label counts them.
    return firstTimes.get(key) === event.at;
  });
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

function areApart(one: TimelineLabel, other: TimelineLabel): boolean {
  if (one.lane !== other.lane || one.row !== other.row) return true;
  const [a, b] = [spanOf(one), spanOf(other)];
  return a.to + 10 < b.from || b.to + 10 < a.from;
}

function spanOf({ xPx, widthPx, side }: TimelineLabel): { from: number; to: number } {
  return side === 'after' ? { from: xPx, to: xPx + widthPx } : { from: xPx - widthPx, to: xPx };
}
