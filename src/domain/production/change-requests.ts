import { DAY_MS, type QueuedEvent, shuffled } from '#kernel';
import { assertDefined } from '../core/checks.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import type { ChangeRequest, ProposalId } from '../run/incident/proposal.ts';
import { listClusterNodes } from '../windows/computers.ts';
import { findMaintenanceWindow, getYearTime, WEEK_MS } from './calendar.ts';
import { restartNodes } from './changes.ts';
import { proposalSpecs } from './event-pool.ts';
import { beginIncident, listPossibleFaults } from './incidents.ts';
import {
  findRequest,
  type ProposalAnswer,
  type RequestedProposal,
  scheduleRevision,
  updateRequest,
} from './request-state.ts';
import { scheduleWork } from './request-work.ts';
import { selectEvenly } from './weighted-choice.ts';
import { getYear, updateYear } from './year-state.ts';

/** The seed shuffles each of these, so that six requests call for every answer. */
const NEEDS = ['urgent', 'urgent', 'routine', 'routine', 'needless', 'needless'] as const;
const SAFE_PLANS = [true, true, true, true, false, false];

/** Tom's test is a quick restart if the deadline is in the same week, and a full one otherwise [SIM]. */
const QUICK_TEST_MINUTES = [2];
const FULL_TEST_MINUTES = [8, 10, 12];

/** Windows Server 2003 Service Pack 2 was released in March 2007. */
const firstQuarters: Partial<Record<ProposalId, number>> = { networkDriver: 2 };

/** The notices that end with a restart of every server. */
const restartingNotices: readonly ProposalId[] = [
  'networkDriver',
  'resetPassword',
  'blockRpc',
  'desktopScanner',
];

function selectSubject(world: World): ProposalId | undefined {
  const { rules, quarter, proposals } = getYear(world);
  return shuffled(rules.proposals, world.seed, 'year:proposal').find(
    (id) =>
      quarter >= (firstQuarters[id] ?? 1) &&
      proposals.every((one) => one.id !== id) &&
      listPossibleFaults(world, proposalSpecs[id].fault).length > 0,
  );
}

/** Requests arrive from Tuesday to Thursday, and are due on that Friday or on the Wednesday after it. */
function drawRequest({ seed, now }: World, index: number, roll: number): ChangeRequest {
  const deal = <T>(cards: readonly T[], name: string): T =>
    assertDefined(shuffled(cards, seed, `year:${name}`)[index % cards.length]);
  const need = deal(NEEDS, 'needs');
  const isSoon = need === 'urgent' || (need === 'needless' && roll % 2 === 0);
  const week = Math.floor(now / WEEK_MS);
  return {
    dueAt: isSoon ? getYearTime(week, 4, 14) : getYearTime(week + 1, 2, 14),
    isNeeded: need !== 'needless',
    isSafe: deal(SAFE_PLANS, 'plans'),
    testMinutes: assertDefined(selectEvenly(isSoon ? QUICK_TEST_MINUTES : FULL_TEST_MINUTES, roll)),
    commands: [],
  };
}

function openRequest(tx: Tx, id: ProposalId, request: ChangeRequest): void {
  const { now } = tx.world;
  updateYear(tx, ({ proposals }) => ({ proposals: [...proposals, { id, at: now, state: 'open', request }] }));
  tx.schedule('year', { type: 'REQUEST_EXPIRES', id }, Math.min(DAY_MS, request.dueAt - now), `answer:${id}`);
}

/** Tom submits the next change request that suits the system and the calendar. */
export function submitRequest(tx: Tx, roll: number): void {
  const id = selectSubject(tx.world);
  if (id === undefined) return;
  const request = drawRequest(tx.world, getYear(tx.world).taken.proposal, roll);
  updateYear(tx, ({ taken }) => ({ taken: { ...taken, proposal: taken.proposal + 1 } }));
  openRequest(tx, id, request);
  tx.emit('year.proposed', id, { proposal: id });
  if (request.isNeeded) tx.schedule('year', { type: 'REQUEST_DUE', id }, request.dueAt - tx.world.now);
}

export function reviseRequest(tx: Tx, event: QueuedEvent): void {
  const { id, request } = assertDefined(findRequest(tx.world, event.id));
  const { dueAt, isNeeded, testMinutes } = request;
  openRequest(tx, id, { dueAt, isNeeded, testMinutes, isSafe: true, isRevised: true, commands: [] });
  tx.emit('year.requestRevised', id, { proposal: id });
}

export function expireRequest(tx: Tx, event: QueuedEvent): void {
  const proposal = assertDefined(findRequest(tx.world, event.id));
  updateRequest(tx, proposal, {}, 'expired');
  tx.emit('year.requestExpired', proposal.id, { proposal: proposal.id }, 'warning');
}

export function answerRequest(tx: Tx, proposal: RequestedProposal, answer: ProposalAnswer): void {
  const { now } = tx.world;
  tx.cancel('year', `answer:${proposal.id}`);
  if (answer === 'never') {
    updateRequest(tx, proposal, {}, 'refused');
    if (!proposal.request.isSafe) scheduleRevision(tx, proposal);
  } else if (answer === 'now') scheduleWork(tx, { ...proposal, state: 'approved' }, 'waiting', 0);
  else {
    const delayMs = Math.max(0, findMaintenanceWindow(now).from - now);
    scheduleWork(tx, { ...proposal, state: 'deferred' }, 'waiting', delayMs);
  }
}

/** Unless Tom has made a safe change in time, the other team does what its notice announced. */
export function enforceNotice(tx: Tx, event: QueuedEvent): void {
  const proposal = assertDefined(findRequest(tx.world, event.id));
  const { id, request } = proposal;
  if (request.isSafe && (request.progress === 'testing' || request.progress === 'done')) return;
  if (request.progress === 'waiting') {
    tx.cancel('year', `work:${id}`);
    updateRequest(tx, proposal, { progress: 'overtaken' });
    tx.emit('year.workOvertaken', id, { proposal: id }, 'warning');
  }
  const [fault] = listPossibleFaults(tx.world, proposalSpecs[id].fault).flatMap(
    (failure) => beginIncident(tx, failure, { source: 'proposal', proposal: id }) ?? [],
  );
  if (fault !== undefined && restartingNotices.includes(id))
    tx.scheduleInjection('year', { type: 'NOTICE_RESTARTS' }, 0, { kind: 'fault', fault });
}

export const restartAfterNotice = (tx: Tx): void =>
  restartNodes(
    tx,
    listClusterNodes(tx.world).map(({ name }) => name),
  );
