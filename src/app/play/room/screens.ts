import type { NodeId, World } from '#domain';
import { rows } from '#domain/selectors';

/** Identifies the user's workstation wherever a server name selects a screen. It is not a valid name. */
export const WORKSTATION_SCREEN = '*workstation';

/** The computer whose screen is selected. */
export type ScreenId = NodeId | typeof WORKSTATION_SCREEN;

/** Whether the level has mail users, and therefore a workstation. */
export function hasWorkstation(world: World): boolean {
  return world.mailUsers > 0 || rows(world, 'evs').some(({ users }) => users > 0);
}
