import { arrow, box, disk, note, type ShapeLabel, type Shapes, type ShapeTone } from './shapes.ts';

/**
 * The stages of a failover and their end times in seconds, as in the `seconds` demo. The first two follow W-6
 * and Q-18, and the later ones are the simulator's own values [SIM].
 */
export const failoverStages = [
  ['silence', 7],
  ['arbitration', 17],
  ['basics', 25],
  ['attendant', 44],
  ['replay', 128],
] as const;

const UNITS_PER_SECOND = 2.25;
const tones = {
  online: 'good',
  offline: 'idle',
  failed: 'bad',
  pending: 'busy',
  partly: 'plain',
} as const satisfies Record<string, ShapeTone>;
const groups = [
  ['failed', 'online', 'failed'],
  ['pending', 'online', 'pending'],
  ['online', 'online', 'online'],
  ['partly', 'online', 'offline'],
  ['offline', 'offline', 'offline'],
] as const;
const state = (x: number, y: number, label: ShapeLabel, tone: ShapeTone) => box(x, y, [label], tone, 118);

/**
 * Diagrams of state transitions, timing and dependencies (N-14 to N-21, R-10 to R-17, G-1 to G-5, E-8 to
 * E-17).
 */
export const stateAndTimingDrawings = {
  nodeStates: () => {
    const [down, joining] = [state(62, 20, 'down', 'bad'), state(238, 20, 'joining', 'busy')];
    const [paused, up] = [state(62, 110, 'paused', 'idle'), state(238, 110, 'up', 'good')];
    return [
      down,
      joining,
      paused,
      up,
      arrow(down, joining),
      arrow(joining, up),
      arrow(up, paused, 2),
      arrow(up, down),
      arrow(paused, down),
    ];
  },
  resourceStates: () => {
    const [offline, stopping] = [state(62, 20, 'offline', 'idle'), state(238, 20, 'offlinePending', 'busy')];
    const [starting, online] = [state(62, 88, 'onlinePending', 'busy'), state(238, 88, 'online', 'good')];
    const failed = state(150, 156, 'failed', 'bad');
    const cycle = [offline, starting, online, stopping];
    return [
      ...cycle.flatMap((one, index) => [one, arrow(one, cycle[index + 1] ?? offline)]),
      failed,
      arrow(online, failed),
      arrow(failed, starting, 2),
    ];
  },
  groupStates: () =>
    groups.flatMap(([groupState, first, second], row) => {
      const y = 20 + row * 38;
      const [last, group] = [
        box(112, y, [second], tones[second], 98),
        box(245, y, [groupState], tones[groupState], 106),
      ];
      return [box(30, y, [first], tones[first], 56), last, arrow(last, group), group];
    }),
  seconds: () =>
    failoverStages.flatMap(([label, end], row) => {
      const begin = failoverStages[row - 1]?.[1] ?? 0;
      const y = 12 + row * 42;
      const bar = box(
        6 + ((begin + end) / 2) * UNITS_PER_SECOND,
        y + 18,
        [],
        'good',
        (end - begin) * UNITS_PER_SECOND,
      );
      const axis = { kind: 'line', from: [6, bar.y], to: [294, bar.y], heads: 0, tone: 'idle' } as const;
      return [
        { ...note(6, y, label), anchor: 'start' },
        { ...note(294, y, { name: `${begin}–${end} s` }), anchor: 'end' },
        axis,
        bar,
      ] as const;
    }),
  dependencies: () => {
    const top = [box(48, 18, ['store']), box(150, 18, [{ name: 'SMTP' }]), box(252, 18, [{ name: 'HTTP' }])];
    const [attendant, name, address] = [
      state(150, 76, 'attendant', 'plain'),
      state(76, 134, 'name', 'plain'),
      state(76, 192, 'address', 'plain'),
    ];
    const data = disk(224, 142, 'disk');
    return [
      ...top.flatMap((one) => [one, arrow(one, attendant)]),
      attendant,
      name,
      address,
      data,
      arrow(attendant, name),
      arrow(attendant, data),
      arrow(name, address),
    ];
  },
} satisfies Record<string, () => Shapes>;
