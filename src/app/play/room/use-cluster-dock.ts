import { useEffect, useState } from 'react';
import type { World } from '#domain';
import { computerState } from '#domain/selectors';
import type { Game } from '../../game/game.ts';
import { useSettings } from '../../platform/services.ts';
import { isConsoleDocked } from '../../platform/store/settings.ts';
import { type ScreenId, WORKSTATION_SCREEN } from './screens.ts';

/** Shows the cluster view while a server screen is open. */
export interface ClusterDock {
  readonly isAvailable: boolean;
  /** In a room that is too narrow for both, the cluster view goes in `front` of the screen. */
  readonly placement: 'none' | 'beside' | 'front';
  toggle(): void;
  /** Returns to the user's preference after the cluster view was brought forward. */
  reset(): void;
}

interface ClusterDockOptions {
  /** The open screen, if any. */
  readonly screen: ScreenId | null;
  readonly isWide: boolean;
  readonly hasClusterView: boolean;
}

/** Docks the cluster view according to the settings, and brings it forward when the screen's server stops. */
export function useClusterDock(
  game: Game,
  { screen, isWide, hasClusterView }: ClusterDockOptions,
): ClusterDock {
  const { session, disclosure } = game;
  const [settings, change] = useSettings();
  const [isForward, setForward] = useState(false);
  const isAvailable = hasClusterView && (disclosure.clusterStates || disclosure.nlbStates);
  useEffect(() => {
    if (screen === null || screen === WORKSTATION_SCREEN) return;
    // If the trainee must find the cause, a frozen screen is evidence that must stay in view.
    const deadStates = disclosure.internals ? ['off', 'hung'] : ['off'];
    const isDead = (world: World) => deadStates.includes(computerState(world, screen));
    let wasDead = isDead(session.frame().world);
    return session.subscribe(({ world }) => {
      if (isDead(world) === wasDead) return;
      wasDead = !wasDead;
      setForward(wasDead);
    });
  }, [session, disclosure, screen]);
  const isShown = isAvailable && screen !== null && (isForward || (isWide && isConsoleDocked(settings)));
  return {
    isAvailable,
    placement: !isShown ? 'none' : isWide ? 'beside' : 'front',
    toggle: () => {
      setForward(!isShown && !isWide);
      if (isWide) change({ consoleDocked: !isShown, hasChosenDocking: true });
    },
    reset: () => setForward(false),
  };
}
