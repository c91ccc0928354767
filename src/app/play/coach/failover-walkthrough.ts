import { findCurrentPhase, getClusterSnapshot, type Phase } from '#cluster-view';
import { t } from '#i18n';
import type { Game } from '../../game/game.ts';
import { explainPhase } from '../cluster-view/phase-text.ts';
import { elementBounds } from '../messages/page-geometry.ts';
import { findUsableElement, type Guidance } from './guidance.ts';
import { pointAtClusterView } from './point-at-wait.ts';

interface WalkthroughStep {
  readonly id: 'heartbeats' | 'arbitration' | 'start' | 'replay';
  readonly phase: Phase;
  /** The `data-selection` value of the object to highlight in the cluster view. */
  readonly target: string;
}

/** Returns the step of the current failover, in a level that introduces failovers with the coach. */
function findWalkthroughStep({ session, disclosure }: Game): WalkthroughStep | null {
  if (session.level.coach !== 'on') return null;
  const { model, recovery, activity } = getClusterSnapshot(session.frame().world, disclosure);
  const phase =
    recovery?.kind === 'nodeFailure' && activity?.isStuck === false ? findCurrentPhase(recovery) : undefined;
  if (phase?.id === 'arbitration') return { id: phase.id, phase, target: 'quorum:quorum' };
  if (phase?.id === 'start')
    return {
      id: activity?.code === 'replayingLogs' ? 'replay' : phase.id,
      phase,
      target: `group:${recovery?.group}`,
    };
  const silent = model.nodes.find(({ isSilent }) => isSilent);
  return phase?.id === 'heartbeats' && silent !== undefined
    ? { id: phase.id, phase, target: `node:${silent.id}` }
    : null;
}

/** Explains the current phase of a failover. Returns null if there is none, or if the clock is paused. */
export function pointAtFailover(game: Game): Guidance | null {
  const step = findWalkthroughStep(game);
  if (step === null || game.pacer.status().reason === 'paused') return null;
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
