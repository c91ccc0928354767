import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { Reason } from '../../core/reasons.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { startJob } from '../jobs.ts';
import type { JobOf, ServicePack } from '../world.ts';
import { checkNodeRunning, checkNoRunningJob, getNodeByName } from './computer-checks.ts';

export interface InstallServicePack {
  readonly type: 'installServicePack';
  readonly node: string;
  readonly pack: ServicePack;
}

/** A service pack takes half as long to install as Windows [SIM]. */
const durationMs = ({ timing }: World): number => Math.trunc(timing.installWindowsMs / 2);

/** Returns the service pack level, including one that is pending a restart, or 0 if there is none. */
function servicePackLevel(world: World, name: string): number {
  const { servicePack, servicePackAfterRestart } = getNodeByName(world, name);
  return servicePackAfterRestart ?? servicePack ?? 0;
}

/** Warns if the node owns groups. They should be moved first, because it must be restarted (E-76). */
function warningsOf(world: World, name: string): readonly Reason[] {
  const { id } = getNodeByName(world, name);
  const groups = rows(world, 'group').filter(({ owner }) => owner === id).length;
  return groups === 0 ? [] : [{ reason: 'servicePack.ownsGroups', params: { node: name, groups } }];
}

declare module '../world.ts' {
  interface JobPayloads {
    installServicePack: CommandPayload<InstallServicePack>;
  }
}

/** Completes the installation. The service pack takes effect at the next restart. */
export function finishInstallServicePack(tx: Tx, job: JobOf<'installServicePack'>): null {
  const pack = job.payload.pack as ServicePack;
  tx.patch('node', job.node, { servicePackAfterRestart: pack });
  tx.emit('windows.servicePackInstalled', job.node, { node: tx.get('node', job.node).name, pack });
  return null;
}

/**
 * Installs a Windows Server 2003 service pack from an available CD. All nodes should be updated to the same
 * level, one at a time (E-76, F-30).
 */
export const installServicePack: CommandSpec<InstallServicePack> = {
  type: 'installServicePack',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      pack: z.union([z.literal(1), z.literal(2)]),
    }),
  query(world, { node, pack }) {
    const result = runChecks([
      () => checkNodeRunning(world, node),
      () => rejectIf(world.servicePacks?.includes(pack) !== true, 'servicePack.noCd', { pack }),
      () =>
        rejectIf(servicePackLevel(world, node) >= pack, 'servicePack.alreadyThere', {
          node,
          pack: servicePackLevel(world, node),
        }),
    ]);
    if (!result.ok) return result;
    const simSeconds = durationMs(world) / 1000;
    return checkNoRunningJob(world, node) ?? { ok: true, warnings: warningsOf(world, node), simSeconds };
  },
  execute(tx, { node, pack }) {
    startJob(
      tx,
      'installServicePack',
      getNodeByName(tx.world, node).id,
      durationMs(tx.world),
      ['servicePack.inspect', 'servicePack.backUp', 'servicePack.copyFiles', 'servicePack.finish'],
      { node, pack },
    );
  },
};
