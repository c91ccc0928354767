import type { World } from '#domain';
import { countAllAffectedUsers, listWork } from '#domain/selectors';
import { t } from '#i18n';
import { isAutomaticRecovery } from '#session';
import type { Game } from '../../game/game.ts';
import { formatSpan } from '../../game/span-text.ts';
import { findPendingOperation } from './pending-operation.ts';

/** Says what a wait is for. `until` is its expected end, or null if it lasts until a fault occurs. */
export function describeWait(world: World, until: number | null = null) {
  const pending = findPendingOperation(world);
  // Only a failover or a move is worth watching. Other work during an outage is an ordinary wait.
  const isWatched =
    pending === null ||
    isAutomaticRecovery(world) ||
    Object.values(world.ledger.open).some(({ moving }) => moving);
  const quiet =
    until === null && listWork(world).every(({ kind }) => kind !== 'settling') ? 'fault' : 'settling';
  const kind = countAllAffectedUsers(world) > 0 && isWatched ? 'outage' : (pending?.kind ?? quiet);
  const name = pending?.name ?? '';
  return { kind, goal: t(`coach:wait.${kind}.goal`, { name }), why: t(`coach:wait.${kind}.why`, { name }) };
}

/** Offers to skip a wait whose end the skip control does not know, and would therefore pass. */
export function findSkipOffer({ session, pacer, isLed, can }: Game, until: number | null) {
  const { kind } = pacer.planSkip().destination;
  const isKnown = kind === 'work' || kind === 'recovery' || kind === 'outsideFailure';
  if (until === null || isKnown || isLed.get() || !can.controls) return null;
  const getSpan = () => Math.max(1, until - session.frame().world.now);
  return {
    label: t('room:clock.to.span', { span: formatSpan(getSpan()) }),
    perform: () => pacer.setPace('nextEvent', getSpan()),
  };
}
