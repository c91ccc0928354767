import { checkNodeNotStopping } from '../../cluster/commands/cluster-checks.ts';
import { listAgreedMemberIds } from '../../cluster/connectivity.ts';
import { getVoteInputs, keepsQuorum } from '../../cluster/dynamic-quorum/majority.ts';
import { getCoreGroup } from '../../cluster/dynamic-quorum/state.ts';
import type { VoteInputs } from '../../cluster/dynamic-quorum/vote-table.ts';
import { nameOf } from '../../cluster/membership/start-failures.ts';
import { type CheckResult, rejectIf } from '../../core/checks.ts';
import type { World } from '../../core/world.ts';
import { isMembershipSettled } from '../service-actions.ts';

/**
 * Rejects a change to the voters during a regroup, while the owner of the Cluster Group is stopping, or if the
 * members would not have a majority afterward.
 */
export function checkVoterChange(world: World, change: Partial<VoteInputs>): CheckResult {
  const inputs = { ...getVoteInputs(world, listAgreedMemberIds(world)), ...change };
  return (
    rejectIf(!isMembershipSettled(world), 'quorum.regrouping') ??
    checkNodeNotStopping(world, nameOf(world, getCoreGroup(world).owner)) ??
    rejectIf(inputs.weightedNodes.length === 0, 'quorum.lastVote') ??
    rejectIf(!keepsQuorum(world, inputs), 'quorum.wouldBeLost')
  );
}
