import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { NodeId } from '../../core/ids.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { canReadMedia, findBackupByNumber } from '../../windows/backups.ts';
import {
  checkNodeRunning,
  checkNoRunningJob,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';
import { startJob } from '../../windows/jobs.ts';
import { isDiskVisible } from '../../windows/storage.ts';
import type { JobOf } from '../../windows/world.ts';
import { restoreComputerSnapshot } from '../computer-snapshot.ts';
import { quorumResource } from '../members.ts';
import { isRunningAsClusterMember } from '../states.ts';
import { isClusterStopped } from '../stopped-cluster.ts';

/** Restores a computer's System State from the backup set whose number is `backup`. */
export interface RestoreSystemState {
  readonly type: 'restoreSystemState';
  readonly node: string;
  readonly backup: number;
}

function checkRestorable(
  world: World,
  { node: name, backup }: CommandPayload<RestoreSystemState>,
): CheckResult {
  const node = getNodeByName(world, name);
  const set = findBackupByNumber(node, backup);
  return (
    rejectIf(set === undefined, 'backup.unknown', { node: name }) ??
    rejectIf(!canReadMedia(world, node, assertDefined(set)), 'restore.mediaUnreachable', {
      media: assertDefined(set).media,
    }) ??
    rejectIf(isRunningAsClusterMember(world, node.id), 'node.serviceRunning', { node: name })
  );
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    restoreSystemState: CommandPayload<RestoreSystemState>;
  }
}

/** Replaces a missing or corrupt quorum log while the cluster is stopped. */
function restoreQuorumLog(tx: Tx, node: NodeId): void {
  const log = tx.world.cluster?.quorumLog;
  const disk = quorumResource(tx.world)?.parameters.disk;
  if (
    log !== undefined &&
    disk !== undefined &&
    isClusterStopped(tx.world) &&
    isDiskVisible(tx.world, node, disk)
  )
    tx.patchCluster({ quorumLog: { ...log, state: 'good' } });
}

/**
 * Restores the registry, domain membership and network connections, but not installed programs. A
 * restart completes the restore.
 */
export function finishRestoreSystemState(tx: Tx, job: JobOf<'restoreSystemState'>): string | null {
  const command = job.payload;
  const rejection = checkRestorable(tx.world, command);
  if (rejection !== null) return rejection.reason;
  const node = getNodeByName(tx.world, command.node);
  const { saved, contents } = assertDefined(findBackupByNumber(node, command.backup));
  const { windowsComponents, exchange, goexchange } = node;
  const { goexchange: _saved, ...state } = saved.node;
  const programs = { windowsComponents, exchange, ...(goexchange === undefined ? {} : { goexchange }) };
  // A backup without the cluster database cannot restore a missing or damaged one.
  const hasConfiguration = contents.includes('clusterDatabase') || node.lacksConfiguration !== true;
  const clusterDatabase = contents.includes('clusterDatabase') ? undefined : node.clusterDatabase;
  const row = { ...state, ...programs, lacksConfiguration: !hasConfiguration, clusterDatabase };
  restoreComputerSnapshot(tx, node, { ...saved, node: row });
  if (contents.includes('quorumLog')) restoreQuorumLog(tx, node.id);
  tx.emit('backup.restored', node.id, { node: node.name, backupKind: 'systemState' });
  return null;
}

/** Restores a System State backup while Windows is running. */
export const restoreSystemState: CommandSpec<RestoreSystemState> = {
  type: 'restoreSystemState',
  schema: () =>
    z.strictObject({ node: z.string().check(z.minLength(1)), backup: z.int().check(z.nonnegative()) }),
  query(world, command) {
    const result = runChecks([
      () => checkNodeRunning(world, command.node),
      () => checkRestorable(world, command),
      () => checkNoRunningJob(world, command.node),
    ]);
    return result.ok ? { ...result, simSeconds: world.timing.restoreSystemStateMs / 1000 } : result;
  },
  execute(tx, { type: _type, ...fields }) {
    startJob(
      tx,
      'restoreSystemState',
      getNodeByName(tx.world, fields.node).id,
      tx.world.timing.restoreSystemStateMs,
      ['restore.readMedia', 'restore.systemState', 'restore.finish'],
      fields,
    );
  },
};
