import { expect, it } from 'vitest';
import type { CommandType } from '#domain';
import type { CompiledLevel } from '#levels';
import { instantiateLevel, listReferenceDesigns } from '#session';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from './support.ts';

/** The terms of the formula in docs/authors/level-format.md, in minutes. */
const MINUTES = { debrief: 1, word: 1 / 150, rackStep: 0.25, designStep: 0.6, fault: 1, cause: 2 };
const COACHED = { planning: 0, consoleStep: 0.75 };
const UNCOACHED = { planning: 5, consoleStep: 1 };
const MIN_MINUTES = 5;
const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

const rackCommands: readonly CommandType[] = [
  'connectCable',
  'disconnectCable',
  'pressPowerButton',
  'holdPowerButton',
  'shutDownComputer',
  'removePart',
  'installPart',
  'resetBreaker',
];

function countWords({ texts }: CompiledLevel): number {
  const { briefing = [], objectives = {}, lessons = [] } = texts['en'] ?? {};
  const goals = Object.values(objectives).flatMap(({ title, why = [] }) => [title, why].flat());
  return [...briefing, ...goals, ...lessons].join(' ').split(/\s+/).length;
}

function estimateRunMinutes(level: CompiledLevel): number {
  const { reference, setup } = level;
  const design = listReferenceDesigns(level)[0]?.design;
  const designSteps =
    design === undefined ? 0 : design.devices.length + design.cards.length + design.cables.length;
  const rackSteps = reference.filter(({ command }) => rackCommands.includes(command.type)).length;
  const { planning, consoleStep } = level.coach === 'on' ? COACHED : UNCOACHED;
  return (
    planning +
    MINUTES.debrief +
    MINUTES.word * countWords(level) +
    MINUTES.rackStep * rackSteps +
    consoleStep * (reference.length - rackSteps) +
    MINUTES.designStep * designSteps +
    MINUTES.fault * setup.faults.length +
    MINUTES.cause * (setup.causes?.length ?? 0)
  );
}

function estimateMinutes(level: CompiledLevel): number {
  const total = SEEDS.reduce((sum, seed) => sum + estimateRunMinutes(instantiateLevel(level, seed)), 0);
  const mean = total / SEEDS.length;
  return mean <= 10 ? Math.max(MIN_MINUTES, Math.ceil(mean)) : Math.round(mean / 5) * 5;
}

it('derives the duration of every level from its steps and words, except for fixed-length shifts', () => {
  const levels = listBuiltInLevelIds()
    .map(getBuiltInLevel)
    .filter(({ setup }) => setup.objectives.every(({ predicate }) => predicate.kind !== 'shiftOver'));
  const listMinutes = (minutesOf: (level: (typeof levels)[number]) => number | undefined) =>
    Object.fromEntries(levels.map((level) => [level.id, minutesOf(level)]));
  expect(listMinutes(({ course }) => course?.minutes)).toEqual(listMinutes(estimateMinutes));
});
