import { useEffect, useState } from 'react';
import { findCurrentPhase, getClusterSnapshot } from '#cluster-view';
import type { World } from '#domain';
import { computerState } from '#domain/selectors';
import type { Game } from '../../../game/game.ts';
import { useSessionValue } from '../../../game/use-frame.ts';
import { useSettings } from '../../../platform/services.ts';
import { getClusterViewChoice } from '../../../platform/store/settings.ts';
import { type ScreenId, WORKSTATION_SCREEN } from '../screens.ts';

/** The place of the cluster view in relation to the racks or the server screen. */
export interface ClusterDock {
  readonly isAvailable: boolean;
  /** In a room that is too narrow for both, the cluster view goes in `front`. */
  readonly placement: 'none' | 'beside' | 'front';
  /** Follows the user's request. The choice for a wide room is saved. */
  setShown(isShown: boolean): void;
  /** Puts the cluster view away if it was brought forward. */
  reset(): void;
}

interface ClusterDockOptions {
  /** The open screen, if any. */
  readonly screen: ScreenId | null;
  readonly isWide: boolean;
  readonly hasClusterView: boolean;
  /** Whether the wiring list or the pager needs the space. */
  readonly isCovered: boolean;
}

/**
 * Keeps the cluster view closed, except in the sandbox and on request. It also opens for a failover that it can
 * explain, unless the user has closed it in this run, and when the server on the screen stops.
 */
export function useClusterDock(game: Game, options: ClusterDockOptions): ClusterDock {
  const { disclosure, can } = game;
  const { isWide } = options;
  const [settings, change] = useSettings();
  const [choiceInRun, setChoiceInRun] = useState<boolean | null>(null);
  const [isForward, setForward] = useState(false);
  const isFailingOver = useSessionValue(game.session, (world) => explainsFailover(world, game));
  if (isFailingOver && choiceInRun === null) setChoiceInRun(true);
  useServerStops(game, options.screen, setForward);
  const isAvailable = options.hasClusterView && (disclosure.clusterStates || disclosure.nlbStates);
  const isWanted = isForward || (isWide && (choiceInRun ?? getClusterViewChoice(settings) ?? can.faults));
  return {
    isAvailable,
    placement: !isAvailable || !isWanted || options.isCovered ? 'none' : isWide ? 'beside' : 'front',
    setShown(isShown) {
      setForward(isShown && !isWide);
      if (!isWide) return;
      setChoiceInRun(isShown);
      change({ consoleDocked: isShown, hasChosenDocking: true });
    },
    reset: () => setForward(false),
  };
}

function explainsFailover(world: World, { disclosure }: Game): boolean {
  const recovery = disclosure.internals ? getClusterSnapshot(world, disclosure).recovery : null;
  return recovery !== null && findCurrentPhase(recovery) !== undefined;
}

/** Reports when the server on a screen stops, and when it starts again. */
function useServerStops(
  { session, disclosure }: Game,
  screen: ScreenId | null,
  onChange: (hasStopped: boolean) => void,
): void {
  useEffect(() => {
    if (screen === null || screen === WORKSTATION_SCREEN) return;
    // If the trainee must find the cause, a frozen screen is evidence that must stay in view.
    const deadStates = disclosure.internals ? ['off', 'hung'] : ['off'];
    const isDead = (world: World) => deadStates.includes(computerState(world, screen));
    let wasDead = isDead(session.frame().world);
    return session.subscribe(({ world }) => {
      if (isDead(world) === wasDead) return;
      wasDead = !wasDead;
      onChange(wasDead);
    });
  }, [session, disclosure, screen, onChange]);
}
