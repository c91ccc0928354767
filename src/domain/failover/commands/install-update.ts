import { z } from 'zod/mini';
import { seconds } from '#kernel';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import {
  checkNodeRunning,
  checkNoRunningJob,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';
import { restartComputer } from '../../windows/commands/restart-computer.ts';
import { startJob } from '../../windows/jobs.ts';
import type { JobOf } from '../../windows/world.ts';

export interface InstallUpdate {
  readonly type: 'installUpdate';
  readonly node: string;
  /** Whether Windows restarts as soon as the update is installed. */
  readonly restart?: boolean;
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    installUpdate: CommandPayload<InstallUpdate>;
  }
}

/** The month's cumulative update. Its package is in `C:\Updates` on every server, and its number is fictitious. */
export const CUMULATIVE_UPDATE_ID = 'KB5099001';

const DURATION_SECONDS = 180; // [SIM]

export const getUpdateStatus = (world: World, node: string): 'missing' | 'pendingRestart' | 'installed' =>
  findNodeByName(world, node)?.cumulativeUpdate ?? 'missing';

export function finishInstallUpdate(tx: Tx, { node, payload }: JobOf<'installUpdate'>): null {
  tx.patch('node', node, { cumulativeUpdate: 'pendingRestart' });
  if (payload.restart === true) restartComputer.execute(tx, { type: 'restartComputer', node: payload.node });
  return null;
}

/** Starts a job that installs the cumulative update, which takes effect at the next restart (WS-56). */
export const installUpdate: CommandSpec<InstallUpdate> = {
  type: 'installUpdate',
  generation: 'current',
  prompt: `wusa C:\\Updates\\${CUMULATIVE_UPDATE_ID}.msu /quiet [/norestart]`,
  schema: () => z.strictObject({ node: z.string(), restart: z.optional(z.boolean()) }),
  query(world, { node }) {
    const result = runChecks([
      () => checkNodeRunning(world, node),
      () => rejectIf(getUpdateStatus(world, node) !== 'missing', 'update.installed', { node }),
      () => checkNoRunningJob(world, node),
    ]);
    return result.ok ? { ...result, simSeconds: DURATION_SECONDS } : result;
  },
  execute(tx, { type: _type, ...payload }) {
    const { id } = getNodeByName(tx.world, payload.node);
    startJob(tx, 'installUpdate', id, seconds(DURATION_SECONDS), ['windows.copyFiles'], payload);
  },
};
