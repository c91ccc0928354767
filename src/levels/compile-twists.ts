import type { ColleagueDeed, Flapping, Planned, WorldSetup } from '#domain';
import { checkCommand, compileSteps } from './compile-script.ts';
import type { TwistPool } from './compiled-level.ts';
import { toFaultTarget } from './fault-schema.ts';
import type { LevelErrors, LevelPath } from './level-error.ts';
import type { LevelFile } from './level-schema.ts';
import { durationMs } from './units.ts';

type Fault = LevelFile['faults'][number];

/** Compiles the pools from which the seed selects variants. Returns null if the level has none. */
export function compileTwists({ twists }: LevelFile, errors: LevelErrors): readonly TwistPool[] | null {
  if (twists === undefined) return null;
  return twists.map(({ draw, from }, pool) => ({
    draw,
    from: from.map(({ id, past, faults, colleagues }, index) => {
      const path = ['level', 'twists', pool, 'from', index];
      return {
        id,
        past: compileSteps(past, [...path, 'past'], errors),
        faults: faults.map(toFault),
        ...compileColleagues(colleagues, path, errors),
      };
    }),
  }));
}

/** Compiles the `colleagues` field. It is omitted when empty, so that existing level hashes do not change. */
export function compileColleagues(
  written: LevelFile['colleagues'],
  base: LevelPath,
  errors: LevelErrors,
): Pick<WorldSetup, 'colleagues'> {
  const colleagues = written.flatMap((deed, index): ColleagueDeed[] => {
    const command = checkCommand(deed.do, [...base, 'colleagues', index, 'do'], errors);
    return command === null ? [] : [{ id: `fault:${deed.id}`, command, ...toMoment(deed) }];
  });
  return colleagues.length === 0 ? {} : { colleagues };
}

/** Converts a YAML fault to the engine's scheduled fault format. */
export function toFault({ id, kind, target, flapping, ...moment }: Fault): WorldSetup['faults'][number] {
  return {
    id: `fault:${id}`,
    faultKind: kind,
    target: toFaultTarget(target),
    ...toMoment(moment),
    ...(flapping === undefined ? {} : { flapping: toFlapping(flapping) }),
  };
}

function toMoment({ when, delay }: Pick<Fault, 'when' | 'delay'>): Planned {
  return { when: when ?? null, delayMs: [durationMs(delay[0]), durationMs(delay[1])] };
}

function toFlapping({ bad, good, times }: NonNullable<Fault['flapping']>): Flapping {
  return { badMs: durationMs(bad), goodMs: durationMs(good), ...(times === undefined ? {} : { times }) };
}
