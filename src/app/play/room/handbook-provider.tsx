import { createContext, type ReactNode, useCallback, useState } from 'react';
import type { Game } from '../../game/game.ts';
import type { HandbookTarget } from '../../handbook/embedded-handbook.tsx';
import { HandbookDialog } from '../../handbook/handbook-dialog.tsx';
import { usePauseWhileMounted } from './use-pause-while-mounted.ts';

/** Provides a callback that opens the handbook dialog. Undefined during exams. */
export const OpenHandbookContext = createContext<((at: HandbookTarget) => void) | undefined>(undefined);

/** Hosts the handbook dialog and lets descendants open it. */
export function HandbookProvider({ game, children }: { readonly game: Game; readonly children: ReactNode }) {
  const [opened, setOpened] = useState<{ readonly at: HandbookTarget } | null>(null);
  const open = useCallback((at: HandbookTarget) => setOpened({ at }), []);
  return (
    <OpenHandbookContext value={game.can.handbook ? open : undefined}>
      {children}
      {opened !== null && (
        <PausingHandbookDialog game={game} at={opened.at} onClose={() => setOpened(null)} />
      )}
    </OpenHandbookContext>
  );
}

function PausingHandbookDialog({
  game,
  ...dialog
}: {
  readonly game: Game;
  readonly at: HandbookTarget;
  readonly onClose: () => void;
}) {
  usePauseWhileMounted(game);
  return (
    <div className="app-screen play-handbook">
      <HandbookDialog {...dialog} />
    </div>
  );
}
