import type { QueuedEvent } from '#kernel';
import { handleNlbTimer } from '../balancing/convergence.ts';
import { expireArpCache } from '../balancing/lan.ts';
import { finishAddNode } from '../cluster/commands/add-node.ts';
import { finishBackUpNode } from '../cluster/commands/back-up-node.ts';
import { finishCreateCluster } from '../cluster/commands/create-cluster.ts';
import { finishRestoreNode } from '../cluster/commands/restore-node.ts';
import { finishRestoreSystemState } from '../cluster/commands/restore-system-state.ts';
import { listOperationalMemberIds } from '../cluster/connectivity.ts';
import { failBackIfEligible } from '../cluster/groups/failback.ts';
import { failOverOrphanedGroup, orphanedGroups } from '../cluster/groups/failover.ts';
import { startGroupsOnNodeUp } from '../cluster/membership/cluster-service-actions.ts';
import { canAccessQuorum } from '../cluster/membership/quorum-actions.ts';
import { quorumKind } from '../cluster/membership/quorum-kind.ts';
import { handleDnsTimer } from '../cluster/resources/name-registration.ts';
import { finishVolumeCheck } from '../cluster/resources/volume-checks.ts';
import { isRunningAsClusterMember } from '../cluster/states.ts';
import { assertDefined } from '../core/checks.ts';
import type { DeviceId, EvsId, FaultId, GroupId, JobId, NodeId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import { finishInstallExchange } from '../exchange/commands/install-exchange.ts';
import { finishInstallExchangeServicePack } from '../exchange/commands/install-exchange-service-pack.ts';
import { finishPrepareDomain } from '../exchange/commands/prepare-domain.ts';
import { finishPrepareForest } from '../exchange/commands/prepare-forest.ts';
import { finishRemoveExchange } from '../exchange/commands/remove-exchange.ts';
import { finishRepairVolume } from '../exchange/commands/repair-volume.ts';
import { finishMoveDatabase } from '../exchange/database-moves.ts';
import { finishBackUpStores } from '../exchange/databases/backups.ts';
import { finishDatabaseTool } from '../exchange/databases/database-tools.ts';
import { finishMergeMailboxes } from '../exchange/databases/mailbox-merges.ts';
import { finishRestoreStore } from '../exchange/databases/restores.ts';
import { handleDatabaseTimer } from '../exchange/databases/settle-databases.ts';
import { tickDirectoryOutage } from '../exchange/directory-outage.ts';
import { discardIisHostHeaders } from '../exchange/host-headers.ts';
import { advanceMailboxMove, finishMoveMailboxes } from '../exchange/mailbox-moves.ts';
import { finishMoveReplicas } from '../exchange/role-changes.ts';
import { handleGoExchangeTimer } from '../goexchange/settle-goexchange.ts';
import { finishLoopInitialization } from '../hardware/loop-initialization.ts';
import { finishTechnicianVisit } from '../run/commands/call-technician.ts';
import { applyInjectedFault } from '../run/commands/inject-fault.ts';
import { toggleFlappingFault } from '../run/faults/flapping.ts';
import { settleCauses } from '../run/incident/incident-state.ts';
import { endRun, handleDeadline, markFaultTakenEffect, triggerPlannedFault } from '../run/settle-goal.ts';
import { finishFormatVolume } from '../windows/commands/format-volume.ts';
import { finishInstallServicePack } from '../windows/commands/install-service-pack.ts';
import { finishInstallWindows } from '../windows/commands/install-windows.ts';
import { finishInstallWindowsComponents } from '../windows/commands/install-windows-components.ts';
import { finishReinstallWindows } from '../windows/commands/reinstall-windows.ts';
import { computerState, isWindowsRunning } from '../windows/computers.ts';
import { finishControllerRestart } from '../windows/directory/controllers.ts';
import { handlePolicyTimer } from '../windows/directory/group-policy.ts';
import type { JobKind, JobOf } from '../windows/world.ts';
import { runColleagueAction } from './colleague.ts';

type Handler = (tx: Tx, event: QueuedEvent) => void;

/** The completion handler for each job kind. A handler returns null on success, or a failure code. */
const finishers: { readonly [K in JobKind]: (tx: Tx, job: JobOf<K>) => string | null } = {
  formatVolume: finishFormatVolume,
  repairVolume: finishRepairVolume,
  checkVolume: finishVolumeCheck,
  createCluster: finishCreateCluster,
  addNode: finishAddNode,
  installExchange: finishInstallExchange,
  installExchangeServicePack: finishInstallExchangeServicePack,
  installWindows: finishInstallWindows,
  installWindowsComponents: finishInstallWindowsComponents,
  installServicePack: finishInstallServicePack,
  prepareForest: finishPrepareForest,
  prepareDomain: finishPrepareDomain,
  removeExchange: finishRemoveExchange,
  backUpNode: finishBackUpNode,
  restoreNode: finishRestoreNode,
  reinstallWindows: finishReinstallWindows,
  restoreSystemState: finishRestoreSystemState,
  moveMailboxes: finishMoveMailboxes,
  moveDatabase: finishMoveDatabase,
  moveReplicas: finishMoveReplicas,
  backUpStores: finishBackUpStores,
  restoreStore: finishRestoreStore,
  databaseTool: finishDatabaseTool,
  mergeMailboxes: finishMergeMailboxes,
};

/**
 * Completes a job. If its computer has stopped, the job fails without running its completion handler. Windows
 * Setup does not need a running Windows, although a power loss ends its job.
 */
function finishJob(tx: Tx, id: JobId): void {
  const job = tx.get('job', id);
  const node = tx.get('node', job.node);
  const isComputerUp = isWindowsRunning(tx.world, job.node) || computerState(tx.world, job.node) === 'setup';
  const problem = isComputerUp ? finishers[job.jobKind](tx, job as never) : 'computerStopped';
  tx.patch('job', id, { state: problem === null ? 'done' : 'failed' });
  const data = { job: id, jobKind: job.jobKind, node: node.name };
  if (problem === null) tx.emit('job.finished', id, data);
  else tx.emit('job.failed', id, { ...data, reason: problem }, 'error');
}

/**
 * Terminates the Cluster service on the quorum owner, or on every member of a majority node set that
 * has lost its majority.
 */
function loseQuorum(tx: Tx, owner: NodeId): void {
  const mns = quorumKind(tx.world) === 'mns';
  if (!mns) tx.emit('quorum.lost', owner, { node: tx.get('node', owner).name }, 'error');
  for (const node of mns ? listOperationalMemberIds(tx.world) : [owner])
    tx.ask(`clussvc:${node}`, { type: 'TERMINATE' });
}

function onCluster(tx: Tx, event: QueuedEvent): void {
  const node = event.node as NodeId;
  if (event.type === 'NODE_UP') startGroupsOnNodeUp(tx, node);
  else if (event.type === 'NODE_LEFT')
    for (const group of orphanedGroups(tx.world)) failOverOrphanedGroup(tx, group);
  else if (
    event.type === 'RESERVATION' &&
    isRunningAsClusterMember(tx.world, node) &&
    !canAccessQuorum(tx.world, node)
  ) {
    loseQuorum(tx, node);
  }
}

const onFault: Readonly<Record<string, Handler>> = {
  STRIKE: (tx, event) => triggerPlannedFault(tx, event.fault as FaultId),
  FELT: (tx, event) => markFaultTakenEffect(tx, event.fault as FaultId),
  TURN: toggleFlappingFault,
  INJECT: applyInjectedFault,
  VISIT: finishTechnicianVisit,
};

const onGoal: Readonly<Record<string, Handler>> = {
  DEADLINE: handleDeadline,
  CHECK_CAUSES: settleCauses,
  WRAP_UP_OVER: (tx) => endRun(tx, 'won'),
};

/** Handlers for queued events that are not addressed to a statechart, keyed by recipient. */
export const queuedEventHandlers: Readonly<Record<string, Handler>> = {
  jobs: (tx, event) => (event.type === 'MAILBOX' ? advanceMailboxMove : finishJob)(tx, event.job as JobId),
  cluster: onCluster,
  failback: (tx, event) => failBackIfEligible(tx, event.group as GroupId),
  faults: (tx, event) => assertDefined(onFault[event.type])(tx, event),
  colleagues: runColleagueAction,
  directory: tickDirectoryOutage,
  controllers: (tx, event) => finishControllerRestart(tx, event.device as DeviceId),
  policy: handlePolicyTimer,
  dns: handleDnsTimer,
  arp: expireArpCache,
  iis: (tx, event) => discardIisHostHeaders(tx, event.evs as EvsId),
  loops: (tx, event) => finishLoopInitialization(tx, event.device as DeviceId),
  nlb: handleNlbTimer,
  databases: handleDatabaseTimer,
  goexchange: handleGoExchangeTimer,
  goal: (tx, event) => assertDefined(onGoal[event.type])(tx, event),
};
