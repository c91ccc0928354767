import type { GroupView, NodeView } from '#cluster-view';
import type {
  GroupState,
  InterfaceState,
  NetworkState,
  NlbHostStatus,
  NodeState,
  ResourceState,
} from '#domain';
import type { WallTone } from '#rack/model';

export type ObjectState = NodeState | GroupState | ResourceState | NetworkState | InterfaceState;

export const stateTones: Readonly<Record<ObjectState, WallTone>> = {
  Up: 'good',
  Online: 'good',
  Paused: 'warning',
  Joining: 'warning',
  Pending: 'warning',
  'Online Pending': 'warning',
  'Offline Pending': 'warning',
  'Partially Online': 'warning',
  Partitioned: 'warning',
  Unreachable: 'warning',
  Down: 'alarm',
  Failed: 'alarm',
  Offline: 'idle',
  Unavailable: 'idle',
  Unknown: 'idle',
};

export const hostTones: Readonly<Record<NlbHostStatus, WallTone>> = {
  converged: 'good',
  converging: 'warning',
  draining: 'warning',
  stopped: 'idle',
  suspended: 'idle',
  misconfigured: 'alarm',
  unreachable: 'alarm',
};

/** A group on a failed node is still reported as online, but it is not working. */
export function getGroupTone(group: GroupView, owner: NodeView | undefined): WallTone {
  return owner?.isSilent === true ? 'alarm' : stateTones[group.state];
}
