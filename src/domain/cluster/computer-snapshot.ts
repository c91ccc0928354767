import { nicId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { findClusterServiceAccount } from '../windows/accounts.ts';
import { nicsOf } from '../windows/computers.ts';
import type { BackupContent, BackupKind, ComputerNode, SavedComputer } from '../windows/world.ts';
import { quorumResource } from './members.ts';
import { isRunningAsClusterMember } from './states.ts';

/** Captures the computer's local state for a backup. Shared disks are excluded. */
export function snapshotComputer(world: World, node: ComputerNode): SavedComputer {
  const { backups: _backups, ...row } = node;
  const current = node.clusterMember ? findClusterServiceAccount(world)?.password : undefined;
  const servicePassword = node.servicePasswordStale ? node.storedServicePassword : current;
  return {
    node: row,
    connections: nicsOf(world, node),
    ...(servicePassword === undefined ? {} : { servicePassword }),
  };
}

/**
 * Lists the contents of a backup. It includes the cluster database only if the Cluster service is
 * running, and the quorum log only on the quorum owner.
 */
export function listBackupContents(
  world: World,
  node: ComputerNode,
  kind: BackupKind,
): readonly BackupContent[] {
  const quorum = quorumResource(world);
  const owner = quorum === undefined ? undefined : world.entities.group[quorum.group]?.owner;
  const serves = isRunningAsClusterMember(world, node.id);
  return [
    'systemState',
    ...(serves ? (['clusterDatabase'] as const) : []),
    ...(serves && owner === node.id ? (['quorumLog'] as const) : []),
    ...(kind === 'asr' ? (['services', 'systemFiles'] as const) : []),
  ];
}

/**
 * Restores a computer from a backup. Its membership and paused state keep their current values. If the backup
 * disagrees about membership, the node's configuration is marked as stale or missing (A-7, A-15, N-28).
 */
export function restoreComputerSnapshot(
  tx: Tx,
  current: ComputerNode,
  { node, connections, servicePassword }: SavedComputer,
): void {
  const {
    startMode: _mode,
    forcedNodes: _forced,
    lacksConfiguration: _lacks,
    clusterDatabase,
    systemDisk: _disk,
    clockOffsetMs: _clock,
    storedServicePassword: _stored,
    ...row
  } = node;
  const sameNode =
    node.clusterMember && node.nodeNumber === current.nodeNumber && node.lacksConfiguration !== true;
  const password = findClusterServiceAccount(tx.world)?.password;
  const isStale = current.clusterMember && servicePassword !== undefined && servicePassword !== password;
  tx.put('node', current.id, {
    ...row,
    startMode: 'normal',
    clusterMember: current.clusterMember,
    nodeNumber: current.nodeNumber,
    paused: current.paused,
    servicePasswordStale: isStale,
    ...(isStale ? { storedServicePassword: servicePassword } : {}),
    staleConfiguration: !current.clusterMember && (node.clusterMember || node.staleConfiguration),
    ...(current.clusterMember && !sameNode ? { lacksConfiguration: true } : {}),
    ...(current.clusterMember && sameNode && clusterDatabase !== undefined ? { clusterDatabase } : {}),
    ...(current.clockOffsetMs === undefined ? {} : { clockOffsetMs: current.clockOffsetMs }),
    ...(current.backups === undefined ? {} : { backups: current.backups }),
  });
  const teamed = connections.flatMap(({ port, team = [] }) => team.filter((each) => each !== port));
  for (const port of teamed) if (tx.find('nic', nicId(port)) !== undefined) tx.remove('nic', nicId(port));
  for (const nic of connections) tx.put('nic', nic.id, nic);
}
