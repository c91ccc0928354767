import { z } from 'zod/mini';
import { minutes, type QueuedEvent } from '#kernel';
import { offlineGroup } from '../cluster/commands/offline-group.ts';
import { onlineGroup } from '../cluster/commands/online-group.ts';
import { assertDefined, rejectIf, runChecks } from '../core/checks.ts';
import type { CommandSpec } from '../core/command-spec.ts';
import { findEvsByName, rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { mountStore } from '../exchange/commands/mount-store.ts';
import { faultSpecs } from '../run/faults/fault-specs.ts';
import { isAnyNodeInTransition } from '../run/node-transitions.ts';
import { restartNodes } from './changes.ts';
import { isWantedOnline, listEvsGroups, proposalSpecs } from './event-pool.ts';
import { type IncidentStatus, listYearIncidents } from './incident-status.ts';
import { beginIncident, listPossibleFaults } from './incidents.ts';
import {
  findRequest,
  hasRequest,
  type RequestedProposal,
  scheduleRevision,
  updateRequest,
} from './request-state.ts';
import { getYear } from './year-state.ts';

/** The time for which a rollback keeps the virtual servers offline [SIM]. */
export const ROLLBACK_MINUTES = 5;
/** The last part of a stated downtime, in which the virtual servers start again. */
const STARTUP_MS = minutes(0.5);
/** The time after his test at which Tom realizes that his change has done harm. */
const TROUBLE_MS = minutes(2);
/** Tom does not begin during an outage or other work, and checks again after this time. */
const RETRY_MS = minutes(15);

const isBusy = (world: World): boolean =>
  Object.keys(world.ledger.open).length > 0 ||
  isAnyNodeInTransition(world) ||
  rows(world, 'job').some(({ state }) => state === 'running');

const findOpenFault = (world: World, { request }: RequestedProposal): IncidentStatus | undefined =>
  listYearIncidents(world).find(({ id, isOpen }) => id === request.incident && isOpen);

/** The trainee answers for the work, so its downtime is attributed to the command that approved it. */
export function scheduleWork(
  tx: Tx,
  proposal: RequestedProposal,
  progress: 'waiting' | 'rollingBack',
  delayMs: number,
): void {
  const { id, request } = proposal;
  const commands = [...request.commands, ...(tx.cause.kind === 'command' ? [tx.cause.seq] : [])];
  updateRequest(tx, proposal, { progress, commands });
  tx.schedule('year', { type: 'WORK_BEGINS', id }, delayMs, `work:${id}`);
}

function takeServersOffline(tx: Tx, id: string, forMinutes: number): void {
  const groups = listEvsGroups(tx.world)
    .map(({ name }) => name)
    .filter((group) => offlineGroup.query(tx.world, { type: 'offlineGroup', group }).ok);
  for (const group of groups) offlineGroup.execute(tx, { type: 'offlineGroup', group });
  updateRequest(tx, assertDefined(findRequest(tx.world, id)), { groups });
  tx.schedule('year', { type: 'WORK_ENDS', id }, minutes(forMinutes) - STARTUP_MS, `work:${id}`);
  tx.emit('year.workStarted', id, { minutes: forMinutes });
}

function mountStores(tx: Tx, server: string): void {
  const evs = assertDefined(findEvsByName(tx.world, server));
  const node = tx.get('node', tx.get('group', evs.group).owner).name;
  for (const { name: storageGroup, stores } of evs.storageGroups)
    for (const { name: store, file } of stores) {
      const command = { type: 'mountStore', node, server, storageGroup, store } as const;
      // Mounting a store without its file would create an empty database.
      if (file !== null && mountStore.query(tx.world, command).ok) mountStore.execute(tx, command);
    }
}

function undoFault(tx: Tx, { faultKind, hit }: IncidentStatus): void {
  const { heal, findManualRepair } = faultSpecs[faultKind];
  heal?.(tx, hit);
  if (findManualRepair?.(tx.world, hit) === 'restartNode') restartNodes(tx, [hit]);
  if (faultKind === 'storeLeftDismounted') mountStores(tx, hit);
}

export function beginWork(tx: Tx, event: QueuedEvent): void {
  const proposal = assertDefined(findRequest(tx.world, event.id));
  const { id, request } = proposal;
  if (request.progress === 'rollingBack') {
    const fault = findOpenFault(tx.world, proposal);
    if (fault !== undefined) undoFault(tx, fault);
    takeServersOffline(tx, id, ROLLBACK_MINUTES);
  } else if (isBusy(tx.world)) tx.schedule('year', event, RETRY_MS, `work:${id}`);
  else {
    const [failure] = request.isSafe ? [] : listPossibleFaults(tx.world, proposalSpecs[id].fault);
    const incident = beginIncident(tx, failure, { source: 'proposal', proposal: id });
    updateRequest(tx, proposal, { progress: 'testing', ...(incident !== undefined && { incident }) });
    takeServersOffline(tx, id, request.testMinutes);
  }
}

export function endWork(tx: Tx, event: QueuedEvent): void {
  const proposal = assertDefined(findRequest(tx.world, event.id));
  const { id, request } = proposal;
  for (const group of request.groups ?? []) {
    const command = { type: 'onlineGroup', group } as const;
    if (onlineGroup.query(tx.world, command).ok) onlineGroup.execute(tx, command);
  }
  updateRequest(tx, proposal, { progress: request.progress === 'rollingBack' ? 'failed' : 'done' });
  if (request.progress === 'testing' && !request.isSafe)
    tx.schedule('year', { type: 'WORK_FAILED', id }, TROUBLE_MS);
  tx.emit('year.workEnded', id, { proposal: id });
}

export function reportFailedWork(tx: Tx, event: QueuedEvent): void {
  const proposal = assertDefined(findRequest(tx.world, event.id));
  updateRequest(tx, proposal, { progress: 'failed' });
  if (findOpenFault(tx.world, proposal) !== undefined)
    tx.emit('year.workFailed', proposal.id, { proposal: proposal.id }, 'warning');
}

/** An untested change does not count, so ending the test early saves no downtime. */
function settleTest(tx: Tx, proposal: RequestedProposal): void {
  const { world } = tx;
  const { id, request } = proposal;
  const isInterrupted = listEvsGroups(world).some(
    (group) => request.groups?.includes(group.name) && isWantedOnline(world, group),
  );
  if (!isInterrupted) return;
  tx.cancel('year', `work:${id}`);
  tx.emit('year.workAborted', id, { proposal: id }, 'warning');
  updateRequest(tx, proposal, { progress: 'aborted' });
  if (request.isSafe) scheduleRevision(tx, proposal);
  else tx.schedule('year', { type: 'WORK_FAILED', id }, TROUBLE_MS);
}

/** Notices an interrupted test, and the repair of a failed change, whoever has made it. */
export function settleRequests(tx: Tx): void {
  for (const proposal of getYear(tx.world).proposals) {
    if (!hasRequest(proposal)) continue;
    if (proposal.request.progress === 'testing') settleTest(tx, proposal);
    else if (proposal.request.progress === 'failed' && findOpenFault(tx.world, proposal) === undefined) {
      updateRequest(tx, proposal, { progress: 'undone' });
      scheduleRevision(tx, proposal);
    }
  }
}

/** Accepts Tom's offer to undo a change that has caused a fault. */
export const rollBackChange: CommandSpec<{ readonly type: 'rollBackChange'; readonly proposal: string }> = {
  type: 'rollBackChange',
  schema: () => z.strictObject({ proposal: z.string().check(z.minLength(1), z.maxLength(100)) }),
  query: (world, { proposal }) =>
    runChecks([
      () => rejectIf(findRequest(world, proposal)?.request.progress !== 'failed', 'year.noRollback'),
    ]),
  execute: (tx, { proposal }) =>
    scheduleWork(tx, assertDefined(findRequest(tx.world, proposal)), 'rollingBack', 0),
};
