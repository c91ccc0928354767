import type { SimTime } from '#kernel';
import type { World } from '../../core/world.ts';
import type { Incident } from '../../run/incident/incident.ts';

/** Adds the state of the verdict. A migrated run has no standing objectives. */
export function migrateScoring(world: World): World {
  const { incident: old, objectives, ...goal } = world.goal;
  const { wrapUpFrom = null, ...incident } = (old ?? {}) as Incident & {
    readonly wrapUpFrom?: SimTime | null;
  };
  return {
    ...world,
    ledger: { ...world.ledger, incidentsAtCommands: {} },
    goal: {
      ...goal,
      objectives: objectives.map((objective) => ({ ...objective, isStanding: false, lapse: null })),
      ...(old === undefined
        ? {}
        : { incident: { ...incident, causes: old.causes.map((cause) => ({ ...cause, lapse: null })) } }),
      wrapUpFrom,
      closesBy: null,
      constraints: [],
      unsafeActs: [],
    },
  };
}
