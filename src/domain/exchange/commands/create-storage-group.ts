import { z } from 'zod/mini';
import { ms } from '#kernel';
import { checkNameValid, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Reason } from '../../core/reasons.ts';
import type { World } from '../../core/world.ts';
import { createEmptyStorageGroup } from '../new-stores.ts';
import { canMountAnotherStorageGroup } from '../storage-groups.ts';
import { putStorageGroups } from '../store-updates.ts';
import { countStorageGroupsAfterFailover, findStorageGroupByName, MAX_STORAGE_GROUPS } from '../stores.ts';
import type { StorageGroupRefFields } from './exchange-support.ts';
import {
  checkDataPath,
  checkServerManageable,
  getEvsByName,
  storageGroupRefSchemaFields,
} from './exchange-support.ts';

export interface CreateStorageGroup extends StorageGroupRefFields {
  readonly type: 'createStorageGroup';
  readonly logPath: string;
  readonly systemPath: string;
}

/** Warns if a failover could put more storage groups on one node than the node can mount (L-5, L-6). */
function warningsOf(world: World, server: string): readonly Reason[] {
  const count = countStorageGroupsAfterFailover(world, getEvsByName(world, server)) + 1;
  if (count <= MAX_STORAGE_GROUPS) return [];
  return [{ reason: 'storageGroup.manyTogether', params: { count, limit: MAX_STORAGE_GROUPS } }];
}

/** Creates an empty storage group with its own set of transaction logs (L-5, E-4, A-37). */
export const createStorageGroup: CommandSpec<CreateStorageGroup> = {
  type: 'createStorageGroup',
  schema: () =>
    z.strictObject({ ...storageGroupRefSchemaFields, logPath: z.string(), systemPath: z.string() }),
  query(world, { node, server, storageGroup, logPath, systemPath }) {
    const result = runChecks([
      () => checkServerManageable(world, node, server),
      () =>
        rejectIf(
          getEvsByName(world, server).storageGroups.length >= MAX_STORAGE_GROUPS,
          'storageGroup.tooMany',
          {
            server,
            limit: MAX_STORAGE_GROUPS,
          },
        ),
      () => checkNameValid(storageGroup, 64),
      () =>
        rejectIf(
          findStorageGroupByName(getEvsByName(world, server), storageGroup.trim()) !== undefined,
          'name.taken',
          {
            name: storageGroup,
          },
        ),
      () => checkDataPath(world, server, logPath),
      () => checkDataPath(world, server, systemPath),
    ]);
    return result.ok ? { ...result, warnings: warningsOf(world, server) } : result;
  },
  execute(tx, { server, storageGroup, logPath, systemPath }) {
    const evs = getEvsByName(tx.world, server);
    const surplus = canMountAnotherStorageGroup(tx.world, evs) ? {} : { surplus: true };
    const startsAt = ms(Math.max(tx.world.now, evs.storageGroups[0]?.logs.startsAt ?? tx.world.now));
    const group = {
      ...createEmptyStorageGroup({ name: storageGroup.trim(), logPath, systemPath }, startsAt),
      ...surplus,
    };
    putStorageGroups(tx, evs, [...evs.storageGroups, group]);
    tx.emit('storageGroup.created', evs.id, { server: evs.name, storageGroup: group.name });
  },
};
