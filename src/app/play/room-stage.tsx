import { type ComponentProps, type ReactNode, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { SoundCaptions } from '#ui';
import type { Game } from '../game/game.ts';
import { useCompiledLevelTitle } from '../game/level-text.ts';
import { RoomPane } from '../rack-room/room-pane.tsx';
import { useSettings } from '../services/services.ts';
import { ErrorBoundary } from '../shell/error-boundary.tsx';
import { useMinWidth } from '../shell/use-min-width.ts';
import { useSoundWithCaptions } from './use-sound.ts';

/** The narrowest room, in CSS pixels, that fits a server screen beside the cluster view. */
const DOCK_MIN_WIDTH = 1000;

interface RoomStageProps
  extends Pick<ComponentProps<typeof RoomPane>, 'onOpenScreen' | 'onReady' | 'onUnavailable'> {
  readonly game: Game;
  readonly hasOpenScreen: boolean;
  readonly onParts: () => void;
  /** The notices and panels that cover the room. */
  readonly children: ReactNode;
}

/** The main area of the play page. While a server screen is docked, only the cluster view is beside it. */
export function RoomStage({ game, hasOpenScreen, children, ...callbacks }: RoomStageProps) {
  const { t } = useTranslation('room');
  const [{ roomLayout, consoleDocked }, change] = useSettings();
  const captions = useSoundWithCaptions(game);
  const { title } = useCompiledLevelTitle(game.session.level);
  const main = useRef<HTMLElement>(null);
  const canDock = useMinWidth(main, DOCK_MIN_WIDTH) && game.aids.clusterView;
  const isDocked = canDock && consoleDocked && hasOpenScreen;
  return (
    <main
      ref={main}
      className="play-room"
      data-can-dock={canDock}
      data-docked={isDocked}
      id="main"
      tabIndex={-1}
      aria-label={t('play.room')}
    >
      <h1 className="u-hidden">{t('play.heading', { level: title })}</h1>
      <ErrorBoundary name={t('play.room')}>
        <RoomPane
          {...callbacks}
          session={game.session}
          disclosure={game.disclosure}
          hasClusterView={game.aids.clusterView}
          layout={isDocked ? 'cluster' : roomLayout}
          onLayout={(layout) => change({ roomLayout: layout })}
        />
      </ErrorBoundary>
      {children}
      <div className="play-captions">
        <SoundCaptions captions={captions} />
      </div>
    </main>
  );
}
