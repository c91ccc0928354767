import { isExchangeResourceType } from '../cluster/resources/resource-types.ts';
import { isRunningAsClusterMember, type ResourceState, resourceState } from '../cluster/states.ts';
import type { Resource } from '../cluster/world.ts';
import { chartStatePath, clusterServiceChartId } from '../core/charts.ts';
import { getGenerationRules } from '../core/generation.ts';
import { rows, sameName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { exchangeServices } from '../exchange/protocol-services.ts';
import type { ComputerNode, ExchangeService } from '../windows/world.ts';
import { hasProcess } from './processes.ts';
import {
  type InstalledService,
  listInstalledServices,
  type ServiceCategory,
  type ServiceEntry,
  type ServiceId,
  type ServiceLogonAccount,
  type StartType,
} from './service-catalog.ts';

/** A value in the Status column. As in Windows, `stopped` is displayed as an empty cell. */
export type ServiceStatus = 'started' | 'starting' | 'stopping' | 'stopped';

/** The reason that a service cannot be started or stopped manually, as a translation key. */
type ServiceReadOnlyReason = 'vital' | 'clustered' | 'disabled' | 'notSimulated';

export interface ServiceRow {
  readonly id: ServiceId | `application:${string}`;
  /** Selects the display name and description. Null for an application's service, which has neither. */
  readonly catalogId: ServiceId | null;
  readonly name: string;
  readonly status: ServiceStatus;
  readonly startType: StartType;
  readonly logOn: Exclude<ServiceLogonAccount, 'cluster'> | { readonly account: string };
  readonly program: string;
  readonly dependsOn: readonly ServiceId[];
  /** The IDs of the installed services that depend on this one. */
  readonly neededBy: readonly ServiceId[];
  /** The service name to pass to `setServiceStartType`, or null if the startup type is read-only. */
  readonly settable: ExchangeService | null;
  /** Why the service cannot be started or stopped manually, or null if it can. */
  readonly untouchable: ServiceReadOnlyReason | null;
}

/** Returns the reason for refusing an action on a service. A clustered service has one for each action. */
export function getServiceRefusal({ untouchable }: ServiceRow, action: 'start' | 'stop') {
  return action === 'start' && untouchable === 'clustered'
    ? 'clusteredStart'
    : (untouchable ?? 'notSimulated');
}

type RuleKind = ServiceCategory['kind'];
type RuleOf<K extends RuleKind> = Extract<ServiceCategory, { kind: K }>;

interface Behavior<K extends RuleKind> {
  readonly status: (rule: RuleOf<K>, world: World, node: ComputerNode, name: string) => ServiceStatus;
  readonly startType: (rule: RuleOf<K>, node: ComputerNode, name: string) => StartType;
  readonly untouchable: (
    rule: RuleOf<K>,
    world: World,
    node: ComputerNode,
    name: string,
  ) => ServiceReadOnlyReason | null;
}

const clusterStates: Readonly<Record<string, ServiceStatus>> = {
  starting: 'starting',
  waitingForQuorum: 'starting',
  outdated: 'starting',
  joining: 'starting',
  arbitrating: 'starting',
  forming: 'starting',
  up: 'started',
  paused: 'started',
  hung: 'started', // The Service Control Manager does not notice a hang (N-34).
  stopping: 'stopping',
};

const resourceStatus: Readonly<Record<ResourceState, ServiceStatus>> = {
  Online: 'started',
  'Online Pending': 'starting',
  'Offline Pending': 'stopping',
  Offline: 'stopped',
  Failed: 'stopped',
};

const alwaysOn = {
  status: (): ServiceStatus => 'started',
  startType: (): StartType => 'automatic',
};

const behaviors: { readonly [K in RuleKind]: Behavior<K> } = {
  windows: { ...alwaysOn, untouchable: () => 'notSimulated' },
  vital: { ...alwaysOn, untouchable: () => 'vital' },
  domain: {
    status: (_rule, _world, node) => (node.domain === null ? 'stopped' : 'started'),
    startType: (_rule, node) => (node.domain === null ? 'manual' : 'automatic'),
    untouchable: () => 'notSimulated',
  },
  cluster: {
    status: (_rule, world, node) =>
      clusterStates[chartStatePath(world, clusterServiceChartId(node.id))] ?? 'stopped',
    startType: (_rule, node) => clusterStartType(node),
    untouchable: () => null,
  },
  resource: {
    status: (rule, world, node) =>
      isClustered(rule, node)
        ? resourceStatusOn(world, node, listResourcesOfType(world, rule.resourceType))
        : rule.outside === 'automatic'
          ? 'started'
          : 'stopped',
    startType: (rule, node) =>
      isClustered(rule, node) && rule.outside === 'automatic' ? 'manual' : rule.outside,
    untouchable: (rule, _world, node) =>
      isClustered(rule, node) || (node.clusterMember && rule.outside !== 'automatic')
        ? 'clustered'
        : 'notSimulated',
  },
  scanner: {
    status: (_rule, _world, node) => (node.virusScanner === 'running' ? 'started' : 'stopped'),
    startType: () => 'automatic',
    untouchable: () => null,
  },
  idle: {
    status: (_rule, world, node, name) =>
      resourceStatusOn(world, node, listGenericServiceResources(world, name)),
    startType: () => 'manual',
    untouchable: (_rule, world, node, name) =>
      node.clusterMember && listGenericServiceResources(world, name).length > 0
        ? 'clustered'
        : 'notSimulated',
  },
};

/** Lists a computer's services and their current states in catalog order. The console sorts them by name. */
export function serviceRows(world: World, node: ComputerNode): readonly ServiceRow[] {
  const installed = listInstalledServices(world, node);
  const findIds = (test: (other: InstalledService) => boolean) =>
    installed.filter(test).flatMap(({ catalogId }) => catalogId ?? []);
  return installed.map((service) => ({
    id: service.catalogId ?? `application:${service.name}`,
    catalogId: service.catalogId,
    name: service.name,
    ...withStartType(node, service.name, evaluateRule(service, world, node)),
    logOn: logOnOf(world, node, service),
    program: service.path,
    dependsOn: findIds(({ catalogId }) => service.dependsOn.some((id) => id === catalogId)),
    neededBy: findIds(({ dependsOn }) => dependsOn.some((id) => id === service.catalogId)),
  }));
}

/** Applies the startup type that an administrator has chosen for an Exchange service (E-23, K-36). */
function withStartType(
  node: ComputerNode,
  name: string,
  row: Pick<ServiceRow, 'status' | 'startType' | 'untouchable'>,
) {
  const settable = node.exchange === null ? undefined : exchangeServices.find((service) => service === name);
  if (settable === undefined) return { ...row, settable: null };
  const startType = node.startTypes?.[settable] ?? row.startType;
  return {
    ...row,
    startType,
    // The startup type does not affect a service that is already running.
    untouchable: startType === 'disabled' && row.status === 'stopped' ? 'disabled' : row.untouchable,
    settable,
  } as const;
}

function evaluateRule<K extends RuleKind>(
  { name, rule }: ServiceEntry & { readonly rule: RuleOf<K> & { kind: K } },
  world: World,
  node: ComputerNode,
): Pick<ServiceRow, 'status' | 'startType' | 'untouchable'> {
  const behavior = behaviors[rule.kind] as Behavior<K>;
  return {
    status: behavior.status(rule, world, node, name),
    startType: behavior.startType(rule, node, name),
    untouchable: behavior.untouchable(rule, world, node, name),
  };
}

/**
 * Whether the cluster manages the service: DTC on any cluster node, the others once Exchange is installed.
 */
function isClustered(rule: RuleOf<'resource'>, node: ComputerNode): boolean {
  if (isExchangeResourceType(rule.resourceType)) return node.clusterMember && node.exchange !== null;
  return node.clusterMember;
}

const listResourcesOfType = (world: World, type: string): readonly Resource[] =>
  rows(world, 'resource').filter(({ resourceType }) => resourceType === type);

const listGenericServiceResources = (world: World, name: string): readonly Resource[] =>
  listResourcesOfType(world, 'Generic Service').filter(({ parameters }) =>
    sameName(parameters.serviceName ?? '', name),
  );

/** Lists the resources that a service is running on this node. */
export function listServiceResources(world: World, node: ComputerNode, service: string): readonly Resource[] {
  const rule = listInstalledServices(world, node).find(({ name }) => name === service)?.rule;
  const resources =
    rule?.kind === 'resource'
      ? listResourcesOfType(world, rule.resourceType)
      : listGenericServiceResources(world, service);
  return resources.filter((row) => isRunningOn(world, node, row));
}

const isRunningOn = (world: World, node: ComputerNode, resource: Resource): boolean =>
  world.entities.group[resource.group]?.owner === node.id && hasProcess(world, resource);

/** Returns the most active status among the resources that have a process on this node. */
function resourceStatusOn(world: World, node: ComputerNode, resources: readonly Resource[]): ServiceStatus {
  if (!isRunningAsClusterMember(world, node.id)) return 'stopped';
  const found = resources
    .filter((row) => isRunningOn(world, node, row))
    .map((row) => resourceStatus[resourceState(world, row.id)]);
  const order: readonly ServiceStatus[] = ['started', 'starting', 'stopping'];
  return order.find((status) => found.includes(status)) ?? 'stopped';
}

/** Returns the Cluster service's startup type, which is Disabled unless the computer is a cluster member. */
function clusterStartType(node: ComputerNode): StartType {
  if (!node.clusterMember) return 'disabled';
  return node.serviceAutomatic ? 'automatic' : 'manual';
}

function logOnOf(world: World, node: ComputerNode, entry: ServiceEntry): ServiceRow['logOn'] {
  if (entry.logOn !== 'cluster') return entry.logOn;
  if (!node.clusterMember || world.cluster === null || !getGenerationRules(world).hasServiceAccount)
    return 'localSystem';
  return { account: `${world.directory.netbiosName}\\${world.cluster.serviceAccount}` };
}
