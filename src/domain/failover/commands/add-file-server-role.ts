import { z } from 'zod/mini';
import { requestGroupOnline } from '../../cluster/cluster-setup.ts';
import { checkClusterReachable, getResourceByName } from '../../cluster/commands/cluster-checks.ts';
import { addGroup } from '../../cluster/commands/create-group.ts';
import { addResource } from '../../cluster/resources/add-resource.ts';
import { nodeState } from '../../cluster/states.ts';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findGroupByName, findResourceByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listClusterNodes } from '../../windows/computers.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { registerFileServer } from '../file-servers.ts';
import { addAccessPoint, checkAccessPoint } from './access-point.ts';
import { checkDiskUnused, getStorageGroup, reassignDisk } from './cluster-disks.ts';

export interface AddFileServerRole {
  readonly type: 'addFileServerRole';
  /** The name of the role and its network name. */
  readonly group: string;
  readonly address: string;
  /** The names of disk resources in Available Storage. */
  readonly disks: string[];
}

/** The role starts where its disks are, unless that node is paused. */
function findFirstOwner(world: World): ComputerNode | undefined {
  const candidates = listClusterNodes(world).filter(({ id }) => nodeState(world, id) === 'Up');
  return candidates.find(({ id }) => id === getStorageGroup(world).owner) ?? candidates[0];
}

/** Creates a file server for general use and brings it online (WS-62, WS-87). */
export const addFileServerRole: CommandSpec<AddFileServerRole> = {
  type: 'addFileServerRole',
  generation: 'current',
  writesDatabase: true,
  prompt: 'Add-ClusterFileServerRole -Name <name> -Storage <disks> -StaticAddress <address>',
  schema: () =>
    z.strictObject({
      group: z.string(),
      address: z.string(),
      disks: z.array(z.string()).check(z.minLength(1)),
    }),
  query: (world, { group: name, address, disks }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => rejectIf(findFirstOwner(world) === undefined, 'group.noTarget', { group: name }),
      () =>
        rejectIf(
          (findGroupByName(world, name) ?? findResourceByName(world, name)) !== undefined,
          'name.taken',
          { name },
        ),
      ...disks.map((disk) => () => checkDiskUnused(world, disk)),
      () => checkAccessPoint(world, assertDefined(findFirstOwner(world)), { name, address }),
    ]),
  execute(tx, { group: name, address, disks }) {
    const group = addGroup(tx, name, '', assertDefined(findFirstOwner(tx.world)).id);
    const networkName = addAccessPoint(
      tx,
      group,
      { name, address },
      { name, address: `IP Address ${address}` },
    );
    const storage = [...new Set(disks.map((disk) => getResourceByName(tx.world, disk)))];
    for (const disk of storage) reassignDisk(tx, disk, tx.get('group', group));
    addResource(tx, {
      name: `File Server (\\\\${name})`,
      resourceType: 'File Server',
      group,
      dependsOn: [networkName, ...storage.map(({ id }) => id)],
      parameters: {},
    });
    registerFileServer(tx, name, group);
    requestGroupOnline(tx, group);
  },
};
