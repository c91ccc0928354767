import type { World } from '#domain';
import { findNodeByName, hasSystemManager, rows } from '#domain/selectors';
import type { ConsoleId } from '#levels';

/** The conditions for the consoles that are not installed on every server. */
const installConditions: Readonly<Partial<Record<ConsoleId, (world: World, node: string) => boolean>>> = {
  'exchange-system-manager': (world, node) => {
    const computer = findNodeByName(world, node);
    return computer !== undefined && hasSystemManager(computer);
  },
  'service-pack': ({ servicePacks }) => servicePacks !== undefined,
  'exchange-service-pack': (world, node) => findNodeByName(world, node)?.exchange != null,
};

/** Whether a fault has started a service pack rollout, which the trainee must be able to finish (F2-27). */
const hasPartialUpdate = (world: World): boolean =>
  // This runs on every frame, so search the events only if a node shows the fault's effect.
  rows(world, 'node').some(
    ({ exchange }) => exchange?.partlyUpdated === true || exchange?.servicePack === 2,
  ) &&
  world.events.some((event) => event.type === 'fault.struck' && event.data.faultKind === 'partialUpdate');

/** Lists the consoles on a server: those of the level that are installed, and any that a fault requires. */
export function installedConsoles(
  allowed: readonly ConsoleId[],
  world: World,
  node: string,
): readonly ConsoleId[] {
  const added: readonly ConsoleId[] = hasPartialUpdate(world) ? ['exchange-service-pack'] : [];
  return [...new Set([...allowed, ...added])].filter((id) => installConditions[id]?.(world, node) !== false);
}
