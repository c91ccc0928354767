import { getClusterSnapshot } from '#cluster-view';
import { t } from '#i18n';
import type { Game } from '../../game/game.ts';
import { explainPhase } from '../cluster-view/phase-text.ts';
import { elementBounds } from '../messages/page-geometry.ts';
import { findUsableElement, type Guidance, textGuidance } from './guidance.ts';
import { findGuidedStep } from './lesson-clock.ts';
import { isLastLessonStep, type LessonStep } from './lesson-steps.ts';
import { pointAtClusterView } from './point-at-wait.ts';

type FailoverStep = Exclude<LessonStep, { readonly id: 'test' }>;

/** Says in one sentence what the simple diagram shows. */
function explainSimply({ session, disclosure }: Game, { id }: FailoverStep): Guidance {
  const { nodes } = getClusterSnapshot(session.frame().world, disclosure).model;
  const names = {
    failed: nodes.find(({ condition }) => condition !== null)?.name ?? '',
    standby: nodes.find(({ condition }) => condition === null)?.name ?? '',
  };
  const text = t(`coach:walkthrough.simple.${id === 'replay' ? 'start' : id}`, names);
  const server = document.querySelector<HTMLElement>('.cluster-diagram li:has(.diagram-server)');
  return {
    what: text,
    boxes: server === null ? [] : [elementBounds(server)],
    element: server,
    isWatching: true,
  };
}

function explainInDetail(game: Game, step: FailoverStep): Guidance {
  const showView = pointAtClusterView();
  if (showView !== null) return { ...showView, goal: t('coach:wait.outage.goal') };
  const { world } = game.session.frame();
  const element = findUsableElement(`[data-selection="${CSS.escape(step.target)}"]`);
  return {
    what: t(`coach:walkthrough.${step.id}`),
    why:
      step.id === 'replay'
        ? t('coach:walkthrough.replayReason')
        : explainPhase(world, getClusterSnapshot(world, game.disclosure), step.phase),
    boxes: element === null ? [] : [elementBounds(element)],
    element,
    isWatching: true,
  };
}

/** Explains the current step of a failover. Returns null if there is none, or if the trainee has paused. */
export function pointAtFailover(game: Game, isSimple = false): Guidance | null {
  const step = findGuidedStep(game, isSimple);
  const isHeld = game.lesson.pause.get() !== null;
  if (step === null || (!isHeld && game.pacer.status().reason === 'paused')) return null;
  if (step.id === 'test')
    return isHeld
      ? { ...textGuidance(t('coach:walkthrough.test')), goal: t('coach:wait.fault.goal'), isWatching: true }
      : null;
  const guidance = isSimple ? explainSimply(game, step) : explainInDetail(game, step);
  return isHeld && isLastLessonStep(step, isSimple)
    ? { ...guidance, what: `${guidance.what} ${t('coach:walkthrough.skip')}` }
    : guidance;
}
