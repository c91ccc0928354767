import { listGroupResources } from '../cluster/resources/resources.ts';
import type { DeviceId, DiskId, NodeId } from '../core/ids.ts';
import { memoizeByIdentity } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { listCurrentArrays } from '../hardware/mirrors.ts';
import { reachableArraysByPort } from '../hardware/storage-reachability.ts';
import { getDerivedWiringState } from '../hardware/wiring-graph.ts';
import type { Device } from '../hardware/world.ts';
import { isSlowedByRebuild, listRaidDisks } from '../repair/raid/raid-sets.ts';
import { iscsiPathCount } from '../windows/iscsi.ts';
import type { ExchangeVirtualServer } from './world.ts';

/** Returns the Fibre Channel hubs whose loop is initializing (T-16). */
const initializingHubs = memoizeByIdentity(
  (table: object): ReadonlySet<DeviceId> =>
    new Set(
      (Object.values(table) as Device[]).flatMap(({ id, silentUntil }) =>
        silentUntil === undefined ? [] : [id],
      ),
    ),
);

/** Returns the arrays that must acknowledge each write to a disk. */
function arraysOf(world: World, id: DiskId | undefined): readonly DeviceId[] {
  const disk = world.entities.disk[id ?? 'disk:'];
  return disk === undefined ? [] : listCurrentArrays(disk);
}

/** Whether I/O from a node to an array is stalled because every path uses a loop that is initializing. */
function waitsForLoop(world: World, node: NodeId, array: DeviceId): boolean {
  const initializing = initializingHubs(world.entities.device);
  const server = world.entities.device[world.entities.node[node]?.device ?? array];
  if (initializing.size === 0 || server === undefined || iscsiPathCount(world, node, array) > 0) return false;
  const { cableAt: cables, link, reach } = getDerivedWiringState(world);
  const usable = reachableArraysByPort(world.entities, [server], cables, link, initializing);
  const reachesArray = (paths: typeof reach) =>
    server.ports.some((port) => paths.get(port)?.has(array) === true);
  return reachesArray(reach) && !reachesArray(usable);
}

/** Whether a loop initialization is stalling I/O to any of the EVS's disks (T-16). */
export function isDiskIoStalled(world: World, evs: ExchangeVirtualServer): boolean {
  const group = world.entities.group[evs.group];
  if (group === undefined || initializingHubs(world.entities.device).size === 0) return false;
  return listGroupResources(world, group).some(({ parameters }) =>
    arraysOf(world, parameters.disk).some((array) => waitsForLoop(world, group.owner, array)),
  );
}

const hasDisabledCache = memoizeByIdentity((table: object): boolean =>
  (Object.values(table) as Device[]).some(({ cacheDisabled }) => cacheDisabled === true),
);

/** Whether one of the EVS's disks has no write cache or is being rebuilt, which slows the server down (H-40, HW-12). */
export function isDiskIoSlow(world: World, evs: ExchangeVirtualServer): boolean {
  const group = world.entities.group[evs.group];
  if (group === undefined || (!hasDisabledCache(world.entities.device) && listRaidDisks(world).length === 0))
    return false;
  return listGroupResources(world, group).some(
    ({ parameters }) =>
      isSlowedByRebuild(world, world.entities.disk[parameters.disk ?? 'disk:']) ||
      arraysOf(world, parameters.disk).some((array) => world.entities.device[array]?.cacheDisabled === true),
  );
}
