import type { World } from '../../core/world.ts';
import type { Group, Resource } from '../world.ts';
import { isQuorumGroup } from './failover.ts';

/**
 * Whether the resource comes online with its group. Uses its PersistentState, then the group's, and defaults
 * to false (G-11, R-45).
 */
export function shouldBeOnline(world: World, { wantOnline, group }: Resource): boolean {
  return wantOnline ?? world.entities.group[group]?.persistentState ?? false;
}

/**
 * Whether the group stays offline when the cluster forms, because its PersistentState is FALSE (G-11). The
 * quorum group always comes online (N-24 steps 4 and 6).
 */
export function staysOfflineOnClusterStart(world: World, group: Group): boolean {
  return group.persistentState === false && !isQuorumGroup(world, group);
}

/**
 * Returns the group fields to update after Bring Online or Take Offline. PersistentState is updated only if
 * it was already set (G-11, G-12).
 */
export function persistentStatePatch(
  { persistentState, keptOffline }: Group,
  online: boolean,
): Partial<Pick<Group, 'persistentState' | 'keptOffline'>> {
  return {
    ...(persistentState === undefined || persistentState === null ? {} : { persistentState: online }),
    ...(keptOffline === true && online ? { keptOffline: false } : {}),
  };
}
