import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { rows, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { beginMoveReplicas, isPublicStoreMounted, moveReplicasMs } from '../role-changes.ts';
import { hasServerRole, publicStoreOf } from '../server-roles.ts';
import { checkServerManageable, getEvsByName } from './exchange-support.ts';

/** The command to move all public folder replicas from `server` to `toServer`. */
export interface MoveReplicas {
  readonly type: 'moveReplicas';
  readonly node: string;
  readonly server: string;
  readonly toServer: string;
}

/** Checks that the server has a public folder store and that the store is mounted. */
function checkPublicStoreMounted(world: World, server: string): CheckResult {
  const evs = getEvsByName(world, server);
  const placed = publicStoreOf(evs);
  return (
    rejectIf(placed === undefined, 'publicFolders.noStore', { server }) ??
    rejectIf(!isPublicStoreMounted(world, evs), 'store.notMounted', { store: placed?.store.name ?? '' })
  );
}

const isMoveRunning = (world: World): boolean =>
  rows(world, 'job').some(({ jobKind, state }) => jobKind === 'moveReplicas' && state === 'running');

/** Moves all public folder replicas to another server. The move takes time but causes no downtime (E-68). */
export const moveReplicas: CommandSpec<MoveReplicas> = {
  type: 'moveReplicas',
  schema: () => z.strictObject({ node: z.string(), server: z.string(), toServer: z.string() }),
  query(world, { node, server, toServer }) {
    const result = runChecks([
      () => checkServerManageable(world, node, server),
      () => checkPublicStoreMounted(world, server),
      () =>
        rejectIf(!hasServerRole(world, getEvsByName(world, server), 'publicFolders'), 'publicFolders.none', {
          server,
        }),
      () => rejectIf(isMoveRunning(world), 'publicFolders.alreadyMoving'),
      () => checkServerManageable(world, node, toServer),
      () => rejectIf(sameName(server, toServer), 'publicFolders.sameServer', { server }),
      () => checkPublicStoreMounted(world, toServer),
    ]);
    return result.ok ? { ...result, simSeconds: moveReplicasMs / 1000 } : result;
  },
  execute(tx, { node, server, toServer }) {
    beginMoveReplicas(tx, { node, server, toServer });
  },
};
