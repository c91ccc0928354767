import type { NodeId } from '../../core/ids.ts';
import { isBlockedByFirewall } from '../../core/network-environment.ts';
import type { World } from '../../core/world.ts';
import { listOperationalMemberIds } from '../connectivity.ts';
import { clockSkewPreventsJoin } from './clock-skew.ts';
import { isClusterAuthenticationBroken } from './service-logon.ts';

/**
 * Whether the cluster runs with `/fixquorum`, or with a forced quorum that excludes the node.
 */
function isExcludedByStartMode(world: World, node: NodeId): boolean {
  const { startMode, forcedNodes } = world.cluster ?? { startMode: 'normal', forcedNodes: [] };
  return startMode === 'fixQuorum' || (startMode === 'forceQuorum' && !forcedNodes.includes(node));
}

/** Whether a firewall blocks RPC to every member that could sponsor the node (K-19). */
const isRpcBlocked = (world: World, node: NodeId): boolean =>
  world.surroundings.firewall !== undefined &&
  listOperationalMemberIds(world).every(
    (other) => other === node || isBlockedByFirewall(world.surroundings, 'rpc', node, other),
  );

/** Whether the node cannot join the cluster, even though a member responds to its heartbeats. */
export const isJoinBarred = (world: World, node: NodeId): boolean =>
  isExcludedByStartMode(world, node) ||
  isRpcBlocked(world, node) ||
  clockSkewPreventsJoin(world, node) ||
  isClusterAuthenticationBroken(world);
