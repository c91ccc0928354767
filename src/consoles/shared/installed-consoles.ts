import type { World } from '#domain';
import {
  findFaultSpec,
  findNodeByName,
  getGenerationRules,
  hasSystemManager,
  memoizeByIdentity,
} from '#domain/selectors';
import type { ConsoleId } from '#levels';

/** The conditions for the consoles that are not installed on every server. */
const installConditions: Readonly<Partial<Record<ConsoleId, (world: World, node: string) => boolean>>> = {
  'exchange-system-manager': (world, node) => {
    const computer = findNodeByName(world, node);
    return computer !== undefined && hasSystemManager(computer);
  },
  // It is on the management workstation.
  'failover-cluster-manager': () => false,
  powershell: (world) => getGenerationRules(world).shell === 'powershell',
  'service-pack': ({ servicePacks }) => servicePacks !== undefined,
  'exchange-service-pack': (world, node) => findNodeByName(world, node)?.exchange != null,
};

/** The desktop asks on every frame, so the events are searched only when they have changed. */
const listRepairConsoles = memoizeByIdentity((events: World['events']) =>
  events
    .filter((event) => event.type === 'fault.struck')
    // The engine does not know the console IDs, so a test checks them.
    .flatMap(({ data }) => (findFaultSpec(data.faultKind)?.consoles ?? []) as readonly ConsoleId[]),
);

/** Lists the consoles on a server: those of the level that are installed, and any that a fault requires. */
export function installedConsoles(
  allowed: readonly ConsoleId[],
  world: World,
  node: string,
): readonly ConsoleId[] {
  const { isServerCore, shell } = getGenerationRules(world);
  if (isServerCore) return [shell];
  const ids = [...allowed, ...listRepairConsoles(world.events)].filter(
    (id) => installConditions[id]?.(world, node) !== false,
  );
  // Exchange's certificates are installed in IIS Manager.
  return [...new Set<ConsoleId>(ids.includes('exchange-system-manager') ? [...ids, 'iis-manager'] : ids)];
}
