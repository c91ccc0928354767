import { t } from '#i18n';
import type { Game } from '../../game/game.ts';
import { findUsableElement, type Guidance, pointAtControl, textGuidance } from './guidance.ts';
import { describeWait, findSkipOffer } from './wait-text.ts';

/** Explains what the trainee is waiting for. It points at a control only if the wait would not end soon. */
export function pointAtWait(game: Game, until: number | null): Guidance {
  const { pacer, isLed } = game;
  const { kind, ...text } = describeWait(game, until);
  const { pace } = pacer.status();
  const resume = findUsableElement('.stage-paused button');
  if (resume !== null) return { ...text, ...pointAtControl(resume) };
  const offer = findSkipOffer(game, until);
  if (offer !== null) return { ...text, ...textGuidance(t('coach:press', { name: offer.label })), offer };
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
