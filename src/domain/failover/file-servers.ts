import { isAddressReachableByUsers, isNodeOperational } from '../cluster/connectivity.ts';
import { listGroupResources } from '../cluster/resources/resources.ts';
import { resourceState } from '../cluster/states.ts';
import type { FileServer } from '../cluster/world.ts';
import type { GroupId } from '../core/ids.ts';
import { sameName } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';

export const listFileServers = (world: World): readonly FileServer[] => world.cluster?.fileServers ?? [];

/**
 * Records a new role. It takes over the users of a deleted role. Otherwise, it gets the users that the level lists
 * for its name, or else all users if it is the first.
 */
export function registerFileServer(tx: Tx, name: string, group: GroupId): void {
  const servers = listFileServers(tx.world);
  const listed = Object.entries(tx.world.mailboxes).find(([server]) => sameName(server, name))?.[1];
  const deleted = servers.filter((server) => tx.find('group', server.group) === undefined);
  const replaced =
    servers.find((server) => sameName(server.name, name)) ?? (listed === undefined ? deleted[0] : undefined);
  const users = listed?.users ?? (servers.length === 0 ? tx.world.mailUsers : 0);
  const taken = servers.some(({ id }) => id === `fileServer:${name}`);
  const id = `fileServer:${taken ? `${name}#${group}` : name}` as const;
  const server = { id, users, inServiceSince: null, ...replaced, name, group };
  tx.patchCluster({ fileServers: [...servers.filter((other) => other !== replaced), server] });
}

/** Whether the File Server resource is online and responding, and users can reach its name and address (WS-87). */
export function isFileServerUp(world: World, server: FileServer): boolean {
  const group = world.entities.group[server.group];
  if (group === undefined || !isNodeOperational(world, group.owner)) return false;
  const online = listGroupResources(world, group).filter(({ id }) => resourceState(world, id) === 'Online');
  return (
    online.some(({ resourceType, ailment }) => resourceType === 'File Server' && ailment?.kind !== 'hung') &&
    online.some(({ parameters }) => sameName(parameters.networkName ?? '', server.name)) &&
    online.some((resource) => isAddressReachableByUsers(world, resource, group.owner))
  );
}
