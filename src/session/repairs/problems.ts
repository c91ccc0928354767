import {
  type Command,
  executeCommand,
  findAffectedObjectName,
  hasWeakness,
  validateCommand,
  type Weakness,
  type World,
} from '#domain';
import { listOpenMissingParts, rows } from '#domain/selectors';
import { serializeCanonical } from '#kernel';
import type { Conflict } from '../guides/guide.ts';
import { getGuide } from '../guides/guides.ts';
import { isFaultPresent, listActiveFaults } from './active-faults.ts';
import { type DamageKind, damageKinds, damageSpecs } from './damage.ts';
import { type FaultOccurrence, repairFault } from './fault-repairs.ts';
import { issue, type Procedure } from './procedure.ts';
import { repairWeakness } from './weakness-repairs.ts';

/** Something that is wrong with the system and has a repair. */
export type Problem =
  | ({ readonly kind: 'fault' } & FaultOccurrence)
  | ({ readonly kind: 'weakness' } & Weakness)
  | { readonly kind: 'damage'; readonly damage: DamageKind; readonly subject: string }
  | ({ readonly kind: 'conflict'; readonly step: Command } & Conflict);

function findConflict(world: World, { step, actual }: Extract<Problem, { kind: 'conflict' }>) {
  const found = getGuide(step).findConflict?.(world, step, { solution: [], before: [], isStrict: true });
  return found && found.actual === actual ? found : undefined;
}

export const toWeaknessProblem = ({ weakness, subject, deviation }: Weakness): Problem => ({
  kind: 'weakness',
  weakness,
  subject,
  ...(deviation && { deviation }),
});

export const isSameProblem = (a: Problem, b: Problem): boolean =>
  serializeCanonical(a) === serializeCanonical(b);

export const listDamage = (world: World, kinds = damageKinds): readonly Problem[] =>
  kinds.flatMap((damage) =>
    damageSpecs[damage].list(world).map((subject): Problem => ({ kind: 'damage', damage, subject })),
  );

/** Lists the faults that need a repair, including an intermittent one that is dormant now. Some pass by themselves. */
export function listFaultProblems(world: World): readonly Problem[] {
  const planned = rows(world, 'fault');
  const passing = planned.flatMap(({ id, flapping }): string[] =>
    flapping?.times === undefined ? [] : [id],
  );
  const dormant = planned.filter(({ state }) => state === 'resting');
  return [...listActiveFaults(world), ...dormant.map((one) => ({ ...one, fault: one.faultKind }))]
    .filter(({ id }) => !passing.includes(id))
    .map(({ fault: faultKind, target }) => ({
      kind: 'fault',
      faultKind,
      target,
      hit: findAffectedObjectName(world, faultKind, target) ?? '',
    }));
}

export function isProblemPresent(world: World, problem: Problem): boolean {
  if (problem.kind === 'conflict') return findConflict(world, problem) !== undefined;
  if (problem.kind === 'damage') return damageSpecs[problem.damage].list(world).includes(problem.subject);
  if (problem.kind === 'fault') {
    const { faultKind, hit } = problem;
    const isDormant = rows(world, 'fault').some((one) => one.state === 'resting' && one.hit === hit);
    return isFaultPresent(world, faultKind, hit) || isDormant;
  }
  const deviation = serializeCanonical(problem.deviation ?? null);
  return problem.deviation === undefined
    ? hasWeakness(world, problem)
    : listOpenMissingParts(world).some((part) => serializeCanonical(part) === deviation);
}

/** Returns a problem's repair. `start` is the world at the start of the run. */
export function getRepair(world: World, problem: Problem, start: World): Procedure {
  if (problem.kind === 'fault') return repairFault(world, problem);
  if (problem.kind === 'conflict') return findConflict(world, problem)?.repair ?? issue(world);
  if (problem.kind === 'weakness') return repairWeakness(world, problem, start);
  const { repair }: (typeof damageSpecs)['lunFailed'] = damageSpecs[problem.damage];
  return repair(world, problem.subject, start);
}

/**
 * Yields a repair's commands, each with the world that precedes it. No time passes, so a command that must wait for
 * an earlier one has no effect on the later worlds.
 */
export function* previewRepair(from: World, problem: Problem, start: World) {
  const procedure = getRepair(from, problem, start);
  // A run that has ended accepts no command.
  let world: World = { ...from, goal: { ...from.goal, outcome: 'running' } };
  for (let step = procedure.next(); step.done !== true; step = procedure.next(world)) {
    const command = step.value;
    yield { world, command };
    if (validateCommand(world, command).ok)
      world = executeCommand(world, { seq: 0, at: world.now, actor: 'script', command }).world;
  }
}
