import { chartStatePath, clusterServiceChartId } from '../../core/charts.ts';
import { assertDefined, type CheckResult, rejectIf } from '../../core/checks.ts';
import type { ReasonCode } from '../../core/reasons.ts';
import { findGroupByName, findNodeByName, findResourceByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { checkNodeExists } from '../../windows/commands/computer-checks.ts';
import { listOperationalMemberIds } from '../connectivity.ts';
import { findResourceTypeByName } from '../resources/resource-types.ts';
import { nodeState } from '../states.ts';
import type { Group, Resource } from '../world.ts';

const MAX_NAME_LENGTH = 255; // [SIM]

/** Rejects the command unless a cluster exists and at least one member responds. */
export function checkClusterReachable(world: World): CheckResult {
  return (
    rejectIf(world.cluster === null, 'cluster.none') ??
    rejectIf(listOperationalMemberIds(world).length === 0, 'cluster.unreachable')
  );
}

/** Waives a check for setup steps. See `Goal.isInSetup`. */
export const unlessInSetup = (world: World, check: CheckResult): CheckResult =>
  world.goal.isInSetup ? null : check;

export function checkNodeIsMember(world: World, name: string): CheckResult {
  return (
    checkNodeExists(world, name) ??
    rejectIf(findNodeByName(world, name)?.clusterMember !== true, 'node.notMember', { node: name })
  );
}

/** Rejects the command with `reason` unless the node is in one of `states`. */
export function checkNodeState(
  world: World,
  name: string,
  states: readonly string[],
  reason: ReasonCode,
): CheckResult {
  const node = findNodeByName(world, name);
  return rejectIf(node === undefined || !states.includes(nodeState(world, node.id)), reason, { node: name });
}

/** A stopping node still appears as a member, but cannot pause, resume, drain or change the quorum [SIM]. */
export function checkNodeNotStopping(world: World, name: string): CheckResult {
  const node = findNodeByName(world, name);
  const isStopping =
    node !== undefined && chartStatePath(world, clusterServiceChartId(node.id)) === 'stopping';
  return unlessInSetup(world, rejectIf(isStopping, 'node.stopping', { node: name }));
}

export function isNodePaused(world: World, name: string): boolean {
  const node = findNodeByName(world, name);
  return node !== undefined && nodeState(world, node.id) === 'Paused';
}

/** Requires the group's owner to be up. A paused node cannot bring resources online (N-8). */
export function checkOwnerIsUp(world: World, group: Group): CheckResult {
  const { name } = assertDefined(world.entities.node[group.owner]);
  return checkNodeState(
    world,
    name,
    ['Up'],
    isNodePaused(world, name) ? 'node.pausedCannotOnline' : 'node.notUp',
  );
}

/** Rejects a name that cannot be typed on a command line. The protocol allows any characters (CM-2). */
export function checkObjectName(name: string): CheckResult {
  return (
    rejectIf(name.trim() === '', 'name.empty') ??
    rejectIf(name.length > MAX_NAME_LENGTH, 'name.tooLong', { longest: MAX_NAME_LENGTH }) ??
    rejectIf(name.includes('"'), 'name.invalidCharacters', { name })
  );
}

export function checkGroupExists(world: World, name: string): CheckResult {
  return rejectIf(findGroupByName(world, name) === undefined, 'group.unknown', { group: name });
}

export function checkResourceExists(world: World, name: string): CheckResult {
  return rejectIf(findResourceByName(world, name) === undefined, 'resource.unknown', { resource: name });
}

export function checkResourceTypeExists(world: World, resourceType: string): CheckResult {
  const known = findResourceTypeByName(world, resourceType) !== undefined;
  return rejectIf(!known, 'resource.typeUnknown', { resourceType });
}

/** Returns the group that a validated command names. Throws if it does not exist. */
export const getGroupByName = (world: World, name: string): Group =>
  assertDefined(findGroupByName(world, name));

/** Returns the resource that a validated command names. Throws if it does not exist. */
export const getResourceByName = (world: World, name: string): Resource =>
  assertDefined(findResourceByName(world, name));
