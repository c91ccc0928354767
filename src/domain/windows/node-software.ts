import type { NodeId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';

/** Whether Windows SP2 uses offloading that the computer's network driver cannot handle (K-47). */
export function hasOffloadingProblem(world: World, id: NodeId): boolean {
  const node = world.entities.node[id];
  return (
    world.surroundings.hasOutdatedNicDriver === true && node?.servicePack === 2 && node.offloading !== 'off'
  );
}

/** Applies a restart: removed drivers are unloaded, pending settings apply, and memory is fresh (K-2, K-47). */
export function reloadSoftware(tx: Tx, id: NodeId): void {
  const { virusScanner, offloading, memoryFragmented, ...node } = tx.get('node', id);
  if ((virusScanner ?? offloading ?? memoryFragmented) === undefined) return;
  tx.put('node', id, {
    ...node,
    ...(virusScanner === undefined || virusScanner === 'uninstalled' ? {} : { virusScanner: 'running' }),
    ...(offloading === undefined ? {} : { offloading: 'off' }),
  });
}
