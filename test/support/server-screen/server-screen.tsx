import { useState } from 'react';
import type { Game } from '../../../src/app/game/game.ts';
import { useThrottledWorld } from '../../../src/app/game/use-frame.ts';
import { OpenHandbookContext } from '../../../src/app/play/room/handbook-provider.tsx';
import { RunningJobsPanel } from '../../../src/app/play/room/jobs.tsx';
import { KvmPanel } from '../../../src/app/play/room/kvm-panel.tsx';
import { SpeedControl } from '../../../src/app/play/room/speed-control.tsx';
import type { ClusterDock } from '../../../src/app/play/room/use-cluster-dock.ts';
import '../../../src/app/play/room/play.css';
import '../../../src/app/play/room/sidebar.css';
import '../../../src/app/play/room/top-bar.css';
import './server-screen.css';

const doNothing = () => {};
/** The dock button does nothing here, but it takes space from the screen. */
const dock: ClusterDock = { isAvailable: true, placement: 'none', toggle: doNothing, reset: doNothing };

/** The game's server screen panel, with the controls that advance time and nothing else. */
export function ServerScreen({ game, firstNode }: { readonly game: Game; readonly firstNode: string }) {
  const [node, setNode] = useState(firstNode);
  const world = useThrottledWorld(game.session);
  return (
    <div className="app-screen play" data-view="kvm">
      <header className="server-screen-top">
        <SpeedControl game={game} />
      </header>
      <main className="play-room">
        {/* Without a help handler, the consoles would hide their Help commands. */}
        <OpenHandbookContext value={doNothing}>
          <KvmPanel game={game} world={world} node={node} dock={dock} onNode={setNode} onClose={doNothing} />
        </OpenHandbookContext>
      </main>
      <aside className="side">
        <RunningJobsPanel game={game} world={world} />
      </aside>
    </div>
  );
}
