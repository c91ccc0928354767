import type { NodeId } from '../../core/ids.ts';
import { sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listNodesWithDiskMounted } from '../../windows/storage.ts';
import { findDiskContainingPath } from '../../windows/volumes.ts';

export const isFullPath = (path: string): boolean => /^[A-Za-z]:\\[^"*?<>|]*$/.test(path);

/** Whether the path is on the node's C: drive or on a volume that it currently has mounted (L-41, L-57). */
export function isPathAvailable(world: World, node: NodeId, path: string): boolean {
  if (sameName(path.slice(0, 1), 'C')) return true;
  const disk = findDiskContainingPath(world, path);
  return disk !== undefined && listNodesWithDiskMounted(world, disk.id).includes(node);
}
