import { type ComponentType, createContext, type ReactNode } from 'react';
import type { Game } from '../game/game.ts';

export interface GameLayoutProps {
  readonly game: Game;
  readonly onRestart: () => void;
  /** Replaces the text of the confirmation before a restart. */
  readonly restartWarning?: string | undefined;
  /** Extra sidebar content, shown above the objectives. */
  readonly aside?: ReactNode;
  /** Extra sidebar content, shown below the inspector. */
  readonly afterInspector?: ReactNode;
  /** Content that replaces the current objective bar. */
  readonly goal?: ReactNode;
  /** Opens the briefing on mount, for users who did not come through the briefing screen. */
  readonly showsBriefing?: boolean;
}

/** The layout of a design challenge. It belongs to a higher layer, so the root component provides it. */
export const ChallengeLayoutContext = createContext<ComponentType<GameLayoutProps> | null>(null);
