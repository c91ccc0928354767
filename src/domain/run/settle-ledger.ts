import { getNlbPhase } from '../balancing/hosts.ts';
import { isNodeOperational } from '../cluster/connectivity.ts';
import { groupState, isRunningAsClusterMember, listSteppedResources } from '../cluster/states.ts';
import { groupChartId } from '../core/charts.ts';
import { assertDefined } from '../core/checks.ts';
import type { EvsId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import {
  countWeightedEmptyMailboxUsers,
  getClientUserCounts,
  getLossWeightedUserCount,
  isAffectedOnlyByMailboxMoves,
  listScoredEvss,
} from '../exchange/availability.ts';
import { sumAffectedUsers, sumWeightedUsers } from '../exchange/clients.ts';
import { hasDatabaseJob } from '../exchange/databases/store-state.ts';
import { mailServiceState } from '../exchange/mail-state.ts';
import { listAllStores } from '../exchange/stores.ts';
import type { ExchangeVirtualServer } from '../exchange/world.ts';
import { isTechnicianBusy } from './commands/call-technician.ts';
import { findFaultSpec } from './faults/fault-specs.ts';
import type { DowntimeEntry, DowntimeKind, Ledger, OngoingOutage } from './ledger.ts';
import {
  findEvsGroup,
  findExposedFault,
  findInterruptedInterval,
  isFurtherFailure,
  isLatentFault,
  isRepairedFault,
} from './outage-cause.ts';
import { listCurrentRiskReasons } from './risk.ts';

export const emptyLedger: Ledger = { entries: [], open: {}, riskMs: 0, riskSince: null, riskReasons: [] };

/**
 * Whether automatic recovery is in progress: a regroup, arbitration, failover, restart or NLB convergence.
 */
function isClusterRecovering(world: World, evs: EvsId): boolean {
  const group = findEvsGroup(world, evs);
  if (group === undefined) return false;
  const membership = String(world.charts.membership?.value);
  const regroup = membership !== 'stable' && membership !== 'suspecting';
  const quorumBusy = ['contested', 'mounting'].includes(String(world.charts.quorum?.value));
  const groupBusy = world.charts[groupChartId(group.id)]?.value !== 'idle';
  return (
    getNlbPhase(world) === 'converging' ||
    regroup ||
    quorumBusy ||
    (isRunningAsClusterMember(world, group.owner) && (groupBusy || groupState(world, group) === 'Pending'))
  );
}

/** Whether a node or an NLB host is left that could detect a failure. */
function canDetectFailure(world: World): boolean {
  return (
    getNlbPhase(world) === 'missing' || rows(world, 'node').some(({ id }) => isNodeOperational(world, id))
  );
}

/**
 * Whether the failure is still undetected because a heartbeat timeout or health check is pending (W-6, R-38).
 */
function isUndetected(world: World): boolean {
  const isMembershipUnchanged = ['stable', 'suspecting'].includes(String(world.charts.membership?.value));
  const isCheckPending = world.queue.some((item) => item.timerId === 'health' || item.to === 'membership');
  return (
    getNlbPhase(world) === 'missing' || (isMembershipUnchanged && isCheckPending && canDetectFailure(world))
  );
}

/** Whether a technician, a restore or a database tool is at work. */
function isRepairRunning(world: World, evs: EvsId): boolean {
  const row = world.entities.evs[evs];
  return (
    isTechnicianBusy(world) ||
    (row !== undefined && listAllStores(row).some(({ store }) => hasDatabaseJob(world, store)))
  );
}

/** Whether the cause of the outage moves with the EVS, as an HTTP setting does, so that no failover helps (J-36). */
function survivesFailover({ events }: World, { cause }: OngoingOutage): boolean {
  if (cause.kind !== 'fault') return false;
  // The event is recent, and a long run has tens of thousands of earlier ones.
  const struck = events.findLast(({ type, data }) => type === 'fault.struck' && data.fault === cause.fault);
  return struck?.type === 'fault.struck' && findFaultSpec(struck.data.faultKind)?.survivesFailover === true;
}

/**
 * Returns the downtime kind that applies from now on. `ownAction` and `repair` last until the outage ends.
 */
function nextKind(tx: Tx, evs: EvsId, open: OngoingOutage): DowntimeKind {
  if (open.kind === 'ownAction' || open.kind === 'repair') return open.kind;
  if (isClusterRecovering(tx.world, evs) && !survivesFailover(tx.world, open)) return 'failover';
  if (open.kind === 'detection' && isUndetected(tx.world)) return 'detection';
  // Recovery can look idle for an instant between two steps, which does not make the rest of it a repair.
  const isWaiting = tx.cause.kind === 'command' || (open.kind === 'diagnosis' && open.from < tx.world.now);
  if (isWaiting && isRepairRunning(tx.world, evs)) return 'repair';
  const acted = tx.cause.kind === 'command' && tx.cause.actor.startsWith('trainee');
  return open.kind === 'diagnosis' && acted ? 'repair' : 'diagnosis';
}

function firstKind(tx: Tx): DowntimeKind {
  if (tx.cause.kind === 'command') return 'ownAction';
  const isPending = tx.cause.kind === 'start' ? isUndetected(tx.world) : canDetectFailure(tx.world);
  return isPending ? 'detection' : 'diagnosis';
}

function firstAttribution(tx: Tx, evs: EvsId): Pick<OngoingOutage, 'cause' | 'kind'> {
  const exposed = findExposedFault(tx, evs);
  if (exposed === undefined) return { cause: tx.cause, kind: firstKind(tx) };
  return { cause: exposed, kind: isClusterRecovering(tx.world, evs) ? 'failover' : 'diagnosis' };
}

/**
 * Returns the cause and kind that apply from now on. A further failure takes over an outage. When its effect
 * has passed, the remaining downtime is attributed to the cause that it interrupted.
 */
function nextAttribution(
  tx: Tx,
  evs: EvsId,
  open: OngoingOutage,
  affected: number,
): Pick<OngoingOutage, 'cause' | 'kind'> {
  const { world } = tx;
  const exposed = findExposedFault(tx, evs);
  if (exposed !== undefined) return { cause: exposed, kind: open.kind === 'repair' ? 'repair' : 'failover' };
  if (isFurtherFailure(tx, evs, open, affected)) return { cause: tx.cause, kind: firstKind(tx) };
  const current = { cause: open.cause, kind: nextKind(tx, evs, open) };
  const hasShrunk = affected < getLossWeightedUserCount(open);
  const hasRecovered = open.kind === 'failover' && current.kind !== 'failover';
  const earlier = hasShrunk || hasRecovered ? findInterruptedInterval(world, evs, open) : null;
  if (earlier === null || affected > getLossWeightedUserCount(earlier) || isLatentFault(world, open.cause))
    return current;
  const owner = findEvsGroup(world, evs)?.owner;
  const isHosted = owner !== undefined && isNodeOperational(world, owner);
  const neededRepair = earlier.kind !== 'detection' && earlier.kind !== 'failover';
  if (!(hasShrunk || (isHosted && neededRepair)) || isRepairedFault(world, earlier.cause)) return current;
  return { cause: earlier.cause, kind: neededRepair ? earlier.kind : 'diagnosis' };
}

/** Returns the number of affected users, and the weighted count if it differs. */
function currentImpact(
  world: World,
  evs: EvsId,
): Pick<OngoingOutage, 'users' | 'counted' | 'hasEmptyMailboxes'> {
  const clients = getClientUserCounts(world, evs);
  const users = sumAffectedUsers(clients);
  const empty = countWeightedEmptyMailboxUsers(world, evs);
  const counted = sumWeightedUsers(world, evs, clients) + empty;
  if (empty > 0) return { users, counted, hasEmptyMailboxes: true };
  return counted === users ? { users } : { users, counted };
}

type Impact = ReturnType<typeof currentImpact>;

function closeInterval(evs: EvsId, open: OngoingOutage, world: World): DowntimeEntry[] {
  if (open.from === world.now) return [];
  const { from, began: _began, moving: _moving, hasEmptyMailboxes: _empty, ...rest } = open;
  return [{ evs, from, to: world.now, ...rest }];
}

function beginOutage(tx: Tx, evs: EvsId, impact: Impact): void {
  const { world } = tx;
  const moving = isAffectedOnlyByMailboxMoves(world, evs);
  const loss: OngoingOutage = {
    from: world.now,
    began: world.now,
    ...(moving ? { kind: 'ownAction', cause: tx.cause } : firstAttribution(tx, evs)),
    ...impact,
    ...(moving ? { moving } : {}),
  };
  tx.setLedger({ ...world.ledger, open: { ...world.ledger.open, [evs]: loss } });
  if (moving || (impact.users === 0 && impact.hasEmptyMailboxes === true)) return;
  if (getLossWeightedUserCount(impact) > 0 && impact.users === 0)
    tx.emit('mail.waits', evs, { evs: tx.get('evs', evs).name }, 'warning');
  else emitUsersLost(tx, evs, impact.users);
}

function emitUsersLost(tx: Tx, evs: EvsId, users: number): void {
  tx.emit('users.lost', evs, { evs: tx.get('evs', evs).name, users }, 'error');
}

function updateOutage(tx: Tx, evs: EvsId, open: OngoingOutage, impact: Impact): void {
  const { cause, kind } = nextAttribution(tx, evs, open, getLossWeightedUserCount(impact));
  if (
    cause === open.cause &&
    kind === open.kind &&
    impact.users === open.users &&
    getLossWeightedUserCount(impact) === getLossWeightedUserCount(open)
  )
    return;
  const { world } = tx;
  const { counted: _before, hasEmptyMailboxes: _empty, ...rest } = open;
  const next = { ...rest, from: world.now, cause, kind, ...impact };
  tx.setLedger({
    ...world.ledger,
    entries: [...world.ledger.entries, ...closeInterval(evs, open, world)],
    open: { ...world.ledger.open, [evs]: next },
  });
  if (open.users === 0 && impact.users > 0) emitUsersLost(tx, evs, impact.users);
  if (open.users > 0 && impact.users === 0) emitUsersRestored(tx, evs, open);
}

function closeOutage(tx: Tx, evs: EvsId): void {
  const { ledger } = tx.world;
  const { [evs]: open, ...rest } = ledger.open;
  const entries = [...ledger.entries, ...closeInterval(evs, assertDefined(open), tx.world)];
  tx.setLedger({ ...ledger, entries, open: rest });
}

function endOutage(tx: Tx, evs: EvsId, open: OngoingOutage): void {
  closeOutage(tx, evs);
  if (open.moving === true || (open.users === 0 && open.hasEmptyMailboxes === true)) return;
  if (open.counted !== undefined && open.users === 0)
    tx.emit('mail.flows', evs, { evs: tx.get('evs', evs).name });
  else emitUsersRestored(tx, evs, open);
}

function emitUsersRestored(tx: Tx, evs: EvsId, open: OngoingOutage): void {
  const minutes = Math.round((tx.world.now - open.began) / 6_000) / 10;
  tx.emit('users.restored', evs, { evs: tx.get('evs', evs).name, users: open.users, minutes });
}

/** Closes the ongoing outage of any EVS that has been removed. Its downtime remains in the ledger (E-69). */
function closeOutagesOfRemovedEvss(tx: Tx): void {
  for (const evs of Object.keys(tx.world.ledger.open) as EvsId[])
    if (tx.find('evs', evs) === undefined) closeOutage(tx, evs);
}

function settleOutage(tx: Tx, evs: EvsId): void {
  const impact = currentImpact(tx.world, evs);
  const isOut = getLossWeightedUserCount(impact) > 0;
  const open = tx.world.ledger.open[evs];
  if (open === undefined) {
    if (isOut) beginOutage(tx, evs, impact);
  } else if (!isOut) endOutage(tx, evs, open);
  else if ((open.moving === true) === isAffectedOnlyByMailboxMoves(tx.world, evs))
    updateOutage(tx, evs, open, impact);
  else {
    // Start a new outage, so that downtime from a failure is not attributed to a mailbox move, or vice versa.
    endOutage(tx, evs, open);
    beginOutage(tx, evs, impact);
  }
}

/**
 * Lists the EVSs whose outage can have started, changed or ended. Most transactions only step a resource, group
 * or interface, which cannot start an outage in any other group.
 */
function listEvssToSettle(tx: Tx): readonly ExchangeVirtualServer[] {
  const { world } = tx;
  if (!tx.changedOnlyCharts('resource', 'group', 'interface')) return listScoredEvss(world);
  const groups = listSteppedResources(tx).map(({ group }) => group);
  return listScoredEvss(world).filter(({ id, group }) => id in world.ledger.open || groups.includes(group));
}

/**
 * Updates the time at risk. The timer and risk events are paused during an outage, so that an outage is never
 * reported as restored redundancy.
 */
function settleRisk(tx: Tx): void {
  const { world } = tx;
  const { ledger } = world;
  const isOut = Object.values(ledger.open).some(({ moving, users }) => moving !== true && users > 0);
  const reasons = isOut ? ledger.riskReasons : listCurrentRiskReasons(world);
  const counts = !isOut && reasons.length > 0;
  const isNew = reasons.join() !== ledger.riskReasons.join();
  if (!isNew && counts === (ledger.riskSince !== null)) return;
  const ended = ledger.riskSince === null ? 0 : world.now - ledger.riskSince;
  const riskSince = counts ? world.now : null;
  tx.setLedger({ ...ledger, riskMs: ledger.riskMs + ended, riskSince, riskReasons: reasons });
  if (isNew && counts && ledger.riskSince === null)
    tx.emit('risk.began', 'risk', { reasons: reasons.join() }, 'warning');
  if (isNew && reasons.length === 0) tx.emit('risk.ended', 'risk', { minutes: Math.round(ended / 60_000) });
}

/**
 * Marks each EVS that is up for the first time as in service. Then updates the ledger with the outages and
 * risks that have started, changed or ended.
 */
export function settleLedger(tx: Tx): void {
  if (tx.changed('evs')) closeOutagesOfRemovedEvss(tx);
  for (const evs of rows(tx.world, 'evs')) {
    if (evs.inServiceSince !== null || mailServiceState(tx.world, evs.id) === 'down') continue;
    tx.patch('evs', evs.id, { inServiceSince: tx.world.now });
    tx.emit('users.connected', evs.id, { evs: evs.name, users: evs.users });
  }
  for (const evs of listEvssToSettle(tx)) settleOutage(tx, evs.id);
  settleRisk(tx);
}
