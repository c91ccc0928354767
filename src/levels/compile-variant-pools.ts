import type { ColleagueAction, DelayedTrigger, FlappingCycle, WorldSetup } from '#domain';
import { compileSteps, parseCommandOrReport } from './compile-script.ts';
import type { VariantPool } from './compiled-level.ts';
import { toFaultTarget } from './fault-schema.ts';
import type { LevelErrorCollector, LevelValuePath } from './level-error.ts';
import type { LevelFile } from './level-schema.ts';
import { durationToMs } from './units.ts';

type Fault = LevelFile['faults'][number];

/** Compiles the pools from which the seed selects variants. Returns null if the level has none. */
export function compileVariantPools(
  { twists }: LevelFile,
  errors: LevelErrorCollector,
): readonly VariantPool[] | null {
  if (twists === undefined) return null;
  return twists.map(({ draw, from }, pool) => ({
    draw,
    from: from.map(({ id, past, faults, colleagues }, index) => {
      const path = ['level', 'twists', pool, 'from', index];
      return {
        id,
        past: compileSteps(past, [...path, 'past'], errors),
        faults: faults.map(toScheduledFault),
        ...compileColleagueActions(colleagues, path, errors),
      };
    }),
  }));
}

/** Compiles the `colleagues` field. It is omitted when empty, so that existing level hashes do not change. */
export function compileColleagueActions(
  definitions: LevelFile['colleagues'],
  base: LevelValuePath,
  errors: LevelErrorCollector,
): Pick<WorldSetup, 'colleagues'> {
  const colleagues = definitions.flatMap((action, index): ColleagueAction[] => {
    const command = parseCommandOrReport(action.do, [...base, 'colleagues', index, 'do'], errors);
    return command === null ? [] : [{ id: `fault:${action.id}`, command, ...toSchedule(action) }];
  });
  return colleagues.length === 0 ? {} : { colleagues };
}

/** Converts a YAML fault to the engine's scheduled fault format. */
export function toScheduledFault({
  id,
  kind,
  target,
  flapping,
  ...schedule
}: Fault): WorldSetup['faults'][number] {
  return {
    id: `fault:${id}`,
    faultKind: kind,
    target: toFaultTarget(target),
    ...toSchedule(schedule),
    ...(flapping === undefined ? {} : { flapping: toFlapping(flapping) }),
  };
}

function toSchedule({ when, delay }: Pick<Fault, 'when' | 'delay'>): DelayedTrigger {
  return { when: when ?? null, delayMs: [durationToMs(delay[0]), durationToMs(delay[1])] };
}

function toFlapping({ bad, good, times }: NonNullable<Fault['flapping']>): FlappingCycle {
  return { badMs: durationToMs(bad), goodMs: durationToMs(good), ...(times === undefined ? {} : { times }) };
}
