import { z } from 'zod/mini';
import { goodName, judge, must, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { ResourceId } from '../../core/ids.ts';
import { refused, type Verdict } from '../../core/reasons.ts';
import { evsNamed, resourceNamed, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { attendantOf } from '../../exchange/exchange-resources.ts';
import { buildVirtualServer } from '../../exchange/virtual-server-building.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { type AtDesk, deskField } from '../../windows/commands/directory-support.ts';
import { mustRunExchange } from '../../windows/commands/logon-support.ts';
import { missingPart } from '../resources/completeness.ts';
import { parameterFields, type ResourceParameterFields } from '../resources/parameter-fields.ts';
import { parameterRefusal, storedParameters } from '../resources/parameters.ts';
import { addCheckpoint, checkpointRefusal } from '../resources/registry-checkpoints.ts';
import { addResource } from '../resources/resource-building.ts';
import { resourceTypeRules } from '../resources/resource-type-rules.ts';
import { attendantType, isOnlyOneThere } from '../resources/resource-types.ts';
import type { Resource, ResourceTypeName } from '../world.ts';
import {
  clusterAnswers,
  knownGroup,
  knownResource,
  memberNode,
  theGroup,
  theResource,
} from './cluster-checks.ts';

export interface CreateResource extends AtDesk {
  readonly type: 'createResource';
  readonly resource: string;
  readonly description: string;
  readonly resourceType: ResourceTypeName;
  readonly group: string;
  readonly separateMonitor: boolean;
  /** An empty list means all nodes. */
  readonly possibleOwners: string[];
  readonly dependsOn: string[];
  readonly parameters: ResourceParameterFields;
  /**
   * Allows required parameters and dependencies to be added later. cluster.exe permits this (C-4), but the
   * wizard does not (U-24).
   */
  readonly incomplete?: boolean;
  /** The keys under HKEY_LOCAL_MACHINE to replicate, as entered on the wizard's last page. */
  readonly checkpoints?: string[];
}

/** The schema fields for a new resource, shared with other wizards that create resources. */
export const newResourceFields = {
  resource: z.string(),
  description: z.string(),
  resourceType: z.enum(Object.keys(resourceTypeRules) as [ResourceTypeName, ...ResourceTypeName[]]),
  separateMonitor: z.boolean(),
  possibleOwners: z.array(z.string()),
  dependsOn: z.array(z.string()),
  parameters: parameterFields,
  checkpoints: z.optional(z.array(z.string())),
};

function dependenciesOf(world: World, command: CreateResource): readonly Resource[] {
  return command.dependsOn.map((name) => must(resourceNamed(world, name)));
}

function dependencyRefusal(world: World, command: CreateResource): Refusal {
  const group = theGroup(world, command.group);
  const depends = dependenciesOf(world, command);
  const stranger = depends.find((row) => row.group !== group.id);
  // E-11: the System Attendant depends on every disk of its group.
  const disks = rows(world, 'resource').filter(
    (row) => row.group === group.id && row.resourceType === 'Physical Disk',
  );
  const disk =
    command.resourceType === attendantType ? disks.find((row) => !depends.includes(row)) : undefined;
  return (
    refuseIf(stranger !== undefined, 'resource.otherGroup', { resource: stranger?.name ?? '' }) ??
    incompleteRefusal(command, depends) ??
    refuseIf(disk !== undefined, 'resource.dependencyMissing', { resourceType: disk?.name ?? '' })
  );
}

/**
 * Rejects missing parameters or dependencies unless `incomplete` is set. A System Attendant must always be
 * complete, because it creates its virtual server immediately (E-29).
 */
function incompleteRefusal(
  { resourceType, parameters, incomplete }: CreateResource,
  dependsOn: readonly Resource[],
): Refusal {
  const missing = missingPart({ resourceType, dependsOn, parameters });
  if (missing === null || (incomplete === true && resourceType !== attendantType)) return null;
  return refuseIf(true, missing.reason, missing.params);
}

function typeRefusal(world: World, resourceType: ResourceTypeName): Refusal {
  const { automatic } = resourceTypeRules[resourceType];
  return (
    refuseIf(automatic, 'exchange.automaticType', { resourceType }) ??
    refuseIf(isOnlyOneThere(world, resourceType), 'resource.tooManyOfType', { resourceType })
  );
}

/**
 * Rejects a name that a virtual server in another group is using. An orphaned server object does not block
 * the name (A-17, E-70).
 */
function serverRefusal(world: World, command: CreateResource): Refusal {
  if (command.resourceType !== attendantType) return null;
  const names = dependenciesOf(world, command).flatMap(({ parameters }) => parameters.networkName ?? []);
  const taken = names.find((name) => {
    const evs = evsNamed(world, name);
    return evs !== undefined && attendantOf(world, evs) !== undefined;
  });
  return refuseIf(taken !== undefined, 'name.taken', { name: taken ?? '' });
}

function checkpointsRefusal(world: World, command: CreateResource): Refusal {
  const { resource, group, checkpoints = [] } = command;
  const owner = must(world.entities.node[theGroup(world, group).owner]);
  for (const [index, key] of checkpoints.entries()) {
    const refusal = checkpointRefusal(world, { resource, owner, key, others: checkpoints.slice(0, index) });
    if (refusal !== null) return refusal;
  }
  return null;
}

/**
 * Creating a System Attendant adds a virtual server to the organization, which requires Exchange permissions
 * (E-29, E-35).
 */
function attendantRefusal(world: World, { resourceType, group, from }: CreateResource): Refusal {
  if (resourceType !== attendantType) return null;
  const owner = must(world.entities.node[theGroup(world, group).owner]).name;
  return mustRunExchange(world, from ?? owner);
}

function query(world: World, command: CreateResource): Verdict {
  const { resource, group, resourceType, parameters } = command;
  if (resourceTypeRules[resourceType] === undefined) return refused('resource.typeUnknown', { resourceType });
  return judge([
    () => clusterAnswers(world),
    () => goodName(resource),
    () => refuseIf(resourceNamed(world, resource) !== undefined, 'name.taken', { name: resource }),
    () => knownGroup(world, group),
    () => typeRefusal(world, resourceType),
    () => attendantRefusal(world, command),
    ...command.possibleOwners.map((node) => () => memberNode(world, node)),
    ...command.dependsOn.map((name) => () => knownResource(world, name)),
    () => dependencyRefusal(world, command),
    () =>
      parameterRefusal(world, {
        resourceType,
        group: theGroup(world, group),
        dependsOn: dependenciesOf(world, command),
        parameters,
        self: null,
      }),
    () => serverRefusal(world, command),
    () => checkpointsRefusal(world, command),
  ]);
}

/**
 * Creates a resource from the New Resource wizard (E-26 to E-30, U-24, U-26) or from cluster.exe, which can
 * complete it with later commands (C-4). Creating a System Attendant also creates the other EVS resources
 * (E-12 to E-17).
 */
export const createResource: CommandSpec<CreateResource> = {
  type: 'createResource',
  writesDatabase: true,
  schema: () =>
    z.strictObject({
      ...newResourceFields,
      group: z.string(),
      incomplete: z.optional(z.boolean()),
      ...deskField,
    }),
  place: 'Cluster Administrator ▸ File ▸ New ▸ Resource',
  prompt: 'cluster res <resource> /create /group:<group> /type:"<type>"',
  query,
  execute(tx, command) {
    const group = theGroup(tx.world, command.group);
    const dependsOn: ResourceId[] = command.dependsOn.map((name) => theResource(tx.world, name).id);
    const id = addResource(tx, {
      name: command.resource,
      description: command.description,
      resourceType: command.resourceType,
      group: group.id,
      dependsOn,
      possibleOwners: command.possibleOwners.map((node) => theNode(tx.world, node).id),
      separateMonitor: command.separateMonitor,
      parameters: storedParameters(tx.world, command.parameters),
    });
    for (const key of command.checkpoints ?? []) addCheckpoint(tx, id, key);
    if (command.resourceType !== attendantType) return;
    const name = dependsOn
      .map((dependency) => tx.get('resource', dependency).parameters.networkName)
      .find((value) => value !== undefined);
    buildVirtualServer(tx, tx.get('resource', id), group, must(name));
  },
};
