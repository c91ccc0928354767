import type { DeviceId, DiskId, NodeId, PortId } from '../core/ids.ts';
import { resourceState } from '../core/resource-state.ts';
import { memoizeByIdentity, type Row, rows } from '../core/tables.ts';
import type { Entities, World } from '../core/world.ts';
import { isSignatureRecognized } from '../hardware/disk-signatures.ts';
import { listCurrentArrays } from '../hardware/mirrors.ts';
import type { ScsiBusProblem } from '../hardware/scsi-bus.ts';
import { getDerivedWiringState } from '../hardware/wiring-graph.ts';
import type { Disk } from '../hardware/world.ts';
import { isWindowsRunning } from './computers.ts';
import { findIscsiTarget, iscsiPathCount, listReachableArrayPortals } from './iscsi.ts';
import { isWindowsResponsive } from './network.ts';
import type { ComputerNode } from './world.ts';

const storagePortsOf = memoizeByIdentity((table: Entities['port']) =>
  memoizeByIdentity((ports: readonly PortId[]) =>
    ports.filter((id) => table[id]?.portKind === 'fc' || table[id]?.portKind === 'scsi'),
  ),
);

/** Returns a device's Fibre Channel and SCSI ports. */
export function fcAndScsiPorts({ entities }: World, device: DeviceId): readonly PortId[] {
  const row = entities.device[device];
  return row === undefined ? [] : storagePortsOf(entities.port)(row.ports);
}

/** Counts the independent working paths from a server to a disk. Returns 0 if it is unreachable (L-64). */
export function storagePathCount(world: World, node: NodeId, disk: DiskId): number {
  const row = world.entities.disk[disk];
  const computer = world.entities.node[node];
  if (row === undefined || computer === undefined) return 0;
  if (row.presentedTo !== undefined && !row.presentedTo.includes(node)) return 0;
  return countPathsToCopies(world, computer, row);
}

/** Counts the paths to the arrays that hold a current copy of the disk, regardless of LUN masking. */
function countPathsToCopies(world: World, computer: ComputerNode, disk: Disk): number {
  const { reach } = getDerivedWiringState(world);
  const arrays = listCurrentArrays(disk);
  const ports = fcAndScsiPorts(world, computer.device).filter((port) =>
    arrays.some((array) => reach.get(port)?.has(array) === true),
  );
  return ports.length + iscsiPathCount(world, computer.id, disk.array);
}

/**
 * Why a server cannot see a disk: LUN masking, zoning, a SCSI bus problem, a missing iSCSI logon or no
 * physical path (T-15, T-17, T-18).
 */
export type DiskUnreachableReason = 'masked' | 'zoned' | ScsiBusProblem | 'notLoggedOn' | 'noPath';

/** Returns why a server cannot reach a disk, or null if it can. Does not check that Windows is running. */
export function diskUnreachableReason(
  world: World,
  node: NodeId,
  disk: DiskId,
): DiskUnreachableReason | null {
  const row = world.entities.disk[disk];
  const computer = world.entities.node[node];
  if (row === undefined || computer === undefined) return 'noPath';
  const { segment, busProblem } = getDerivedWiringState(world);
  const serverPorts = fcAndScsiPorts(world, computer.device);
  const isReachable = countPathsToCopies(world, computer, row) > 0;
  if (isReachable) return row.presentedTo === undefined || row.presentedTo.includes(node) ? null : 'masked';
  if (
    listReachableArrayPortals(world, node, row.array).length > 0 &&
    findIscsiTarget(computer, row.array)?.loggedOn !== true
  )
    return 'notLoggedOn';
  const [problem] = serverPorts.flatMap((port) => busProblem.get(port) ?? []);
  if (problem !== undefined) return problem;
  const arraySegments = listCurrentArrays(row)
    .flatMap((array) => fcAndScsiPorts(world, array))
    .flatMap((port) => segment.get(port) ?? []);
  return serverPorts.some((port) => arraySegments.includes(segment.get(port) ?? '')) ? 'zoned' : 'noPath';
}

/** Whether the disk is healthy and has a working path from the server. Windows need not be running. */
export function hasStoragePath(world: World, node: NodeId, disk: DiskId): boolean {
  return world.entities.disk[disk]?.broken === false && storagePathCount(world, node, disk) > 0;
}

/** Whether Windows on this computer can access the disk. */
export function isDiskVisible(world: World, node: NodeId, disk: DiskId): boolean {
  return isWindowsResponsive(world, node) && hasStoragePath(world, node, disk);
}

/** Returns the shared disks shown in Disk Management on this computer, sorted by number. */
export function visibleDisks(world: World, node: NodeId): readonly Disk[] {
  return rows(world, 'disk')
    .filter((disk) => isDiskVisible(world, node, disk.id))
    .toSorted((a, b) => a.number - b.number);
}

/** Finds the disk's Physical Disk resource. The cluster does not manage a disk whose signature has changed. */
export function findDiskResource(world: World, disk: DiskId): Row<'resource'> | undefined {
  return rows(world, 'resource').find(
    ({ resourceType, parameters }) =>
      resourceType === 'Physical Disk' &&
      parameters.disk === disk &&
      isSignatureRecognized(world, parameters),
  );
}

/**
 * Returns the computers that have the disk's volume mounted. A nonclustered volume must be mounted explicitly
 * (L-57). A cluster disk is mounted only on its owner, while the resource is online (L-41).
 */
export function listNodesWithDiskMounted(world: World, disk: DiskId): readonly NodeId[] {
  const row = world.entities.disk[disk];
  if (row === undefined || row.volume === null) return [];
  const resource = findDiskResource(world, disk);
  if (resource === undefined) {
    return rows(world, 'node')
      .filter(({ id }) => row.mountedOn?.includes(id) === true)
      .filter((node) => isWindowsRunning(world, node.id) && isDiskVisible(world, node.id, disk))
      .map((node) => node.id);
  }
  const owner = world.entities.group[resource.group]?.owner;
  const state = resourceState(world, resource.id);
  const mounted = state === 'Online' || state === 'Offline Pending';
  return owner !== undefined && mounted && isDiskVisible(world, owner, disk) ? [owner] : [];
}

/** Whether this computer may modify the disk, which must be either nonclustered or mounted here. */
export function canModifyDisk(world: World, node: NodeId, disk: DiskId): boolean {
  return findDiskResource(world, disk) === undefined || listNodesWithDiskMounted(world, disk).includes(node);
}

/** Finds a resource that depends on the disk and is running or starting, so that it can have files open. */
export function findActiveDiskDependent(world: World, disk: Row<'resource'>): Row<'resource'> | undefined {
  return rows(world, 'resource').find(
    ({ id, dependsOn }) =>
      dependsOn.includes(disk.id) && !['Offline', 'Failed'].includes(resourceState(world, id)),
  );
}

/** Whether the Cluster service has the quorum log open on this disk. With `/fixquorum`, it does not. */
export function isQuorumLogOpenOn(world: World, disk: DiskId): boolean {
  return isQuorumDisk(world, disk) && world.cluster?.startMode !== 'fixQuorum';
}

export function isQuorumDisk(world: World, disk: DiskId): boolean {
  const quorum = world.entities.resource[world.cluster?.quorumResource ?? 'res:'];
  return quorum?.parameters.disk === disk && isSignatureRecognized(world, quorum.parameters);
}
