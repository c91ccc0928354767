import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks, withErrorCode } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { CommandResult } from '../../core/reasons.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { diskLetterOrMountPath } from '../../windows/volumes.ts';
import { listAllParameters } from '../resource-types/resource-type-specs.ts';
import { getResourceConfig } from '../resources/completeness.ts';
import type { ResourceParameterFields } from '../resources/parameter-fields.ts';
import { resourceParametersSchema } from '../resources/parameter-schema.ts';
import { checkResourceParameters, toStoredParameters } from '../resources/parameters.ts';
import { applyParameters, getStoredParameters } from '../resources/pending-parameters.ts';
import { isResourceStopped, resourceState } from '../states.ts';
import type { Resource, RestartAction } from '../world.ts';
import { checkClusterReachable, checkResourceExists, getResourceByName } from './cluster-checks.ts';
import {
  checkDependencyChanges,
  checkOwnerChanges,
  getChangedDependencies,
  getChangedOwners,
  type ResourceListChanges,
  resourceListErrorCodes,
} from './resource-lists.ts';

export interface SetResourceProperties extends ResourceListChanges {
  readonly type: 'setResourceProperties';
  readonly resource: string;
  readonly description?: string;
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

function currentFields(world: World, row: Resource): ResourceParameterFields {
  const { network, disk, signature: _signature, ...rest } = getStoredParameters(row);
  // The network may have been deleted (I-3).
  const networkName = network === undefined ? undefined : world.entities.network[network]?.name;
  return {
    ...rest,
    ...(networkName === undefined ? {} : { network: networkName }),
    ...(disk === undefined ? {} : { disk: diskLetterOrMountPath(world, disk) }),
  };
}

/** Whether a change takes effect while its resource is online. */
const isAdvancedParameter = (key: string): boolean =>
  listAllParameters().some((parameter) => parameter.key === key && 'isAdvanced' in parameter);

/** Whether the change is stored until the resource restarts (CM-33). */
const isDeferred = (world: World, row: Resource, parameters: ResourceParameterFields): boolean =>
  resourceState(world, row.id) === 'Online' && !Object.keys(parameters).every(isAdvancedParameter);

/** The resource DLLs refuse to change the disk or Kerberos authentication of an online resource (O-2). */
function needsStoppedResource(world: World, row: Resource, parameters: ResourceParameterFields): boolean {
  const current = currentFields(world, row);
  return (
    parameters.disk !== undefined ||
    (parameters.requireKerberos !== undefined &&
      parameters.requireKerberos !== (current.requireKerberos ?? false))
  );
}

function checkParameterChange(world: World, row: Resource, parameters: ResourceParameterFields): CheckResult {
  if (Object.keys(parameters).every(isAdvancedParameter)) return null;
  const canStore = isDeferred(world, row, parameters) && !needsStoppedResource(world, row, parameters);
  return (
    rejectIf(!isResourceStopped(world, row.id) && !canStore, 'resource.notOffline', { resource: row.name }) ??
    checkResourceParameters(world, {
      resourceType: row.resourceType,
      group: assertDefined(world.entities.group[row.group]),
      dependsOn: getResourceConfig(world, row).dependsOn,
      parameters: { ...currentFields(world, row), ...parameters },
      self: row,
    })
  );
}

/** Rejects a maintenance mode change unless the resource is an online Physical Disk (C-4, CM-34). */
function checkMaintenanceMode(
  world: World,
  { id, name: resource, resourceType, maintenance }: Resource,
): CheckResult {
  return (
    withErrorCode(1, rejectIf(resourceType !== 'Physical Disk', 'resource.noMaintenance', { resource })) ??
    rejectIf(resourceState(world, id) !== 'Online' && maintenance !== true, 'resource.noMaintenance', {
      resource,
    })
  );
}

function query(world: World, command: SetResourceProperties): CommandResult {
  const { resource, parameters, maintenance, looksAliveMs, isAliveMs, pendingTimeoutMs } = command;
  const row = () => getResourceByName(world, resource);
  const tooShort = (value: number | undefined, zero: boolean): boolean =>
    value !== undefined && value < 10 && !(zero && value === 0);
  const result = runChecks([
    () => checkClusterReachable(world),
    () => checkResourceExists(world, resource),
    () => checkOwnerChanges(world, row(), command),
    () =>
      rejectIf(
        tooShort(looksAliveMs, true) || tooShort(isAliveMs, true) || tooShort(pendingTimeoutMs, false),
        'number.outOfRange',
        { low: 10, high: 4294967295 },
      ),
    () => (maintenance === undefined ? null : checkMaintenanceMode(world, row())),
    () => checkDependencyChanges(world, row(), command),
    () => (parameters === undefined ? null : checkParameterChange(world, row(), parameters)),
  ]);
  return result.ok && parameters !== undefined && isDeferred(world, row(), parameters)
    ? { ok: true, warnings: [{ reason: 'resource.parametersStored', params: { resource: row().name } }] }
    : result;
}

function changeParameters(tx: Tx, row: Resource, fields: ResourceParameterFields): void {
  const changes = toStoredParameters(tx.world, fields);
  if (isDeferred(tx.world, row, fields))
    tx.patch('resource', row.id, { pendingParameters: { ...row.pendingParameters, ...changes } });
  else applyParameters(tx, row, changes);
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
      addOwner: z.optional(z.array(z.string())),
      removeOwner: z.optional(z.array(z.string())),
      dependsOn: z.optional(z.array(z.string())),
      addDependency: z.optional(z.array(z.string())),
      removeDependency: z.optional(z.array(z.string())),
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
  prompt: 'cluster res <resource> /prop',
  query,
  errorCodes: { ...resourceListErrorCodes, 'resource.notOffline': 5023 },
  execute(tx, command) {
    const { type: _type, resource, parameters, looksAliveMs, isAliveMs, persistentState, ...rest } = command;
    const { possibleOwners, addOwner, removeOwner, dependsOn, addDependency, removeDependency, ...fields } =
      rest;
    const row = getResourceByName(tx.world, resource);
    tx.patch('resource', row.id, {
      ...fields,
      ...((possibleOwners ?? addOwner ?? removeOwner) && {
        possibleOwners: getChangedOwners(tx.world, row, command),
      }),
      ...((dependsOn ?? addDependency ?? removeDependency) && {
        dependsOn: getChangedDependencies(tx.world, row, command),
      }),
      ...(persistentState === undefined ? {} : { wantOnline: persistentState }),
      ...(looksAliveMs === undefined ? {} : { looksAliveMs: looksAliveMs === 0 ? null : looksAliveMs }),
      ...(isAliveMs === undefined ? {} : { isAliveMs: isAliveMs === 0 ? null : isAliveMs }),
    });
    if (parameters !== undefined) changeParameters(tx, row, parameters);
    logPolicyChanges(tx, row);
  },
};
