import type { NodeId } from '../../core/ids.ts';
import { type FirewallTraffic, isBlockedByFirewall } from '../../core/network-environment.ts';
import type { World } from '../../core/world.ts';
import { listOperationalMemberIds } from '../connectivity.ts';
import { clockSkewPreventsJoin } from './clock-skew.ts';
import { quorumKind } from './quorum-kind.ts';
import { isClusterAuthenticationBroken } from './service-logon.ts';

/**
 * Whether the cluster runs with `/fixquorum`, or with a forced quorum that excludes the node.
 */
function isExcludedByStartMode(world: World, node: NodeId): boolean {
  const { startMode, forcedNodes } = world.cluster ?? { startMode: 'normal', forcedNodes: [] };
  return startMode === 'fixQuorum' || (startMode === 'forceQuorum' && !forcedNodes.includes(node));
}

/**
 * Whether a firewall separates the node from every member that could sponsor it. A join needs RPC (K-19), and
 * in a majority node set, it also needs the quorum shares (K-20).
 */
function isFirewalled(world: World, node: NodeId): boolean {
  if (world.surroundings.firewall === undefined) return false;
  const needed: readonly FirewallTraffic[] = quorumKind(world) === 'mns' ? ['rpc', 'names'] : ['rpc'];
  return listOperationalMemberIds(world).every(
    (other) =>
      other === node || needed.some((kind) => isBlockedByFirewall(world.surroundings, kind, node, other)),
  );
}

/** Whether the node cannot join the cluster, even though a member responds to its heartbeats. */
export const isJoinBarred = (world: World, node: NodeId): boolean =>
  isExcludedByStartMode(world, node) ||
  isFirewalled(world, node) ||
  clockSkewPreventsJoin(world, node) ||
  isClusterAuthenticationBroken(world);
