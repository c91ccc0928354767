import { getLabActivity } from '#classroom';
import type { LevelActivity } from '#session';
import type { ClassLabDefinition } from '../classes/class-kinds.ts';
import { HttpError } from '../http/requests.ts';

const refusals = {
  injected: () => null,
  seeded: () => new HttpError(400, 'notInYear'),
  none: (levelId) => new HttpError(400, 'notInChallenge', levelId),
} satisfies Record<LevelActivity['faults'], (levelId: string) => HttpError | null>;

/** Rejects a request that injects a fault or schedules a command in a lab that allows neither. */
export function requireInjectableFaults(lab: ClassLabDefinition): void {
  const refusal = refusals[getLabActivity(lab).faults](lab.levelId);
  if (refusal !== null) throw refusal;
}
