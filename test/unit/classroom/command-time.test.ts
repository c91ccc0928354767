import { expect, it } from 'vitest';
import { getCommandSimulatedTime, getTypicalSimulatedTime, type InstructorCommand } from '#classroom';

const NOW = 1_000_000;
const desk = (now: number, change = {}) => ({ now, heard: NOW, ...change });

it('the typical time is the median of the desks that are playing', () => {
  const idle = [desk(0), desk(0), desk(9, { heard: NOW - 60_000 }), desk(9000, { isFinished: true })];
  expect(getTypicalSimulatedTime([desk(700), desk(100), desk(200), ...idle], NOW)).toBe(200);
  expect(getTypicalSimulatedTime([desk(9000, { isFinished: true })], NOW)).toBe(9000);
  expect(getTypicalSimulatedTime([], NOW)).toBe(0);
});

const listTimes = (clock: 'own' | 'class', bodies: readonly Partial<InstructorCommand>[]) => {
  const commands = bodies.map(
    (body, index): InstructorCommand => ({ n: index + 1, id: 'a', to: 'all', at: null, given: 0, ...body }),
  );
  return commands
    .filter(({ say }) => say !== undefined)
    .map((command) => getCommandSimulatedTime(command, commands, { created: 1000, settings: { clock } }));
};

it('a command in a self-paced class uses its schedule, its recorded time or, failing both, real time', () => {
  const commands = [
    { say: 'scheduled', at: 5, given: 9000 },
    { say: 'recorded', sentAt: 0, given: 9000 },
    { say: 'stored by an earlier release', given: 9000 },
  ];
  expect(listTimes('own', commands)).toEqual([5, 0, 8000]);
});

it('a command on a shared clock uses the class time, through speed changes and pauses', () => {
  const commands = [
    { say: 'before the start', given: 5000 },
    { pace: 10, given: 10_000 },
    { say: 'at 10×', given: 13_000 },
    { pace: 'paused', given: 14_000 },
    { say: 'during the pause', given: 90_000 },
    { pace: 60, given: 100_000 },
  ] as const;
  expect(listTimes('class', commands)).toEqual([0, 30_000, 40_000]);
});
