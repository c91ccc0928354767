import { createContext, type ReactNode, useCallback, useState } from 'react';
import type { Game } from '../game/game.ts';
import { HandbookDialog } from '../handbook/handbook-dialog.tsx';
import type { Opening } from '../handbook/handbook-sheet.tsx';
import { useStandingClock } from './use-standing-clock.ts';

/** Provides a callback that opens the handbook dialog. Undefined during exams. */
export const OpenHandbook = createContext<((at: Opening) => void) | undefined>(undefined);

/** Hosts the handbook dialog and lets descendants open it. */
export function RoomHandbook({ game, children }: { readonly game: Game; readonly children: ReactNode }) {
  const [opened, setOpened] = useState<{ readonly at: Opening } | null>(null);
  const open = useCallback((at: Opening) => setOpened({ at }), []);
  return (
    <OpenHandbook value={game.isExam ? undefined : open}>
      {children}
      {opened !== null && <Reading game={game} at={opened.at} onClose={() => setOpened(null)} />}
    </OpenHandbook>
  );
}

function Reading({
  game,
  ...dialog
}: {
  readonly game: Game;
  readonly at: Opening;
  readonly onClose: () => void;
}) {
  useStandingClock(game);
  return (
    <div className="app-screen play-handbook">
      <HandbookDialog {...dialog} />
    </div>
  );
}
