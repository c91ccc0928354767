import { assertDefined, type CheckResult, rejectIf, withErrorCode } from '../../core/checks.ts';
import { getGenerationRules } from '../../core/generation.ts';
import type { NodeId, ResourceId } from '../../core/ids.ts';
import type { ErrorCodes } from '../../core/protocol.ts';
import type { World } from '../../core/world.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { findWitnessResource } from '../dynamic-quorum/state.ts';
import { findMissingDependencyType, getResourceConfig } from '../resources/completeness.ts';
import { groupState, isResourcePending, isResourceStopped, resourceState } from '../states.ts';
import type { Resource } from '../world.ts';
import {
  checkNodeIsMember,
  checkResourceExists,
  getResourceByName,
  unlessInSetup,
} from './cluster-checks.ts';

/** Changes to a resource's possible owners and dependencies. Either list can be replaced or edited. */
export interface ResourceListChanges {
  readonly possibleOwners?: string[];
  readonly addOwner?: string[];
  readonly removeOwner?: string[];
  readonly dependsOn?: string[];
  readonly addDependency?: string[];
  readonly removeDependency?: string[];
}

export const resourceListErrorCodes: ErrorCodes = {
  'owner.alreadyPossible': 5010,
  'owner.notListed': 5042,
  'owner.inUse': 5023,
  'resource.dependencyExists': 5003,
  'resource.dependencyUnknown': 5002,
  'resource.cycle': 1059,
  'resource.otherGroup': { 3: 87 },
  'resource.providerStopped': 5019,
  'quorum.noDependencies': 5069,
};

const edit = <Id>(list: readonly Id[], added: readonly Id[], removed: readonly Id[]): readonly Id[] => [
  ...new Set([...list.filter((id) => !removed.includes(id)), ...added]),
];

/** Returns the possible owners after validated changes. */
export function getChangedOwners(
  world: World,
  row: Resource,
  changes: ResourceListChanges,
): readonly NodeId[] {
  const toIds = (names: readonly string[] = []) => names.map((name) => getNodeByName(world, name).id);
  const list = changes.possibleOwners === undefined ? row.possibleOwners : toIds(changes.possibleOwners);
  return edit(list, toIds(changes.addOwner), toIds(changes.removeOwner));
}

/** Returns the dependencies after validated changes. */
export function getChangedDependencies(
  world: World,
  row: Resource,
  changes: ResourceListChanges,
): readonly ResourceId[] {
  const toIds = (names: readonly string[] = []) => names.map((name) => getResourceByName(world, name).id);
  const list = changes.dependsOn === undefined ? row.dependsOn : toIds(changes.dependsOn);
  return edit(list, toIds(changes.addDependency), toIds(changes.removeDependency));
}

function checkEach<T>(items: readonly T[] | undefined, check: (item: T) => CheckResult): CheckResult {
  for (const item of items ?? []) {
    const rejection = check(item);
    if (rejection !== null) return rejection;
  }
  return null;
}

/** The current owner cannot be removed while it runs the resource (CM-27). */
function checkRemainingOwners(world: World, row: Resource, owners: readonly NodeId[]): CheckResult {
  const group = assertDefined(world.entities.group[row.group]);
  const isInUse = getGenerationRules(world).protocol.pinsOwnerOfActiveGroup
    ? groupState(world, group) !== 'Offline'
    : !isResourceStopped(world, row.id);
  const isRemoved = row.possibleOwners.includes(group.owner) && !owners.includes(group.owner);
  const node = world.entities.node[group.owner]?.name ?? '';
  return (
    rejectIf(owners.length === 0, 'possibleOwners.empty', { resource: row.name }) ??
    unlessInSetup(world, rejectIf(isRemoved && isInUse, 'owner.inUse', { node, group: group.name }))
  );
}

/** Checks changes to the possible owners (CM-25 to CM-28). */
export function checkOwnerChanges(world: World, row: Resource, changes: ResourceListChanges): CheckResult {
  const { possibleOwners, addOwner, removeOwner } = changes;
  if ((possibleOwners ?? addOwner ?? removeOwner) === undefined) return null;
  const isListed = (node: string) => row.possibleOwners.includes(getNodeByName(world, node).id);
  const resource = row.name;
  return (
    checkEach([possibleOwners ?? [], addOwner ?? [], removeOwner ?? []].flat(), (node) =>
      checkNodeIsMember(world, node),
    ) ??
    checkEach(addOwner, (node) => rejectIf(isListed(node), 'owner.alreadyPossible', { node, resource })) ??
    checkEach(removeOwner, (node) => rejectIf(!isListed(node), 'owner.notListed', { node, resource })) ??
    checkRemainingOwners(world, row, getChangedOwners(world, row, changes))
  );
}

/** Whether `from` is `to` or depends on it transitively. */
function dependsTransitively(world: World, from: ResourceId, to: ResourceId): boolean {
  return (
    from === to ||
    assertDefined(world.entities.resource[from]).dependsOn.some((next) =>
      dependsTransitively(world, next, to),
    )
  );
}

/** Checks a new dependency (CM-21 to CM-23, R-21, Q-22). */
function checkNewProvider(world: World, row: Resource, provider: Resource): CheckResult {
  const params = { resource: row.name, provider: provider.name };
  const isOnline = (id: ResourceId) => resourceState(world, id) === 'Online';
  const canChangeOnline = getGenerationRules(world).protocol.changesDependenciesOnline && isOnline(row.id);
  return (
    withErrorCode(87, rejectIf(provider.id === row.id, 'resource.cycle', { resource: row.name })) ??
    rejectIf(
      row.id === (world.cluster?.quorumResource ?? findWitnessResource(world)?.id),
      'quorum.noDependencies',
    ) ??
    withErrorCode(
      5019,
      rejectIf(!isResourceStopped(world, row.id) && !canChangeOnline, 'resource.notOffline', {
        resource: row.name,
      }),
    ) ??
    rejectIf(provider.group !== row.group, 'resource.otherGroup', { resource: provider.name }) ??
    rejectIf(dependsTransitively(world, provider.id, row.id), 'resource.cycle', { resource: row.name }) ??
    rejectIf(isOnline(row.id) && !isOnline(provider.id), 'resource.providerStopped', params)
  );
}

/** Checks either end of a dependency that is being removed (CM-24). */
function checkStoppedForRemoval(world: World, { id, name }: Resource): CheckResult {
  const isAllowed = getGenerationRules(world).protocol.changesDependenciesOnline
    ? !isResourcePending(world, id)
    : isResourceStopped(world, id);
  return rejectIf(!isAllowed, 'resource.notOffline', { resource: name });
}

/** An incomplete resource may stay incomplete (C-4), but a complete one must keep its required dependencies. */
function checkRequiredProviders(world: World, row: Resource, dependsOn: readonly Resource[]): CheckResult {
  const config = getResourceConfig(world, row);
  const missing =
    findMissingDependencyType(config) === undefined
      ? findMissingDependencyType({ ...config, dependsOn })
      : undefined;
  return rejectIf(missing !== undefined, 'resource.dependencyMissing', { resourceType: missing ?? '' });
}

function checkNewDependencyList(world: World, row: Resource, ids: readonly ResourceId[]): CheckResult {
  const toRows = (list: readonly ResourceId[]) => list.flatMap((id) => world.entities.resource[id] ?? []);
  const added = toRows(ids.filter((id) => !row.dependsOn.includes(id)));
  const removed = toRows(row.dependsOn.filter((id) => !ids.includes(id)));
  return (
    checkEach(added, (provider) => checkNewProvider(world, row, provider)) ??
    checkEach(removed, () => checkStoppedForRemoval(world, row)) ??
    checkRequiredProviders(world, row, toRows(ids)) ??
    unlessInSetup(
      world,
      checkEach(removed, (provider) => checkStoppedForRemoval(world, provider)),
    )
  );
}

/** Checks changes to the dependencies (CM-20 to CM-24). */
export function checkDependencyChanges(
  world: World,
  row: Resource,
  changes: ResourceListChanges,
): CheckResult {
  const { dependsOn, addDependency, removeDependency } = changes;
  if ((dependsOn ?? addDependency ?? removeDependency) === undefined) return null;
  const isListed = (name: string) => row.dependsOn.includes(getResourceByName(world, name).id);
  const resource = row.name;
  return (
    checkEach([dependsOn ?? [], addDependency ?? [], removeDependency ?? []].flat(), (name) =>
      checkResourceExists(world, name),
    ) ??
    checkEach(addDependency, (provider) =>
      rejectIf(isListed(provider), 'resource.dependencyExists', { resource, provider }),
    ) ??
    checkEach(removeDependency, (provider) =>
      rejectIf(!isListed(provider), 'resource.dependencyUnknown', { resource, provider }),
    ) ??
    checkNewDependencyList(world, row, getChangedDependencies(world, row, changes))
  );
}
