import { err, type Result } from '#kernel';
import { type Lab, openRoom, type Step, stepsIn } from '#scenarios';
import type { RoomId } from '../pages.ts';
import { balancingRooms } from './balancing-rooms.ts';
import { groupRooms } from './group-rooms.ts';
import { mailRooms } from './mail-rooms.ts';
import { nodeRooms } from './node-rooms.ts';
import type { PageRoom } from './page-room.ts';

/** All handbook demos by ID. The ID is also the translation key. */
export const pageRooms: Readonly<Record<RoomId, PageRoom>> = {
  ...groupRooms,
  ...nodeRooms,
  ...mailRooms,
  ...balancingRooms,
};

/** Builds a demo and runs its setup steps. Returns an error if the initial state is not as described. */
export function openPageRoom({ given, before = [], holds, acts }: PageRoom): Result<Lab, string> {
  const built = openRoom({ given, steps: before, deeds: {}, checks: acts.flat() });
  if (!built.ok) return built;
  const was = doAct(built.value, [...before, ...holds.map((expect) => ({ expect }))]);
  return was === null ? built : err(was);
}

/** Runs steps until one fails. Returns a description of the failure, or null on success. */
export function doAct(lab: Lab, act: readonly Step[]): string | null {
  const take = stepsIn(lab);
  for (const step of act) {
    const was = take(step);
    if (was !== null) return `${JSON.stringify(step)}: ${was}`;
    // Submit the command despite the expected rejection, so that the reader sees the error message.
    if (step.refused !== undefined) take(step.refused.step);
  }
  return null;
}
