import { createContext, useMemo } from 'react';
import type { Game } from '../../../game/game.ts';
import { useSessionValue } from '../../../game/use-frame.ts';
import { useSettings } from '../../../platform/services.ts';
import { useCoachToggle } from '../coach-switch.tsx';
import { type IntroducedPanel, introducedPanels, listNeededPanels } from './needed-panels.ts';

/** The parts of the play screen that are shown. `all` covers those that no level introduces. */
export type VisiblePanels = Readonly<Record<IntroducedPanel | 'all', boolean>>;

const ALL_PANELS: VisiblePanels = {
  objectives: true,
  speed: true,
  outage: true,
  all: true,
};

export const VisiblePanelsContext = createContext(ALL_PANELS);

/** Whether the run hides panels by default. */
export function hasGradualPanels({ session: { level }, can }: Game): boolean {
  return level.hasGradualPanels === true && can.gradualPanels;
}

/** Derives the visible panels from the run, so that they are correct after a reload or an undo. */
export function useVisiblePanels(game: Game, hasClassPanel: boolean): VisiblePanels {
  const { session } = game;
  const [{ showsAllPanels }] = useSettings();
  const isCoached = useCoachToggle(game)?.isOn === true;
  const isGradual = hasGradualPanels(game) && !showsAllPanels;
  // A string keeps its identity between frames.
  const needed = useSessionValue(session, (world) =>
    isGradual
      ? listNeededPanels({ world, isCoached, hasClassPanel, hasActed: session.log().length > 0 }).join()
      : null,
  );
  return useMemo(() => {
    if (needed === null) return ALL_PANELS;
    const panels = { ...ALL_PANELS, all: false };
    for (const panel of introducedPanels) panels[panel] = needed.split(',').includes(panel);
    return panels;
  }, [needed]);
}
