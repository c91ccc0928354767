import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { ResourceId } from '../../core/ids.ts';
import type { CommandResult } from '../../core/reasons.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { diskLetterOrMountPath } from '../../windows/volumes.ts';
import { clusterNameResource } from '../network-names.ts';
import { listAllParameters } from '../resource-types/resource-type-specs.ts';
import { findMissingDependencyType, getResourceConfig } from '../resources/completeness.ts';
import { keepDnsRecords } from '../resources/name-registration.ts';
import type { ResourceParameterFields } from '../resources/parameter-fields.ts';
import { resourceParametersSchema } from '../resources/parameter-schema.ts';
import { checkResourceParameters, toStoredParameters } from '../resources/parameters.ts';
import { rebindAddressToNetwork } from '../settle-networks.ts';
import { resourceState } from '../states.ts';
import type { Resource, ResourceParameters, RestartAction } from '../world.ts';
import {
  checkClusterReachable,
  checkNodeIsMember,
  checkResourceExists,
  getResourceByName,
} from './cluster-checks.ts';

export interface SetResourceProperties {
  readonly type: 'setResourceProperties';
  readonly resource: string;
  readonly description?: string;
  readonly possibleOwners?: string[];
  readonly dependsOn?: string[];
  readonly separateMonitor?: boolean;
  readonly restartAction?: RestartAction;
  readonly restartThreshold?: number;
  readonly restartPeriodMs?: number;
  readonly pendingTimeoutMs?: number;
  /** RetryPeriodOnFailure: the delay before a failed resource is tried again. Null means never. */
  readonly retryPeriodMs?: number | null;
  /** The LooksAlive and IsAlive polling intervals. Zero selects the resource type's interval. */
  readonly looksAliveMs?: number;
  readonly isAliveMs?: number;
  /** Whether the resource comes online with its group. If null, the group's value applies (G-11). */
  readonly persistentState?: boolean | null;
  /** Turns maintenance mode on or off for an online Physical Disk resource (C-4). */
  readonly maintenance?: boolean;
  readonly parameters?: ResourceParameterFields;
}

/** Whether `from` is `to` or depends on it transitively. Used to detect dependency cycles. */
function dependsTransitively(world: World, from: ResourceId, to: ResourceId): boolean {
  return (
    from === to ||
    assertDefined(world.entities.resource[from]).dependsOn.some((next) =>
      dependsTransitively(world, next, to),
    )
  );
}

function checkDependencies(world: World, row: Resource, names: readonly string[]): CheckResult {
  const depends = names.map((name) => getResourceByName(world, name));
  // An incomplete resource may stay incomplete (C-4), but a complete one must keep its required dependencies.
  const missing =
    findMissingDependencyType(getResourceConfig(world, row)) === undefined
      ? findMissingDependencyType({ ...getResourceConfig(world, row), dependsOn: depends })
      : undefined;
  const outsideGroup = depends.find((other) => other.group !== row.group);
  return (
    rejectIf(resourceState(world, row.id) !== 'Offline', 'resource.notOffline', { resource: row.name }) ??
    rejectIf(outsideGroup !== undefined, 'resource.otherGroup', { resource: outsideGroup?.name ?? '' }) ??
    rejectIf(
      depends.some((other) => dependsTransitively(world, other.id, row.id)),
      'resource.cycle',
      { resource: row.name },
    ) ??
    rejectIf(missing !== undefined, 'resource.dependencyMissing', { resourceType: missing ?? '' }) ??
    rejectIf(names.length > 0 && row.id === world.cluster?.quorumResource, 'quorum.noDependencies')
  );
}

function currentFields(world: World, row: Resource): ResourceParameterFields {
  const { network, disk, signature: _signature, ...rest } = row.parameters;
  // The network may have been deleted (I-3).
  const networkName = network === undefined ? undefined : world.entities.network[network]?.name;
  return {
    ...rest,
    ...(networkName === undefined ? {} : { network: networkName }),
    ...(disk === undefined ? {} : { disk: diskLetterOrMountPath(world, disk) }),
  };
}

/** Whether a parameter can be changed while its resource is online. */
const isAdvancedParameter = (key: string): boolean =>
  listAllParameters().some((parameter) => parameter.key === key && 'isAdvanced' in parameter);

function checkParameterChange(world: World, row: Resource, parameters: ResourceParameterFields): CheckResult {
  if (Object.keys(parameters).every(isAdvancedParameter)) return null;
  return (
    rejectIf(!['Offline', 'Failed'].includes(resourceState(world, row.id)), 'resource.notOffline', {
      resource: row.name,
    }) ?? // R-28, I-4
    checkResourceParameters(world, {
      resourceType: row.resourceType,
      group: assertDefined(world.entities.group[row.group]),
      dependsOn: getResourceConfig(world, row).dependsOn,
      parameters: { ...currentFields(world, row), ...parameters },
      self: row,
    })
  );
}

/** Rejects a maintenance mode change unless the resource is an online Physical Disk (C-4). */
function checkMaintenanceMode(world: World, row: Resource): CheckResult {
  const isSupported = row.resourceType === 'Physical Disk' && resourceState(world, row.id) === 'Online';
  return rejectIf(!isSupported, 'resource.noMaintenance', { resource: row.name });
}

function query(world: World, command: SetResourceProperties): CommandResult {
  const { resource, possibleOwners, dependsOn, parameters, maintenance } = command;
  const { looksAliveMs, isAliveMs, pendingTimeoutMs } = command;
  const tooShort = (value: number | undefined, zero: boolean): boolean =>
    value !== undefined && value < 10 && !(zero && value === 0);
  return runChecks([
    () => checkClusterReachable(world),
    () => checkResourceExists(world, resource),
    () => rejectIf(possibleOwners?.length === 0, 'possibleOwners.empty', { resource }),
    ...(possibleOwners ?? []).map((node) => () => checkNodeIsMember(world, node)),
    ...(dependsOn ?? []).map((name) => () => checkResourceExists(world, name)),
    () =>
      rejectIf(
        tooShort(looksAliveMs, true) || tooShort(isAliveMs, true) || tooShort(pendingTimeoutMs, false),
        'number.outOfRange',
        { low: 10, high: 4294967295 },
      ),
    () =>
      maintenance === undefined ? null : checkMaintenanceMode(world, getResourceByName(world, resource)),
    () =>
      dependsOn === undefined
        ? null
        : checkDependencies(world, getResourceByName(world, resource), dependsOn),
    () =>
      parameters === undefined
        ? null
        : checkParameterChange(world, getResourceByName(world, resource), parameters),
  ]);
}

/** Applies parameter changes. Selecting a disk also replaces the signature that the resource looks for. */
function mergeParameters(world: World, row: Resource, fields: ResourceParameterFields): ResourceParameters {
  const { signature: _signature, ...others } = row.parameters;
  return { ...(fields.disk === undefined ? row.parameters : others), ...toStoredParameters(world, fields) };
}

/** Logs changes to the properties that determine where and whether the resource is restarted. */
function logPolicyChanges(tx: Tx, before: Resource): void {
  const { id, name: resource, possibleOwners, restartAction } = tx.get('resource', before.id);
  if (possibleOwners.toSorted().join() !== before.possibleOwners.toSorted().join()) {
    const nodes = possibleOwners.map((node) => tx.get('node', node).name).join(', ');
    tx.emit('resource.ownersChanged', id, { resource, nodes });
  }
  if (restartAction !== before.restartAction)
    tx.emit('resource.restartActionChanged', id, { resource, restartAction });
}

/** Applies a resource's property sheet (U-32, R-31 to ). */
export const setResourceProperties: CommandSpec<SetResourceProperties> = {
  type: 'setResourceProperties',
  writesDatabase: true,
  schema: () =>
    z.strictObject({
      resource: z.string(),
      description: z.optional(z.string()),
      possibleOwners: z.optional(z.array(z.string())),
      dependsOn: z.optional(z.array(z.string())),
      separateMonitor: z.optional(z.boolean()),
      restartAction: z.optional(z.enum(['doNotRestart', 'restart', 'restartAffectGroup'])),
      restartThreshold: z.optional(z.int().check(z.nonnegative())),
      restartPeriodMs: z.optional(z.int().check(z.nonnegative())),
      pendingTimeoutMs: z.optional(z.int()),
      retryPeriodMs: z.optional(z.nullable(z.int().check(z.nonnegative()))),
      looksAliveMs: z.optional(z.int().check(z.nonnegative())),
      isAliveMs: z.optional(z.int().check(z.nonnegative())),
      persistentState: z.optional(z.nullable(z.boolean())),
      maintenance: z.optional(z.boolean()),
      parameters: z.optional(resourceParametersSchema),
    }),
  place: 'Cluster Administrator ▸ resource ▸ Properties',
  prompt: 'cluster res <resource> /prop',
  query,
  execute(
    tx,
    {
      type: _type,
      resource,
      possibleOwners,
      dependsOn,
      parameters,
      looksAliveMs,
      isAliveMs,
      persistentState,
      ...fields
    },
  ) {
    const row = getResourceByName(tx.world, resource);
    const name = parameters?.networkName;
    if ((parameters?.address ?? row.parameters.address) !== row.parameters.address) keepDnsRecords(tx, row);
    if (name !== undefined && row.id === clusterNameResource(tx.world)?.id) tx.patchCluster({ name }); // G-10
    tx.patch('resource', row.id, {
      ...fields,
      ...(possibleOwners === undefined
        ? {}
        : { possibleOwners: possibleOwners.map((node) => getNodeByName(tx.world, node).id) }),
      ...(dependsOn === undefined
        ? {}
        : { dependsOn: dependsOn.map((name) => getResourceByName(tx.world, name).id) }),
      ...(persistentState === undefined ? {} : { wantOnline: persistentState }),
      ...(looksAliveMs === undefined ? {} : { looksAliveMs: looksAliveMs === 0 ? null : looksAliveMs }),
      ...(isAliveMs === undefined ? {} : { isAliveMs: isAliveMs === 0 ? null : isAliveMs }),
      ...(parameters === undefined ? {} : { parameters: mergeParameters(tx.world, row, parameters) }),
    });
    const isMoved = parameters?.address !== undefined || parameters?.mask !== undefined;
    if (isMoved && parameters.network === undefined) rebindAddressToNetwork(tx, row.id);
    logPolicyChanges(tx, row);
  },
};
