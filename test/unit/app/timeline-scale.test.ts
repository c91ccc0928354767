import { describe, expect, it } from 'vitest';
import type { DomainEvent } from '#domain';
import type { TimelineMark } from '../../../src/app/play/debrief/timeline-model.ts';
import { axisTicks, placeLabels, thinMarks } from '../../../src/app/play/debrief/timeline-scale.ts';

const mark = (id: number, at: number, type: DomainEvent['type'], lane: TimelineMark['lane']): TimelineMark =>
  ({ lane, event: { id, at, type, data: {} } }) as unknown as TimelineMark;

describe('timeline axis', () => {
  it('places ticks at round clock times and respects the minimum spacing', () => {
    // The axis covers one minute from 09:00:07, so 15-second ticks are 125 px apart.
    expect(axisTicks([0, 60_000], 500, 110, 9 * 3_600_000 + 7000)).toEqual([8000, 23_000, 38_000, 53_000]);
    const day = axisTicks([0, 24 * 3_600_000], 600, 110, 0);
    expect(day.every((at) => at % 3_600_000 === 0)).toBe(true);
    expect(day.length).toBeLessThan(7);
    expect(axisTicks([0, 240 * 3_600_000], 800, 120, 0).every((at) => at % 86_400_000 === 0)).toBe(true);
  });
});

describe('timeline label placement', () => {
  const place = (marks: readonly TimelineMark[]) =>
    placeLabels(
      marks,
      (at) => at,
      400,
      ({ event }) => event.type,
      () => 100,
    );

  it('prefers the more important event when labels overlap', () => {
    const labels = place([
      mark(1, 10, 'group.online', 'cluster'),
      mark(2, 20, 'quorum.acquired', 'cluster'),
      mark(3, 200, 'group.online', 'cluster'),
    ]);
    expect(labels.map((label) => label.key).toSorted()).toEqual(['cluster 2', 'cluster 3']);
  });

  it('puts a label before its mark at the right edge and counts simultaneous events', () => {
    const labels = place([1, 2, 3].map((id) => mark(id, 390, 'command.accepted', 'action')));
    expect(labels).toMatchObject([{ side: 'before', text: 'command.accepted ×3' }]);
  });

  it.each(['fault.struck', 'fault.healed', 'computer.died', 'computer.hung', 'link.down'] as const)(
    'labels %s in the fault lane',
    (type) => {
      expect(place([mark(1, 50, type, 'fault')])).toHaveLength(1);
    },
  );

  it('stacks important labels instead of omitting one', () => {
    const labels = place([mark(1, 390, 'fault.healed', 'fault'), mark(2, 380, 'fault.struck', 'fault')]);
    expect(labels.map(({ key, row }) => [key, row])).toEqual([
      ['fault 1', 0],
      ['fault 2', 1],
    ]);
  });

  it('replaces the label of an action with a note, which it truncates to fit', () => {
    const note = { at: 100, lane: 'action', tone: 'harm', text: 'Mistake' } as const;
    const marks = [mark(1, 100, 'command.accepted', 'action')];
    const labels = placeLabels(
      marks,
      (at) => at,
      400,
      () => 'Action',
      (text) => (text === 'Mistake' ? 900 : 50),
      [note],
    );
    expect(labels).toMatchObject([{ text: 'Mistake', side: 'after', widthPx: 296 }]);
  });

  it('omits marks that would cover each other, unless they are simultaneous', () => {
    const marks = [0, 0, 1, 2, 5000].map((at, id) => mark(id, at, 'command.accepted', 'action'));
    expect(thinMarks(marks, (at) => at / 100).map(({ event }) => event.id)).toEqual([0, 1, 4]);
  });

  it('omits labels for low-level events', () => {
    expect(place([mark(1, 50, 'regroup.stage', 'cluster')])).toEqual([]);
  });
});
