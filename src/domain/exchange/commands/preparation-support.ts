import { judge, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Reason, Verdict } from '../../core/reasons.ts';
import { rows } from '../../core/tables.ts';
import type { TimingProfile } from '../../core/timing.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { noJob, runningNode, theNode } from '../../windows/commands/computer-checks.ts';
import { mustAdministerNode, mustBeIn } from '../../windows/commands/logon-support.ts';
import { startJob } from '../../windows/jobs.ts';
import { reachesDirectory } from '../../windows/network.ts';
import type { DomainGroup } from '../../windows/principals.ts';
import { isPrincipal, principalName } from '../../windows/security.ts';
import type { Directory, Job, JobStep } from '../../windows/world.ts';

/** The settings that differ between ForestPrep and DomainPrep (E-39b). */
export interface Preparation {
  readonly kind: 'prepareForest' | 'prepareDomain';
  readonly prompt: string;
  /** The directory flag that is set on success. */
  readonly sets: keyof Pick<Directory, 'forestPrepared' | 'domainPrepared'>;
  readonly duration: keyof Pick<TimingProfile, 'prepareForestMs' | 'prepareDomainMs'>;
  readonly steps: readonly JobStep[];
  /** An extra precondition. The computer must also be a domain member that can reach a domain controller. */
  readonly first: (world: World) => Refusal;
  /** The domain groups that the logged-on user must belong to. */
  readonly groups: readonly DomainGroup[];
  /** Applies any additional changes on success. */
  readonly finish?: (tx: Tx, command: PreparationCommand) => void;
}

/** A ForestPrep or DomainPrep command that runs on `node`. */
export interface PreparationCommand {
  readonly type: Preparation['kind'];
  readonly node: string;
  readonly administrator?: string;
}

/** Only one computer at a time can prepare Active Directory. */
function nobodyPrepares(world: World, own: string): Refusal {
  const other = rows(world, 'job').find(
    ({ jobKind, state, node }) =>
      state === 'running' &&
      (jobKind === 'prepareForest' || jobKind === 'prepareDomain') &&
      node !== theNode(world, own).id,
  );
  const node = other === undefined ? '' : (world.entities.node[other.node]?.name ?? '');
  return refuseIf(other !== undefined, 'exchange.otherNodePreparing', { node });
}

/**
 * Checks the account named as the first Exchange administrator. It is ignored if ForestPrep has already run
 * (E-35).
 */
function administratorRefusal(world: World, administrator: string | undefined): Refusal {
  if (administrator === undefined || world.directory.forestPrepared) return null;
  const account = principalName(world, administrator);
  return refuseIf(!isPrincipal(world, account), 'account.unknown', { account });
}

function judgePreparation(
  world: World,
  { node, administrator }: { readonly node: string; readonly administrator?: string },
  { first, groups }: Preparation,
): Verdict {
  return judge([
    () => runningNode(world, node),
    () => refuseIf(theNode(world, node).domain === null, 'node.notInDomain', { node }),
    () => mustAdministerNode(world, node, node),
    () => refuseIf(!reachesDirectory(world, theNode(world, node).id), 'directory.unreachable'),
    () => mustBeIn(world, node, groups),
    () => first(world),
    () => administratorRefusal(world, administrator),
    () => nobodyPrepares(world, node),
  ]);
}

/**
 * Completes ForestPrep or DomainPrep. Validates again, because the domain controller may have become
 * unreachable. Returns null or a failure code.
 */
export function finishPreparation(preparation: Preparation, tx: Tx, { payload }: Job): string | null {
  const command = payload as unknown as PreparationCommand;
  const verdict = judgePreparation(tx.world, command, preparation);
  if (!verdict.ok) return verdict.reason;
  preparation.finish?.(tx, command);
  tx.setDirectory({ ...tx.world.directory, [preparation.sets]: true });
  return null;
}

/**
 * Builds the shared part of the ForestPrep and DomainPrep specs. Repeating either command produces a warning
 * and changes nothing.
 */
export function preparationCommand(
  preparation: Preparation,
): Omit<CommandSpec<PreparationCommand>, 'type' | 'schema'> {
  const { kind, prompt, sets, duration, steps } = preparation;
  return {
    place: 'Exchange Setup on a domain member',
    prompt,
    query(world, command) {
      const verdict = noJob(world, command.node) ?? judgePreparation(world, command, preparation);
      if (!verdict.ok) return verdict;
      const again: readonly Reason[] = [{ reason: 'exchange.alreadyPrepared', params: {} }];
      const warnings = world.directory[sets] ? again : [];
      return { ok: true, warnings, simSeconds: world.timing[duration] / 1000 };
    },
    execute(tx, { type: _type, ...fields }) {
      startJob(tx, kind, theNode(tx.world, fields.node).id, tx.world.timing[duration], steps, fields);
    },
  };
}
