import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { CommandResult, Reason } from '../../core/reasons.ts';
import { rows } from '../../core/tables.ts';
import type { TimingProfile } from '../../core/timing.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import {
  checkNodeRunning,
  checkNoRunningJob,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';
import { checkLocalAdmin, checkUserInGroups } from '../../windows/commands/permission-checks.ts';
import type { Directory } from '../../windows/directory/world.ts';
import { startJob } from '../../windows/jobs.ts';
import { canReachDomainController } from '../../windows/network.ts';
import type { DomainAdministratorGroup } from '../../windows/principals.ts';
import { domainPrincipalExists, normalizePrincipalName } from '../../windows/security.ts';
import type { Job, JobStep } from '../../windows/world.ts';

/** The settings that differ between ForestPrep and DomainPrep (E-39b). */
export interface DirectoryPrepConfig {
  readonly kind: 'prepareForest' | 'prepareDomain';
  readonly prompt: string;
  /** The directory flag that is set on success. */
  readonly sets: keyof Pick<Directory, 'forestPrepared' | 'domainPrepared'>;
  readonly duration: keyof Pick<TimingProfile, 'prepareForestMs' | 'prepareDomainMs'>;
  readonly steps: readonly JobStep[];
  /** An extra precondition, checked after the domain membership, connectivity and permission checks. */
  readonly first: (world: World) => CheckResult;
  /** The domain groups that the logged-on user must belong to. */
  readonly groups: readonly DomainAdministratorGroup[];
  /** Applies any additional changes on success. */
  readonly finish?: (tx: Tx, command: DirectoryPrepCommand) => void;
}

/** A ForestPrep or DomainPrep command that runs on `node`. */
export interface DirectoryPrepCommand {
  readonly type: DirectoryPrepConfig['kind'];
  readonly node: string;
  readonly administrator?: string;
}

/** Checks that no other computer is running ForestPrep or DomainPrep. */
function checkNoConcurrentPrep(world: World, nodeName: string): CheckResult {
  const other = rows(world, 'job').find(
    ({ jobKind, state, node }) =>
      state === 'running' &&
      (jobKind === 'prepareForest' || jobKind === 'prepareDomain') &&
      node !== getNodeByName(world, nodeName).id,
  );
  const node = other === undefined ? '' : (world.entities.node[other.node]?.name ?? '');
  return rejectIf(other !== undefined, 'exchange.otherNodePreparing', { node });
}

/**
 * Checks that the account named as the first Exchange administrator exists. The account is ignored if
 * ForestPrep has already run (E-35).
 */
function checkAdministratorAccount(world: World, administrator: string | undefined): CheckResult {
  if (administrator === undefined || world.directory.forestPrepared) return null;
  const account = normalizePrincipalName(world, administrator);
  return rejectIf(!domainPrincipalExists(world, account), 'account.unknown', { account });
}

function validateDirectoryPrep(
  world: World,
  { node, administrator }: { readonly node: string; readonly administrator?: string },
  { first, groups }: DirectoryPrepConfig,
): CommandResult {
  return runChecks([
    () => checkNodeRunning(world, node),
    () => rejectIf(getNodeByName(world, node).domain === null, 'node.notInDomain', { node }),
    () => checkLocalAdmin(world, node, node),
    () => rejectIf(!canReachDomainController(world, getNodeByName(world, node).id), 'directory.unreachable'),
    () => checkUserInGroups(world, node, groups),
    () => first(world),
    () => checkAdministratorAccount(world, administrator),
    () => checkNoConcurrentPrep(world, node),
  ]);
}

/**
 * Completes ForestPrep or DomainPrep. Validates again, because the domain controller may have become
 * unreachable. Returns null or a failure code.
 */
export function finishDirectoryPrep(
  preparation: DirectoryPrepConfig,
  tx: Tx,
  { payload }: Job,
): string | null {
  const command = payload as unknown as DirectoryPrepCommand;
  const result = validateDirectoryPrep(tx.world, command, preparation);
  if (!result.ok) return result.reason;
  preparation.finish?.(tx, command);
  tx.setDirectory({ ...tx.world.directory, [preparation.sets]: true });
  return null;
}

/**
 * Builds the shared part of the ForestPrep and DomainPrep specs. Repeating either command produces a warning.
 */
export function createDirectoryPrepSpec(
  preparation: DirectoryPrepConfig,
): Omit<CommandSpec<DirectoryPrepCommand>, 'type' | 'schema'> {
  const { kind, prompt, sets, duration, steps } = preparation;
  return {
    prompt,
    query(world, command) {
      const result =
        checkNoRunningJob(world, command.node) ?? validateDirectoryPrep(world, command, preparation);
      if (!result.ok) return result;
      const repeatWarnings: readonly Reason[] = [{ reason: 'exchange.alreadyPrepared', params: {} }];
      const warnings = world.directory[sets] ? repeatWarnings : [];
      return { ok: true, warnings, simSeconds: world.timing[duration] / 1000 };
    },
    execute(tx, { type: _type, ...fields }) {
      startJob(tx, kind, getNodeByName(tx.world, fields.node).id, tx.world.timing[duration], steps, fields);
    },
  };
}
