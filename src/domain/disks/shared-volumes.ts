import type { DiskId, NodeId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { destroyDatabasesOnDisk } from '../exchange/mail-files.ts';
import { findDiskResource, listNodesWithDiskMounted } from '../windows/storage.ts';
import { volumeAccessPath } from '../windows/volumes.ts';

/** Returns the other computers that have the volume mounted. Cluster disks never have any (L-41). */
function otherMountingNodes(tx: Tx, node: NodeId, disk: DiskId): readonly NodeId[] {
  if (findDiskResource(tx.world, disk) !== undefined) return [];
  return listNodesWithDiskMounted(tx.world, disk).filter((id) => id !== node);
}

/** Makes a volume unreadable after uncoordinated writes from several computers (L-41, L-56, V-57). */
function corruptVolume(tx: Tx, disk: DiskId, nodes: readonly NodeId[]): void {
  const { number, volume } = tx.get('disk', disk);
  if (volume === null) return;
  destroyDatabasesOnDisk(tx, disk);
  tx.patch('disk', disk, { volume: { ...volume, fileSystem: 'RAW', label: '' } });
  for (const node of nodes)
    tx.emit(
      'volume.corrupted',
      disk,
      {
        node: tx.get('node', node).name,
        disk: number,
        volume: volumeAccessPath(tx.world, tx.get('disk', disk)),
      },
      'error',
    );
}

/**
 * Mounts the volume on this computer, which Windows does not do automatically (L-57), and simulates a write.
 * The write corrupts the volume if another running computer also has it mounted.
 */
export function mountAndWriteVolume(tx: Tx, node: NodeId, disk: DiskId): void {
  const others = otherMountingNodes(tx, node, disk);
  const { mountedOn = [] } = tx.get('disk', disk);
  if (!mountedOn.includes(node)) tx.patch('disk', disk, { mountedOn: [...mountedOn, node] });
  if (others.length > 0) corruptVolume(tx, disk, [...others, node]);
}

/**
 * Mounts a newly formatted volume on this computer and clears the mounts of the old volume. If another
 * running computer still has the old volume mounted, the new one is corrupted (L-56).
 */
export function mountAndWriteNewVolume(tx: Tx, node: NodeId, disk: DiskId): void {
  const others = otherMountingNodes(tx, node, disk);
  tx.patch('disk', disk, { mountedOn: others });
  mountAndWriteVolume(tx, node, disk);
}

/**
 * Erases a volume's files and removes the mount points that it hosts (L-14). The volume keeps its own drive
 * letter or mount point.
 */
export function eraseVolumeContents(tx: Tx, host: DiskId): void {
  destroyDatabasesOnDisk(tx, host);
  const { cluster, entities } = tx.world;
  if (cluster !== null && entities.resource[cluster.quorumResource ?? 'res:']?.parameters.disk === host)
    tx.patchCluster({ quorumLog: { ...cluster.quorumLog, state: 'missing', diskFull: false } });
  for (const { id, volume } of rows(tx.world, 'disk')) {
    if (volume?.mountedAt?.disk !== host) continue;
    const { mountedAt: _mountedAt, ...rest } = volume;
    tx.patch('disk', id, { volume: rest });
  }
}
