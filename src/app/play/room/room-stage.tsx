import {
  type ComponentProps,
  type ReactNode,
  type RefObject,
  use,
  useEffect,
  useEffectEvent,
  useState,
} from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../../game/game.ts';
import { useCompiledLevelTitle } from '../../game/level-text.ts';
import { useSettings } from '../../platform/services.ts';
import type { RoomLayoutChoice } from '../../platform/store/settings.ts';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { SIDE_BY_SIDE_MIN_WIDTH } from '../rack-room/room-layout.tsx';
import { RoomPane } from '../rack-room/room-pane.tsx';
import type { PlayScreenPaneId } from '../rack-room/view.ts';
import { VisiblePanelsContext } from './gradual/visible-panels.ts';
import { SoundCaptions } from './sound-captions.tsx';
import type { ClusterDock } from './use-cluster-dock.ts';
import { useSoundWithCaptions } from './use-sound.ts';

interface RoomStageProps
  extends Pick<ComponentProps<typeof RoomPane>, 'onOpenScreen' | 'onReady' | 'onUnavailable'> {
  readonly ref: RefObject<HTMLElement | null>;
  readonly game: Game;
  readonly view: PlayScreenPaneId;
  readonly onView: (view: PlayScreenPaneId) => void;
  readonly dock: ClusterDock['placement'];
  readonly canDrawCluster: boolean;
  /** Whether the wiring list takes the place of racks that cannot be drawn, instead of covering the room. */
  readonly isListInline: boolean;
  /** Shown until the cluster view is introduced. */
  readonly diagram: ReactNode;
  readonly onParts: () => void;
  /** The notices and panels that cover the room. */
  readonly children: ReactNode;
}

/** The main area of the play page. While the cluster view is docked to a server screen, the racks are hidden. */
export function RoomStage(props: RoomStageProps) {
  const { t } = useTranslation('room');
  const { game, dock } = props;
  const panels = use(VisiblePanelsContext);
  const [layout, setLayout] = useRoomLayout(props);
  const captions = useSoundWithCaptions(game);
  const { title } = useCompiledLevelTitle(game.session.level);
  return (
    <main
      ref={props.ref}
      className="play-room"
      data-dock={dock}
      data-inline-list={props.isListInline}
      id="main"
      tabIndex={-1}
      aria-label={t('play.room')}
    >
      <h1 className="u-hidden">{t('play.heading', { level: title })}</h1>
      <ErrorBoundary name={t('play.room')}>
        <RoomPane
          session={game.session}
          disclosure={game.disclosure}
          hasClusterView={game.can.clusterView && panels.clusterView}
          aside={game.can.clusterView && !panels.clusterView ? props.diagram : undefined}
          layout={dock === 'none' ? layout : 'cluster'}
          onLayout={setLayout}
          onOpenScreen={props.onOpenScreen}
          onReady={props.onReady}
          onUnavailable={props.onUnavailable}
          onParts={props.onParts}
          onWiring={panels.all ? undefined : () => props.onView('wiring')}
        />
      </ErrorBoundary>
      {props.children}
      <div className="play-captions">
        <SoundCaptions captions={captions} />
      </div>
    </main>
  );
}

/**
 * Returns the layout and its setter. The saved layout does not apply while panels are being introduced, or in a
 * repair lab, which starts with only the racks.
 */
function useRoomLayout({ game, ref, view, onView, canDrawCluster, isListInline }: RoomStageProps) {
  const panels = use(VisiblePanelsContext);
  const [{ roomLayout }, change] = useSettings();
  const isRepairLab = game.session.level.setup.spares?.isSelfService === true;
  const isSaved = panels.all && !isRepairLab;
  const [ownLayout, setOwnLayout] = useState<RoomLayoutChoice>(isRepairLab ? 'rack' : 'both');
  const revealClusterView = useEffectEvent(() => {
    const isWide = (ref.current?.clientWidth ?? 0) >= SIDE_BY_SIDE_MIN_WIDTH;
    setOwnLayout(isWide ? 'both' : 'cluster');
    if (view !== 'kvm' && !(isWide && isListInline)) onView('room');
  });
  const isIntroduced = panels.clusterView && !panels.all && canDrawCluster;
  useEffect(() => {
    if (isIntroduced) revealClusterView();
  }, [isIntroduced]);
  const setLayout = (layout: RoomLayoutChoice) => {
    if (isSaved) change({ roomLayout: layout });
    else setOwnLayout(layout);
    if (isListInline) onView(layout === 'cluster' ? 'room' : 'wiring');
  };
  const chosen = isSaved ? roomLayout : ownLayout;
  const needsRackArea = isListInline && view === 'wiring';
  return [needsRackArea && chosen === 'cluster' ? 'both' : chosen, setLayout] as const;
}
