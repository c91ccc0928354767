import { addDelay, ms } from '#kernel';
import type { JobId } from '../core/ids.ts';
import { findEvsByName, findNodeByName } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { JobOf } from '../windows/world.ts';
import { getMailCompleteness } from './databases/database-files.ts';
import { withMailAdded, withMailboxRemoved } from './databases/database-sizes.ts';
import { withLogsWritten } from './databases/transaction-logs.ts';
import type { DatabaseFile } from './databases/world.ts';
import { updateGroup, updateStore } from './store-updates.ts';
import { findStoreByName, getDismountReason, MAILBOX_MB } from './stores.ts';
import type { ExchangeVirtualServer, MessageStore } from './world.ts';

/** On average, one in this many mailboxes contains corrupted items [SIM]. */
const CORRUPT_MAILBOX_ODDS = 60;
/** The minimum and maximum number of corrupted items in such a mailbox [SIM]. */
const CORRUPT_ITEM_RANGE = [1, 5] as const;

/**
 * The parameters of a mailbox move. They are stored in the job with its progress, so that the UI can show
 * both.
 */
interface Move {
  readonly node: string;
  readonly server: string;
  readonly storageGroup: string;
  readonly store: string;
  readonly toServer: string;
  readonly toStorageGroup: string;
  readonly toStore: string;
  /** The number of mailboxes to move. */
  readonly mailboxes: number;
  /** The maximum number of corrupted items to skip per mailbox. A mailbox that has more is not moved. */
  readonly skipCorrupt: number;
}

interface MoveState extends Move {
  /** The time from which no further mailbox move is started. Null if there is no time limit. */
  readonly stopsAt: number | null;
  /** Whether a mailbox is currently in transit and therefore unavailable to its user. */
  readonly onTheWay: boolean;
  readonly moved: number;
  /** The number of mailboxes that were not moved because they have too many corrupted items. */
  readonly left: number;
  /** The total number of corrupted items skipped. */
  readonly skippedItems: number;
  /** The number of mailboxes that earlier moves found corrupted and this move has yet to retry. */
  readonly known: number;
  readonly problem: string | null;
}

/** Starts a job that moves mailboxes one at a time. `begin` and `end` are delays in ms from now. */
export function beginMailboxMove(
  tx: Tx,
  move: Move,
  { begin, end }: { readonly begin: number; readonly end: number | null },
): void {
  const node = findNodeByName(tx.world, move.node);
  const evs = findEvsByName(tx.world, move.server);
  if (node === undefined || evs === undefined) return;
  const { now, timing } = tx.world;
  const placed = findStoreByName(evs, move.storageGroup, move.store);
  const id: JobId = `job:${tx.nextNumber()}`;
  const last = begin + move.mailboxes * timing.moveMailboxMs;
  const state: MoveState = {
    ...move,
    stopsAt: end === null ? null : now + end,
    onTheWay: begin === 0,
    moved: 0,
    left: 0,
    skippedItems: 0,
    known: placed?.store.corruptMailboxes.length ?? 0,
    problem: null,
  };
  const moving = { code: 'mailboxes.move', at: addDelay(now, ms(begin)) } as const;
  tx.put('job', id, {
    id,
    jobKind: 'moveMailboxes',
    node: node.id,
    startedAt: now,
    endsAt: addDelay(now, ms(end === null ? last : Math.min(last, end + timing.moveMailboxMs))),
    steps: begin === 0 ? [moving] : [{ code: 'mailboxes.wait', at: now }, moving],
    state: 'running',
    payload: { ...state },
  });
  tx.emit('job.started', id, { job: id, jobKind: 'moveMailboxes', node: node.name });
  tx.schedule('jobs', { type: 'MAILBOX', job: id }, begin === 0 ? timing.moveMailboxMs : begin);
}

/** Finishes processing the current mailbox, and then starts the next one or ends the job. */
export function advanceMailboxMove(tx: Tx, id: JobId): void {
  const job = tx.find('job', id);
  if (job?.jobKind !== 'moveMailboxes' || job.state !== 'running') return;
  const problem = problemOf(tx, job.payload);
  const state = problem === null && job.payload.onTheWay ? moveOneMailbox(tx, job.payload) : job.payload;
  const isOver =
    problem !== null ||
    state.moved + state.left >= state.mailboxes ||
    mailboxesLeft(tx, state) === 0 ||
    (state.stopsAt !== null && tx.world.now >= state.stopsAt);
  tx.patch('job', id, { payload: { ...state, problem, onTheWay: !isOver } });
  if (isOver) tx.schedule('jobs', { type: 'JOB_DONE', job: id }, 0);
  else tx.schedule('jobs', { type: 'MAILBOX', job: id }, tx.world.timing.moveMailboxMs);
}

declare module '../windows/world.ts' {
  interface JobPayloads {
    moveMailboxes: MoveState;
  }
}

/** Emits the summary of a mailbox move. Returns null, or a failure code if the move was aborted. */
export function finishMoveMailboxes(tx: Tx, job: JobOf<'moveMailboxes'>): string | null {
  const { server, toServer, moved, left, skippedItems, mailboxes, problem } = job.payload;
  const data = { server, toServer, moved, left: Math.max(left, mailboxes - moved), items: skippedItems };
  tx.emit('mailboxes.moved', job.id, data, data.left > 0 ? 'warning' : 'info');
  return problem;
}

function locateStore(tx: Tx, server: string, storageGroup: string, store: string) {
  const evs = findEvsByName(tx.world, server);
  const placed = evs === undefined ? undefined : findStoreByName(evs, storageGroup, store);
  return evs === undefined || placed === undefined ? undefined : { evs, placed };
}

/** Returns a failure code unless both stores exist and are mounted. */
function problemOf(tx: Tx, state: MoveState): string | null {
  const from = locateStore(tx, state.server, state.storageGroup, state.store);
  const to = locateStore(tx, state.toServer, state.toStorageGroup, state.toStore);
  if (from === undefined || to === undefined) return 'exchange.serverGone';
  const isMounted = [from, to].every(({ evs, placed }) => getDismountReason(tx.world, evs, placed) === null);
  return isMounted ? null : 'exchange.storeUnavailable';
}

/** Counts the source mailboxes that this move has not attempted yet. */
function mailboxesLeft(tx: Tx, state: MoveState): number {
  const from = locateStore(tx, state.server, state.storageGroup, state.store);
  return from === undefined ? 0 : countUntried(from.placed.store) + state.known;
}

const countUntried = ({ mailboxes, corruptMailboxes }: MessageStore): number =>
  mailboxes - corruptMailboxes.length;

/** Attempts to move one mailbox. Mailboxes that failed in an earlier move are attempted last. */
function moveOneMailbox(tx: Tx, state: MoveState): MoveState {
  const from = locateStore(tx, state.server, state.storageGroup, state.store);
  if (from === undefined) return state;
  const { store } = from.placed;
  const isUntried = countUntried(store) > 0;
  const [first = 0, ...rest] = store.corruptMailboxes;
  const items = isUntried ? drawCorruptItems(tx, from.evs) : first;
  const known = isUntried ? state.known : state.known - 1;
  const corrupt = isUntried ? store.corruptMailboxes : rest;
  if (items > state.skipCorrupt) {
    changeSource(tx, state, store.mailboxes, [...corrupt, items]);
    return { ...state, known, left: state.left + 1 };
  }
  changeSource(tx, state, store.mailboxes - 1, corrupt);
  receiveMailbox(tx, state, getMailCompleteness(store, tx.world.now) === 'all');
  return { ...state, known, moved: state.moved + 1, skippedItems: state.skippedItems + items };
}

/** A mailbox brings its own losses with it. Those of an empty database no longer affect anyone. */
function withReceivedMailbox(file: DatabaseFile, mailboxes: number, isComplete: boolean): DatabaseFile {
  const { itemsDiscarded: _items, ...intact } = { ...file, mailGaps: [] };
  return {
    ...withMailAdded(mailboxes === 0 ? intact : file, MAILBOX_MB),
    ...(isComplete ? {} : { itemsDiscarded: true }),
  };
}

/** Adds a mailbox to the target store, which writes all of its contents to the logs (D-6). */
function receiveMailbox(tx: Tx, move: Move, isComplete: boolean): void {
  const to = locateStore(tx, move.toServer, move.toStorageGroup, move.toStore);
  if (to === undefined) return;
  if (to.placed.group.logs.startsAt <= tx.world.now)
    updateGroup(tx, to.evs.id, move.toStorageGroup, (group) => withLogsWritten(tx.world, group, MAILBOX_MB));
  updateStore(tx, to.evs.id, to.placed, (one) => ({
    ...one,
    mailboxes: one.mailboxes + 1,
    file: one.file && withReceivedMailbox(one.file, one.mailboxes, isComplete),
  }));
}

function drawCorruptItems(tx: Tx, { name }: ExchangeVirtualServer): number {
  const stream = `mailboxes:${name}`;
  return tx.draw(stream, [1, CORRUPT_MAILBOX_ODDS]) === 1 ? tx.draw(stream, CORRUPT_ITEM_RANGE) : 0;
}

function changeSource(
  tx: Tx,
  state: MoveState,
  mailboxes: number,
  corruptMailboxes: readonly number[],
): void {
  const from = locateStore(tx, state.server, state.storageGroup, state.store);
  if (from === undefined) return;
  updateStore(tx, from.evs.id, from.placed, (one) => ({
    ...one,
    mailboxes,
    corruptMailboxes,
    file: one.file && mailboxes < one.mailboxes ? withMailboxRemoved(one.file, one.mailboxes) : one.file,
  }));
}
