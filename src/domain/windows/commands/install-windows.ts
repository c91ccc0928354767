import { z } from 'zod/mini';
import { computerChartId } from '../../core/charts.ts';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Reason } from '../../core/reasons.ts';
import { rows, sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { wipeComputer } from '../clean-install.ts';
import { computerState } from '../computers.ts';
import { findControllerByName } from '../directory/controllers.ts';
import { windowsEditions } from '../editions.ts';
import { startJob } from '../jobs.ts';
import type { JobOf, JobStep, WindowsEdition } from '../world.ts';
import { checkNetbiosName, checkNodeExists, checkNoRunningJob, getNodeByName } from './computer-checks.ts';

/** The values entered in Windows Setup. `password` is for the local Administrator account. */
export interface InstallWindows {
  readonly type: 'installWindows';
  readonly node: string;
  readonly edition: WindowsEdition;
  readonly name: string;
  readonly workgroup: string;
  readonly password: string;
}

/** Checks that the server has booted from CD or is running Windows, and is not a cluster member. */
function checkSetupCanRun(world: World, name: string): CheckResult {
  const node = getNodeByName(world, name);
  const state = computerState(world, node.id);
  return (
    rejectIf(state !== 'setup' && state !== 'running', 'node.notRunning', { node: name }) ??
    rejectIf(node.clusterMember, 'windows.stillMember', { node: name })
  );
}

/** Checks that no other computer, domain controller or cluster uses the name (L-54). */
function checkComputerNameAvailable(world: World, node: string, newName: string): CheckResult {
  const taken =
    rows(world, 'node').some((other) => sameName(other.name, newName) && !sameName(other.name, node)) ||
    rows(world, 'job').some(
      ({ jobKind, state, payload }) =>
        jobKind === 'installWindows' && state === 'running' && sameName(payload.name, newName),
    ) ||
    findControllerByName(world, newName) !== undefined ||
    (world.cluster !== null && sameName(world.cluster.name, newName));
  return rejectIf(taken, 'name.taken', { name: newName });
}

/** Applies the computer name rules to a workgroup name, and identifies the field in any rejection. */
function checkWorkgroupName(workgroup: string): CheckResult {
  const rejection = checkNetbiosName(workgroup);
  return rejection === null ? null : { ...rejection, params: { ...rejection.params, field: 'workgroup' } };
}

function warningsOf(world: World, { node, password }: InstallWindows): readonly Reason[] {
  const warnings: Reason[] = [];
  if (getNodeByName(world, node).edition !== 'none')
    warnings.push({ reason: 'windows.replaced', params: { node } });
  if (password === '') warnings.push({ reason: 'windows.noPassword', params: { node } });
  return warnings;
}

const setupSteps: readonly JobStep[] = [
  'windows.formatting',
  'windows.copyFiles',
  'windows.collecting',
  'windows.installing',
  'windows.finishing',
];

interface SetupPayload {
  readonly edition: WindowsEdition;
  readonly name: string;
  readonly workgroup: string;
}

declare module '../world.ts' {
  interface JobPayloads {
    installWindows: SetupPayload;
  }
}

/** Completes Setup and boots the new installation, which is in a workgroup and configured for DHCP. */
export function finishInstallWindows(tx: Tx, job: JobOf<'installWindows'>): null {
  const { edition, name, workgroup } = job.payload;
  tx.patch('node', job.node, { edition, name, workgroup });
  tx.emit('windows.installed', job.node, { node: name, edition });
  tx.ask(computerChartId(job.node), { type: 'SETUP_DONE' });
  return null;
}

/** Performs a clean installation of Windows from CD, erasing any existing one (L-1 to L-4, L-45). */
export const installWindows: CommandSpec<InstallWindows> = {
  type: 'installWindows',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      edition: z.enum(windowsEditions),
      name: z.string(),
      workgroup: z.string(),
      password: z.string(),
    }),
  prompt: 'winnt32.exe',
  query(world, command) {
    const { node, edition, name, workgroup } = command;
    const result = runChecks([
      () => checkNodeExists(world, node),
      () => checkSetupCanRun(world, node),
      () => rejectIf(world.windowsCds?.includes(edition) !== true, 'windows.noCd', { edition }),
      () => checkNetbiosName(name),
      () => checkComputerNameAvailable(world, node, name),
      () => checkWorkgroupName(workgroup),
    ]);
    if (!result.ok) return result;
    const simSeconds = (world.timing.installWindowsMs + world.timing.bootMs) / 1000;
    return checkNoRunningJob(world, node) ?? { ok: true, warnings: warningsOf(world, command), simSeconds };
  },
  execute(tx, { node: name, edition, name: newName, workgroup }) {
    const node = getNodeByName(tx.world, name);
    const wasRunning = computerState(tx.world, node.id) === 'running';
    const payload: SetupPayload = { edition, name: newName, workgroup };
    wipeComputer(tx, node);
    startJob(tx, 'installWindows', node.id, tx.world.timing.installWindowsMs, setupSteps, { ...payload });
    if (wasRunning) tx.ask(computerChartId(node.id), { type: 'SETUP' });
  },
};
