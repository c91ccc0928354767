import { type QueuedEvent, seconds } from '#kernel';
import type { DomainEvent } from '../core/domain-event.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import type { RiskReason } from './ledger.ts';
import { toAnnouncedRisks } from './risk.ts';

/** Redundancy is announced once it has lasted longer than the cluster needs to detect a failure (W-6) [SIM]. */
const CONFIRMATION_MS = seconds(10);
const TIMER = 'confirmation';

const isConfirmationPending = ({ world }: Tx): boolean =>
  world.queue.some(({ to, timerId }) => to === 'risk' && timerId === TIMER);

/** Logs a risk, unless it is the same one and its end was too brief to be announced. */
export function announceRisk(tx: Tx, risks: readonly RiskReason[]): void {
  const reasons = toAnnouncedRisks(tx.world, risks).join();
  const last = isConfirmationPending(tx)
    ? tx.world.events.findLast((event) => event.type === 'risk.began')
    : undefined;
  tx.cancel('risk', TIMER);
  if (last?.data.reasons !== reasons) tx.emit('risk.began', 'risk', { reasons }, 'warning');
}

export function scheduleRedundancyConfirmation(tx: Tx, riskMs: number): void {
  const event = { type: 'REDUNDANCY_HELD', minutes: Math.round(riskMs / 60_000) };
  // The end of a risk during a level's setup steps must not be announced after the run has started.
  tx.schedule('risk', event, tx.world.now < 0 ? 0 : CONFIRMATION_MS, TIMER);
}

/**
 * Whether an event begins or ends a risk that lasted no time. When a node leaves cleanly, the cluster adjusts its
 * votes in the same instant, so no failure could have come in between.
 */
export function isMomentaryRisk(
  event: DomainEvent,
  { events, queue = [] }: Pick<World, 'events'> & Partial<Pick<World, 'queue'>>,
): boolean {
  const began =
    event.type === 'risk.ended'
      ? events.findLast(({ type, id }) => type === 'risk.began' && id < event.id)
      : event;
  if (began?.type !== 'risk.began' || began.data.reasons !== 'quorum') return false;
  const due = began.at + CONFIRMATION_MS;
  const isConfirmed = (one: DomainEvent) => one.type === 'risk.ended' && one.at === due;
  if (event.type === 'risk.ended') return isConfirmed(event);
  return events.some(isConfirmed) || queue.some(({ to, at }) => to === 'risk' && at === due);
}

/** Logs that redundancy is restored, unless an outage has begun in the meantime. */
export function confirmRedundancy(tx: Tx, { minutes }: QueuedEvent): void {
  const isOut = Object.values(tx.world.ledger.open).some(({ moving, users }) => moving !== true && users > 0);
  if (!isOut && tx.world.ledger.riskReasons.length === 0)
    tx.emit('risk.ended', 'risk', { minutes: Number(minutes) });
}
