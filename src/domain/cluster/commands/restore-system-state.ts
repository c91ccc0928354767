import { z } from 'zod/mini';
import { judge, must, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec, FieldsOf } from '../../core/command-spec.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { backupNumbered, canReadMedia } from '../../windows/backups.ts';
import { noJob, runningNode, theNode } from '../../windows/commands/computer-checks.ts';
import { startJob } from '../../windows/jobs.ts';
import type { JobOf } from '../../windows/world.ts';
import { putSavedComputer } from '../saved-computer.ts';
import { isActive } from '../states.ts';

/** `backup` is the number of the backup set to restore. */
export interface RestoreSystemState {
  readonly type: 'restoreSystemState';
  readonly node: string;
  readonly backup: number;
}

function missingPart(world: World, { node: name, backup }: FieldsOf<RestoreSystemState>): Refusal {
  const node = theNode(world, name);
  const set = backupNumbered(node, backup);
  return (
    refuseIf(set === undefined, 'backup.unknown', { node: name }) ??
    refuseIf(!canReadMedia(world, node, must(set)), 'restore.mediaUnreachable', { media: must(set).media }) ??
    refuseIf(isActive(world, node.id), 'node.serviceRunning', { node: name })
  );
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    restoreSystemState: FieldsOf<RestoreSystemState>;
  }
}

/**
 * Restores the registry, domain membership and network connections, but not installed programs. A
 * restart completes the restore.
 */
export function finishRestoreSystemState(tx: Tx, job: JobOf<'restoreSystemState'>): string | null {
  const command = job.payload;
  const missing = missingPart(tx.world, command);
  if (missing !== null) return missing.reason;
  const node = theNode(tx.world, command.node);
  const { saved, contents } = must(backupNumbered(node, command.backup));
  const { windowsComponents, exchange, goexchange } = node;
  const { goexchange: _saved, ...state } = saved.node;
  const programs = { windowsComponents, exchange, ...(goexchange === undefined ? {} : { goexchange }) };
  // A backup without the cluster database cannot restore a missing cluster configuration.
  const knows = contents.includes('clusterDatabase') || node.lacksConfiguration !== true;
  const row = { ...state, ...programs, lacksConfiguration: !knows };
  putSavedComputer(tx, node, { ...saved, node: row });
  tx.emit('backup.restored', node.id, { node: node.name, backupKind: 'systemState' });
  return null;
}

/** Restores a System State backup while Windows is running. */
export const restoreSystemState: CommandSpec<RestoreSystemState> = {
  type: 'restoreSystemState',
  schema: () =>
    z.strictObject({ node: z.string().check(z.minLength(1)), backup: z.int().check(z.nonnegative()) }),
  place: 'Backup ▸ Restore and Manage Media ▸ Start Restore',
  query(world, command) {
    const verdict = judge([
      () => runningNode(world, command.node),
      () => missingPart(world, command),
      () => noJob(world, command.node),
    ]);
    return verdict.ok ? { ...verdict, simSeconds: world.timing.restoreSystemStateMs / 1000 } : verdict;
  },
  execute(tx, { type: _type, ...fields }) {
    startJob(
      tx,
      'restoreSystemState',
      theNode(tx.world, fields.node).id,
      tx.world.timing.restoreSystemStateMs,
      ['restore.readMedia', 'restore.systemState', 'restore.finish'],
      fields,
    );
  },
};
