// Conditions on where groups would fail over to. They read the settings, whichever nodes are up.
import { selectFailoverCandidates } from '../cluster/groups/target-choice.ts';
import { listClusterNodes } from '../cluster/members.ts';
import { listGroupPossibleOwners } from '../cluster/resources/resources.ts';
import type { Group } from '../cluster/world.ts';
import type { NodeId } from '../core/ids.ts';
import { findGroupByName, findNodeByName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { type MissingParts, missingUnless } from './objectives/missing-part.ts';
import type { Predicate } from './predicate.ts';
import type { ConditionItemStatus } from './step-prerequisites.ts';

type FailoverPolicy = Extract<
  Predicate,
  { kind: 'failoverRing' | 'failoverSpread' | 'failoverToPassive' | 'randomFailover' }
>;

const listNodeIds = (world: World): readonly NodeId[] => listClusterNodes(world).map(({ id }) => id);

/** Lists the nodes that could take over the group if only `failed` were down (P-14, P-16, P-20). */
function listTargets(
  world: World,
  group: Group,
  failed: NodeId,
  repelling: readonly NodeId[] = [],
): readonly NodeId[] {
  const choice = selectFailoverCandidates({
    situation: 'nodeFailure',
    current: failed,
    preferred: group.preferredOwners,
    nodes: listNodeIds(world),
    available: listGroupPossibleOwners(world, group).filter((node) => node !== failed),
    repelling,
  });
  if (choice.kind === 'none') return [];
  return choice.kind === 'node' ? [choice.node] : choice.nodes;
}

/** Whether the group fails over from each node to the next one, and from the last to the first (T-6). */
const followsRing = (world: World, group: Group): boolean =>
  listNodeIds(world).every(
    (node, index, nodes) => listTargets(world, group, node).join() === nodes[(index + 1) % nodes.length],
  );

/** Whether any node can take over the group, and none is preferred (T-7). */
const failsOverAtRandom = (world: World, group: Group): boolean =>
  group.preferredOwners.length === 0 &&
  listGroupPossibleOwners(world, group).length === listNodeIds(world).length;

const sharesAntiAffinityClass = (group: Group, other: Group): boolean =>
  other.antiAffinityClasses.some((name) => group.antiAffinityClasses.includes(name));

/** Whether the group would fail over only to nodes that host none of the others (E-64, P-21). */
function failsOverToPassive(world: World, group: Group, others: readonly Group[]): boolean {
  const repelling = others.filter((other) => sharesAntiAffinityClass(group, other)).map(({ owner }) => owner);
  const targets = listTargets(world, group, group.owner, repelling);
  return targets.length > 0 && others.every(({ owner }) => !targets.includes(owner));
}

/** Whether the group has a target that none of the others would take if `failed` went down (T-8, P-21). */
function hasOwnTarget(world: World, group: Group, others: readonly Group[], failed: NodeId): boolean {
  const targets = listTargets(world, group, failed);
  const isKeptApart = (other: Group) =>
    sharesAntiAffinityClass(group, other) ||
    !listTargets(world, other, failed).some((node) => targets.includes(node));
  return targets.length > 0 && others.every(isKeptApart);
}

function followsPolicy(world: World, group: Group, policy: FailoverPolicy): boolean {
  if (policy.kind === 'failoverRing') return followsRing(world, group);
  if (policy.kind === 'randomFailover') return failsOverAtRandom(world, group);
  const others = policy.groups
    .flatMap((name) => findGroupByName(world, name) ?? [])
    .filter((other) => other !== group);
  if (policy.kind === 'failoverToPassive') return failsOverToPassive(world, group, others);
  const failed = findNodeByName(world, policy.node);
  return failed !== undefined && hasOwnTarget(world, group, others, failed.id);
}

/** Reports for each of a policy's groups whether it is configured as the policy requires. */
export const listPolicyCompliance = (world: World, policy: FailoverPolicy): readonly ConditionItemStatus[] =>
  policy.groups.map((name) => {
    const group = findGroupByName(world, name);
    return { name, isSatisfied: group !== undefined && followsPolicy(world, group, policy) };
  });

export const listPolicyGaps = (world: World, policy: FailoverPolicy): MissingParts =>
  listPolicyCompliance(world, policy).flatMap(({ name, isSatisfied }) =>
    missingUnless(isSatisfied, policy.kind, { group: name }),
  );
