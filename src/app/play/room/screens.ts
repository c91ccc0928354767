import type { NodeId, World } from '#domain';
import { getGenerationRules, rows } from '#domain/selectors';
import type { ConsoleId } from '#levels';

/** Identifies the workstation wherever a server name selects a screen. It is not a valid name. */
export const WORKSTATION_SCREEN = '*workstation';

/** The computer whose screen is selected. */
export type ScreenId = NodeId | typeof WORKSTATION_SCREEN;

/** Whether there is a workstation: a mail user's or, with a current cluster, the one that has its console. */
export function hasWorkstation(world: World, tools: readonly ConsoleId[]): boolean {
  if (getGenerationRules(world).isServerCore) return tools.includes('failover-cluster-manager');
  return world.mailUsers > 0 || rows(world, 'evs').some(({ users }) => users > 0);
}
