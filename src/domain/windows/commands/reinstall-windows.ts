import { computerChartId } from '../../core/charts.ts';
import { runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { Tx } from '../../core/tx.ts';
import { createDefaultConnections } from '../clean-install.ts';
import { startJob } from '../jobs.ts';
import type { JobOf } from '../world.ts';
import { getNodeByName } from './computer-checks.ts';
import { checkReadyForTextSetup } from './text-setup-support.ts';

/** The command to reinstall Windows on `node` without restoring any configuration. */
export interface ReinstallWindows {
  readonly type: 'reinstallWindows';
  readonly node: string;
}

declare module '../world.ts' {
  interface JobPayloads {
    reinstallWindows: CommandPayload<ReinstallWindows>;
  }
}

/** Completes the reinstallation and boots Windows with no domain, IP, Exchange or cluster settings. */
export function finishReinstallWindows(tx: Tx, job: JobOf<'reinstallWindows'>): null {
  const node = getNodeByName(tx.world, String(job.payload.node));
  const { id, name, device, edition, clusterMember, nodeNumber, paused, backups, clockOffsetMs } = node;
  tx.put('node', id, {
    id,
    name,
    device,
    edition,
    domain: null,
    clusterMember,
    nodeNumber,
    paused,
    serviceAutomatic: true,
    startMode: 'normal',
    servicePasswordStale: false,
    staleConfiguration: false,
    windowsComponents: [],
    exchange: null,
    ...(clusterMember ? { lacksConfiguration: true } : {}),
    ...(backups === undefined ? {} : { backups }),
    ...(clockOffsetMs === undefined ? {} : { clockOffsetMs }),
  });
  createDefaultConnections(tx, id, tx.get('device', device));
  tx.emit('computer.reinstalled', id, { node: name });
  tx.ask(computerChartId(id), { type: 'SETUP_DONE' });
  return null;
}

/** Reinstalls Windows from CD with the same computer name, for recovery without an ASR set. */
export const reinstallWindows: CommandSpec<ReinstallWindows> = {
  type: 'reinstallWindows',
  schema: () => singleNameCommandSchema('node'),
  query(world, { node }) {
    const result = runChecks([() => checkReadyForTextSetup(world, node)]);
    return result.ok ? { ...result, simSeconds: world.timing.reinstallWindowsMs / 1000 } : result;
  },
  execute(tx, { node }) {
    const { id } = getNodeByName(tx.world, node);
    startJob(
      tx,
      'reinstallWindows',
      id,
      tx.world.timing.reinstallWindowsMs,
      ['reinstall.prepare', 'reinstall.formatDisk', 'reinstall.copyFiles', 'reinstall.configure'],
      { node },
    );
    tx.ask(computerChartId(id), { type: 'SETUP' });
  },
};
