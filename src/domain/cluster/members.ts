import type { World } from '../core/world.ts';
import type { Resource } from './world.ts';

/** Returns the quorum resource, or undefined if there is no cluster. */
export function quorumResource(world: World): Resource | undefined {
  return world.entities.resource[world.cluster?.quorumResource ?? 'res:'];
}

export { listClusterNodes } from '../windows/computers.ts';
