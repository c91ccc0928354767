import { type ComponentType, createContext, type ReactNode, use } from 'react';
import type { CompiledLevel } from '#levels';
import type { Game } from '../game/game.ts';
import type { DebriefViewProps } from './debrief/debrief-props.ts';

export interface ExtraCall {
  readonly label: string;
  readonly Dialog: ComponentType<{ readonly game: Game; readonly onClose: () => void }>;
}

export interface GameLayoutProps {
  readonly game: Game;
  readonly onRestart: () => void;
  /** Replaces the text of the confirmation before a restart. */
  readonly restartWarning?: string | undefined;
  /** Extra sidebar content, shown above the objectives. */
  readonly aside?: ReactNode;
  /** Extra sidebar content, shown below the inspector. */
  readonly afterInspector?: ReactNode;
  /** Someone else whom the Call menu offers. */
  readonly extraCall?: ExtraCall;
  /** Content that replaces the current objective bar. */
  readonly goal?: ReactNode;
  /** A notice that stays in view above the room. */
  readonly banner?: ReactNode;
  /** Content that replaces the racks for a team's incident lead. */
  readonly withoutRacks?: ReactNode;
  /** Content that replaces the note about the clock at the top of the briefing. */
  readonly briefingNote?: ReactNode;
  /** Keeps the clock from starting automatically. */
  readonly holdsClock?: boolean;
  /** Called whenever the room becomes visible without the briefing. */
  readonly onReady?: () => void;
  /** Opens the briefing on mount, for users who did not come through the briefing screen. */
  readonly showsBriefing?: boolean;
}

/** The views that replace the regular ones in a design challenge. They load on demand. */
export interface ChallengeViews {
  readonly Requirements: ComponentType<{ readonly level: CompiledLevel }>;
  readonly Scoring: ComponentType<{ readonly level: CompiledLevel }>;
  readonly YearLink: ComponentType<{ readonly level: CompiledLevel }>;
  readonly Layout: ComponentType<GameLayoutProps>;
  readonly Debrief: ComponentType<DebriefViewProps>;
}

/** The `challenge` area depends on this one, so the root component provides its views. */
export const ChallengeViewsContext = createContext<ChallengeViews | null>(null);

export function useChallengeViews(): ChallengeViews {
  const views = use(ChallengeViewsContext);
  if (views === null) throw new Error('useChallengeViews must be called inside a ChallengeViewsContext');
  return views;
}
