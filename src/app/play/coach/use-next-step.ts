import { useEffect } from 'react';
import type { NextStep } from '#session';
import type { Game } from '../../game/game.ts';
import { getAdvisor } from '../../game/help/advisor.ts';
import { getToolStore } from '../../game/help/tools.ts';
import { createStore, useStore } from '../../platform/store/external-store.ts';
import { findPlace, isConsole } from './find-place.ts';

const noAdvice = createStore<NextStep | null>(null);

/**
 * Returns Help's next step, or null while it is looking or not needed. A repair can need a console that the level's
 * own solution does not, which then appears in the Start menu.
 */
export function useNextStep(game: Game, isNeeded = true): NextStep | null {
  const step = useStore(isNeeded ? getAdvisor(game) : noAdvice);
  useEffect(() => {
    if (step?.kind !== 'act') return;
    const { world } = game.session.frame();
    const tools = getToolStore(game);
    const usual = findPlace(world, step.command);
    const isMissing = findPlace(world, step.command, tools.get()) === null;
    if (isMissing && usual !== null && isConsole(usual)) tools.set([...tools.get(), usual]);
  }, [game, step]);
  return step;
}
