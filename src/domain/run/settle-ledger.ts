import { addDelay, ms } from '#kernel';
import { listSteppedResources } from '../cluster/states.ts';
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
import { mailServiceState } from '../exchange/mail-state.ts';
import type { ExchangeVirtualServer } from '../exchange/world.ts';
import { type Attribution, attributeFailure, attributeOngoingOutage } from './attribution.ts';
import type { DowntimeEntry, Ledger, OngoingOutage } from './ledger.ts';
import { listCurrentRiskReasons } from './risk.ts';
import { announceRisk, scheduleRedundancyConfirmation } from './risk-events.ts';

export const emptyLedger: Ledger = {
  entries: [],
  open: {},
  incidentsAtCommands: {},
  riskMs: 0,
  riskSince: null,
  riskReasons: [],
};

/** Returns the number of affected users, and the weighted count if it differs. */
export function currentImpact(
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
  const {
    from,
    began: _began,
    moving: _moving,
    hasEmptyMailboxes: _empty,
    repeating: _repeating,
    ...rest
  } = open;
  return [{ evs, from, to: world.now, ...rest }];
}

function beginOutage(tx: Tx, evs: EvsId, impact: Impact): void {
  const { world } = tx;
  const moving = isAffectedOnlyByMailboxMoves(world, evs);
  const loss: OngoingOutage = {
    from: world.now,
    began: world.now,
    ...attributeFailure(tx, evs, getLossWeightedUserCount(impact)),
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

/** Ends the current interval of an outage and begins the next one. */
function beginInterval(tx: Tx, evs: EvsId, open: OngoingOutage, fields: Attribution & Impact): void {
  const { world } = tx;
  const next = {
    from: world.now,
    began: open.began,
    ...(open.moving === true ? { moving: true } : {}),
    ...fields,
  };
  tx.setLedger({
    ...world.ledger,
    entries: [...world.ledger.entries, ...closeInterval(evs, open, world)],
    open: { ...world.ledger.open, [evs]: next },
  });
}

/** Charges the trainee with the time that each ongoing incident needs to regain the progress they discarded. */
export function chargeDiscardedProgress(tx: Tx, progressMs: number): void {
  if (progressMs === 0) return;
  for (const [evs, open] of Object.entries(tx.world.ledger.open) as [EvsId, OngoingOutage][]) {
    if (open.kind === 'ownAction' && open.repeating === undefined) continue;
    const until = addDelay(open.repeating?.until ?? tx.world.now, ms(progressMs));
    const repeating = { until, cause: open.repeating?.cause ?? open.cause };
    beginInterval(tx, evs, open, {
      ...currentImpact(tx.world, evs),
      kind: 'ownAction',
      cause: tx.cause,
      repeating,
    });
    tx.schedule('goal', { type: 'PROGRESS_REGAINED' }, until - tx.world.now);
  }
}

function updateOutage(tx: Tx, evs: EvsId, open: OngoingOutage, impact: Impact): void {
  const attribution = attributeOngoingOutage(tx, evs, open, getLossWeightedUserCount(impact));
  if (
    attribution.cause === open.cause &&
    attribution.kind === open.kind &&
    impact.users === open.users &&
    getLossWeightedUserCount(impact) === getLossWeightedUserCount(open)
  )
    return;
  beginInterval(tx, evs, open, { ...attribution, ...impact });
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
  // Users can return in stages, so report the most who were affected at once.
  const { entries } = tx.world.ledger;
  // The ledger has no entry for a first stage that ended while the clock was paused.
  const lost = tx.world.events.findLast(({ type, subject }) => type === 'users.lost' && subject === evs);
  const first = lost?.type === 'users.lost' && lost.at >= open.began ? lost.data.users : 0;
  const users = entries
    .slice(entries.findLastIndex(({ to }) => to <= open.began) + 1)
    .filter((entry) => entry.evs === evs)
    .reduce((most, entry) => Math.max(most, entry.users), Math.max(first, open.users));
  tx.emit('users.restored', evs, { evs: tx.get('evs', evs).name, users, minutes });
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
  if (isNew && counts && ledger.riskSince === null) announceRisk(tx, reasons);
  if (isNew && reasons.length === 0) scheduleRedundancyConfirmation(tx, ended);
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
