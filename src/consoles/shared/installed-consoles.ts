import type { World } from '#domain';
import { findNodeByName, hasSystemManager } from '#domain/selectors';
import type { ConsoleId } from '#levels';

/** The conditions for the consoles that are not installed on every server. */
const installConditions: Readonly<Partial<Record<ConsoleId, (world: World, node: string) => boolean>>> = {
  'exchange-system-manager': (world, node) => {
    const computer = findNodeByName(world, node);
    return computer !== undefined && hasSystemManager(computer);
  },
  'service-pack': ({ servicePacks }) => servicePacks !== undefined,
};

/** Filters a level's consoles to those installed on a server. */
export function installedConsoles(
  allowed: readonly ConsoleId[],
  world: World,
  node: string,
): readonly ConsoleId[] {
  return allowed.filter((id) => installConditions[id]?.(world, node) !== false);
}
