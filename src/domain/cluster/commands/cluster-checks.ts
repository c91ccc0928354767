import { must, type Refusal, refuseIf } from '../../core/checks.ts';
import type { ReasonCode } from '../../core/reasons.ts';
import { groupNamed, nodeNamed, resourceNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { knownNode } from '../../windows/commands/computer-checks.ts';
import { servingMembers } from '../connectivity.ts';
import { resourceTypeNamed } from '../resources/resource-types.ts';
import { nodeState } from '../states.ts';
import type { Group, Resource } from '../world.ts';

/** Rejects the command unless a cluster exists and at least one member responds. */
export function clusterAnswers(world: World): Refusal {
  return (
    refuseIf(world.cluster === null, 'cluster.none') ??
    refuseIf(servingMembers(world).length === 0, 'cluster.unreachable')
  );
}

export function memberNode(world: World, name: string): Refusal {
  return (
    knownNode(world, name) ??
    refuseIf(nodeNamed(world, name)?.clusterMember !== true, 'node.notMember', { node: name })
  );
}

/** Rejects the command with `reason` unless the node is in one of `states`. */
export function nodeIn(world: World, name: string, states: readonly string[], reason: ReasonCode): Refusal {
  const node = nodeNamed(world, name);
  return refuseIf(node === undefined || !states.includes(nodeState(world, node.id)), reason, { node: name });
}

/** Requires the group's owner to be up. A paused node cannot bring resources online (N-8). */
export function ownerIsUp(world: World, group: Group): Refusal {
  const { name, id } = must(world.entities.node[group.owner]);
  const isPaused = nodeState(world, id) === 'Paused';
  return nodeIn(world, name, ['Up'], isPaused ? 'node.pausedCannotOnline' : 'node.notUp');
}

export function knownGroup(world: World, name: string): Refusal {
  return refuseIf(groupNamed(world, name) === undefined, 'group.unknown', { group: name });
}

export function knownResource(world: World, name: string): Refusal {
  return refuseIf(resourceNamed(world, name) === undefined, 'resource.unknown', { resource: name });
}

export function knownResourceType(world: World, resourceType: string): Refusal {
  const known = resourceTypeNamed(world, resourceType) !== undefined;
  return refuseIf(!known, 'resource.typeUnknown', { resourceType });
}

/** Returns the group that a validated command names. Throws if it does not exist. */
export const theGroup = (world: World, name: string): Group => must(groupNamed(world, name));

/** Returns the resource that a validated command names. Throws if it does not exist. */
export const theResource = (world: World, name: string): Resource => must(resourceNamed(world, name));
