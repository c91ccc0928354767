import type { FaultKind, World } from '#domain';
import { findNodeByName, hasSystemManager, memoizeByIdentity } from '#domain/selectors';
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

const clusterTools = ['cluster-administrator', 'event-viewer', 'command-prompt'] as const;
const diskTools = [...clusterTools, 'disk-management'] as const;
const nameTools = [...clusterTools, 'dns'] as const;
const nlbTools = ['nlb-manager', 'switch-and-router', 'command-prompt'] as const;

/** The consoles that the trainee needs to repair a fault, which an instructor can inject in any level. */
const consolesByFault: Readonly<Record<string, readonly ConsoleId[]>> = {
  partialUpdate: ['exchange-service-pack'],
  objectDeleted: [...clusterTools, 'users-and-computers'],
  auditRightRemoved: [...clusterTools, 'group-policy'],
  passwordChanged: ['event-viewer', 'services', 'command-prompt', 'users-and-computers'],
  dirty: [...diskTools, 'task-manager'],
  signature: [...diskTools, 'cluster-recovery'],
  letterTaken: diskTools,
  raidFailure: [...diskTools, 'cluster-recovery', 'backup', 'exchange-system-manager'],
  cacheBattery: ['event-viewer'],
  dnsServer: nameTools,
  foreignRecord: nameTools,
  staleRecord: nameTools,
  staticWins: nameTools,
  oldServer: clusterTools,
  firewall: clusterTools,
  maskChanged: [...clusterTools, 'network-connections'],
  filterDriver: [...clusterTools, 'services', 'add-remove-programs'],
  offloading: [...clusterTools, 'network-connections', 'add-remove-programs'],
  memoryFragmented: [...clusterTools, 'task-manager'],
  mtaAlert: ['cluster-administrator', 'services'],
  newOwaName: ['exchange-system-manager', 'iis-manager'],
  backEndSsl: ['exchange-system-manager', 'iis-manager', 'event-viewer'],
  multicastArp: nlbTools,
  switchFlooding: nlbTools,
} satisfies Partial<Record<FaultKind, readonly ConsoleId[]>>;

/** The desktop asks on every frame, so the events are searched only when they have changed. */
const listRepairConsoles = memoizeByIdentity((events: World['events']) =>
  events
    .filter((event) => event.type === 'fault.struck')
    .flatMap(({ data }) => consolesByFault[data.faultKind] ?? []),
);

/** Lists the consoles on a server: those of the level that are installed, and any that a fault requires. */
export function installedConsoles(
  allowed: readonly ConsoleId[],
  world: World,
  node: string,
): readonly ConsoleId[] {
  const ids = new Set([...allowed, ...listRepairConsoles(world.events)]);
  return [...ids].filter((id) => installConditions[id]?.(world, node) !== false);
}
