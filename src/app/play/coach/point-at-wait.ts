import { countAllAffectedUsers } from '#domain/selectors';
import { t } from '#i18n';
import { isAutomaticRecovery } from '#session';
import type { Game } from '../../game/game.ts';
import { findUsableElement, type Guidance, pointAtControl, textGuidance } from './guidance.ts';
import type { PendingOperation } from './pending-operation.ts';

/** Explains what the trainee is waiting for. It points at a control only if the wait would not end soon. */
export function pointAtWait({ pacer, session, isLed }: Game, pending: PendingOperation | null): Guidance {
  const { world } = session.frame();
  // Only a failover or a move is worth watching. Other work during an outage is an ordinary wait.
  const isWatched =
    pending === null ||
    isAutomaticRecovery(world) ||
    Object.values(world.ledger.open).some(({ moving }) => moving);
  const kind = countAllAffectedUsers(world) > 0 && isWatched ? 'outage' : (pending?.kind ?? 'fault');
  const name = pending?.name ?? '';
  const text = { goal: t(`coach:wait.${kind}.goal`, { name }), why: t(`coach:wait.${kind}.why`, { name }) };
  const { pace } = pacer.status();
  const resume = findUsableElement('.stage-paused button');
  if (resume !== null) return { ...text, ...pointAtControl(resume) };
  if (kind === 'outage' && pace !== 'paused')
    return { ...text, isWatching: true, ...(pointAtClusterView() ?? textGuidance(t('coach:watch'))) };
  const skip = isLed.get() || (pace !== 1 && pace !== 'paused') ? null : findUsableElement('.top-next');
  return { ...text, ...(skip === null ? textGuidance(t('coach:waitForClock')) : pointAtControl(skip)) };
}

/** Points at the control that uncovers the cluster view, or returns null if there is nothing to uncover. */
export function pointAtClusterView(): Guidance | null {
  const hasView = findUsableElement('.cluster-hotspots') !== null;
  const control = hasView
    ? null
    : (findUsableElement('.play[data-view=pager] .tabs .tab') ??
      findUsableElement('.stage-cluster[aria-pressed=false]'));
  return control === null ? null : pointAtControl(control);
}
