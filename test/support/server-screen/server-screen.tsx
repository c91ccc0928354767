import { useState } from 'react';
import type { Game } from '../../../src/app/game/game.ts';
import { useThrottledWorld } from '../../../src/app/game/use-frame.ts';
import { ClockControls } from '../../../src/app/play/room/clock/clock-controls.tsx';
import { OpenHandbookContext } from '../../../src/app/play/room/handbook-provider.tsx';
import { RunningJobsPanel } from '../../../src/app/play/room/jobs.tsx';
import { KvmPanel } from '../../../src/app/play/room/kvm-panel.tsx';
import { ScreenButtons } from '../../../src/app/play/room/screen-buttons.tsx';
import '../../../src/app/play/room/play.css';
import '../../../src/app/play/room/sidebar.css';
import '../../../src/app/play/room/stage/stage.css';
import '../../../src/app/play/room/top-bar.css';
import './server-screen.css';

const doNothing = () => {};

/** The game's server screen panel, with the controls that advance time and nothing else. */
export function ServerScreen({ game, firstNode }: { readonly game: Game; readonly firstNode: string }) {
  const [node, setNode] = useState(firstNode);
  const world = useThrottledWorld(game.session);
  return (
    <div className="app-screen play" data-view="kvm">
      <header className="server-screen-top">
        <ClockControls game={game} />
      </header>
      <main className="play-room">
        <div className="stage-bar">
          <div className="stage-views">
            <ScreenButtons world={world} tools={game.session.level.tools} shown={node} onOpen={setNode} />
          </div>
        </div>
        <div className="stage">
          {/* Without a help handler, the consoles would hide their Help commands. */}
          <OpenHandbookContext value={doNothing}>
            <KvmPanel game={game} node={node} />
          </OpenHandbookContext>
        </div>
      </main>
      <aside className="side">
        <RunningJobsPanel game={game} world={world} />
      </aside>
    </div>
  );
}
