import { type ReactNode, Suspense, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PortId } from '#domain';
import type { Game } from '../../game/game.ts';
import { useSettings } from '../../platform/services.ts';
import { type RoomHandle, RoomPane } from '../../play/rack-room/room-pane.tsx';
import { WiringPanel } from '../../play/room/lazy-dialogs.ts';
import { useShortcuts } from '../../play/room/use-shortcuts.ts';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import type { Workbench } from './workbench.ts';

const ignore = () => {};

/** The racks, with the wiring list on request. */
export function RackTab(props: {
  readonly game: Game;
  readonly bench: Workbench;
  readonly isShown: boolean;
  readonly onParts: () => void;
  readonly onHelp: () => void;
  /** The servers have screens only in the built cluster. */
  readonly onOpenScreen: () => void;
  /** Shown below the racks in a narrow window. */
  readonly children: ReactNode;
}) {
  const { t } = useTranslation('room');
  const { game, bench, onParts, onOpenScreen } = props;
  const [isWiring, setWiring] = useState(false);
  const room = useRef<RoomHandle | null>(null);
  useShortcuts(useSettings()[0], (action) => {
    // This tab stays mounted, so it handles the single-key shortcuts of the whole screen.
    if (action === 'help') props.onHelp();
    if (!props.isShown) return;
    if (action === 'wiring') setWiring(!isWiring);
    if (action === 'flip' || action === 'fit') room.current?.[action]();
  });
  const showPort = (port: PortId) => {
    setWiring(false);
    room.current?.showPort(port);
  };
  return (
    <>
      <div className="challenge-rack">
        <div className="challenge-stage">
          <ErrorBoundary name={t('play.room')}>
            <RoomPane
              session={game.session}
              disclosure={game.disclosure}
              hasClusterView={false}
              layout="rack"
              onOpenScreen={onOpenScreen}
              onReady={(handle) => {
                room.current = handle;
              }}
              onUnavailable={ignore}
              onWiring={() => setWiring(true)}
            />
          </ErrorBoundary>
        </div>
        {props.children}
      </div>
      {isWiring && (
        <ErrorBoundary name={t('wiring.title')}>
          <Suspense>
            <WiringPanel
              session={game.session}
              world={bench.world}
              showsInternals
              onOpenScreen={onOpenScreen}
              onShowPort={showPort}
              onParts={onParts}
              onClose={() => setWiring(false)}
            />
          </Suspense>
        </ErrorBoundary>
      )}
    </>
  );
}
