import { expect, it } from 'vitest';
import type { LogEntry, ReportedDeskState } from '#classroom';
import { nextDeskState } from '../../../src/server/desk/desk-state.ts';
import { selectCheckpoints } from '../../../src/server/store/checkpoints.ts';

type Report = readonly [second: number, now: number, hints: number];

/** Returns the checkpoints of a run that meets no objective. */
function listCheckpoints(...reports: readonly Report[]): readonly Report[] {
  let previous: ReportedDeskState | null = null;
  return reports.flatMap(([second, now, hints]) => {
    const reported = {
      attempt: 1,
      seq: 0,
      hash: 'a',
      stage: '2',
      heard: second * 1000,
      acted: 0,
      now,
      hints,
    };
    const next = nextDeskState(previous, reported as ReportedDeskState, []);
    const kept = selectCheckpoints(previous, next);
    previous = next;
    return kept.map((state): Report => [state.heard / 1000, state.now, state.hints]);
  });
}

it('keeps the last change of each minute, so that a due date finds the figures of that time', () => {
  expect(
    listCheckpoints([1, 600, 0], [20, 9000, 1], [50, 171_000, 2], [65, 171_000, 2], [130, 200_000, 2]),
  ).toEqual([
    [1, 600, 0],
    [50, 171_000, 2],
  ]);
});

it('keeps the hints of an attempt that continues in another browser', () => {
  expect(listCheckpoints([1, 600, 2], [20, 9000, 0], [70, 9500, 0]).at(-1)).toEqual([20, 9000, 2]);
});

it.each([
  ['trainee:ben', 'pressPowerButton', true],
  ['instructor', 'pressPowerButton', true],
  ['instructor', 'injectFault', false],
  ['trainee:ben', 'startRealTime', false],
])('before the clock has run, a command of %s (%s) starts the run: %s', (actor, type, isStarted) => {
  const reported = { attempt: 1, seq: 1, now: 0, hints: 0 } as ReportedDeskState;
  const entry = { seq: 1, at: 0, actor, command: { type } } as LogEntry;
  expect(nextDeskState(null, reported, [entry])).toMatchObject({ isStarted });
});
