import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type PortId, simVersion } from '#domain';
import { findNodeByName, rows } from '#domain/selectors';
import { isRealTime, type Session } from '#session';
import type { Game } from '../game/game.ts';
import { useThrottledWorld } from '../game/use-frame.ts';
import { currentNoticeStore } from '../rack-room/notices.ts';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import type { PlayScreenPaneId } from '../rack-room/view.ts';
import { StorageWarning } from '../saves/storage-warning.tsx';
import { NewBuildNotice } from '../shell/new-build-notice.tsx';
import { useStore } from '../store/external-store.ts';
import { BackToEditorLink } from './back-to-editor.tsx';
import { formatSimulatedClock } from './clock-text.ts';
import { CoachOffer, LazyCoach } from './coach-switch.tsx';
import { isCompactScreen } from './compact-screen.ts';
import { HandbookProvider } from './handbook-provider.tsx';
import { MobileTabBar } from './mobile-tab-bar.tsx';
import type { OpenDialog } from './room-panels.tsx';
import { usePlayScreenShortcuts } from './room-shortcuts.ts';
import { RoomStage } from './room-stage.tsx';
import { type ScreenId, WORKSTATION_SCREEN } from './screens.ts';
import { TopBar } from './top-bar.tsx';
import { useRoomPanels } from './use-room-panels.ts';
import './play.css';
import './notices.css';
import './sidebar.css';

interface GameLayoutProps {
  readonly game: Game;
  readonly onRestart: () => void;
  /** Extra sidebar content, shown above the objectives. */
  readonly aside?: ReactNode;
  /** Extra sidebar content, shown below the inspector. */
  readonly afterInspector?: ReactNode;
  /** Content that replaces the current objective bar. */
  readonly goal?: ReactNode;
  /** Opens the briefing on mount, for users who did not come through the briefing screen. */
  readonly showsBriefing?: boolean;
}

/** The main game layout: the score at the top, racks on the left, and pager and objectives on the right. */
export function GameLayout(props: GameLayoutProps) {
  return (
    <HandbookProvider game={props.game}>
      <Room {...props} />
    </HandbookProvider>
  );
}

function Room({ game, onRestart, aside, afterInspector, goal, showsBriefing = false }: GameLayoutProps) {
  const { session } = game;
  const [view, setView] = useState<PlayScreenPaneId>('room');
  // Store the ID because Windows Setup can rename the server while its screen is open.
  const [node, setNode] = useState<ScreenId | null>(null);
  const [dialog, setDialog] = useState<OpenDialog>(showsBriefing ? 'briefing' : 'none');
  const room = useRef<RoomHandle | null>(null);
  const [hasRoom, setHasRoom] = useState(true);
  const [isRoomUp, setRoomUp] = useState(false);
  const Panels = useRoomPanels(isRoomUp);
  usePauseOnUnmount(game);
  useRealTimeClock(game, isRoomUp && dialog !== 'briefing');
  const openScreen = (name: string) => {
    setNode(name === WORKSTATION_SCREEN ? name : (findNodeByName(session.frame().world, name)?.id ?? null));
    setView('kvm');
  };
  const show = (next: PlayScreenPaneId) => {
    if (next === 'kvm' && node === null) setNode(rows(session.frame().world, 'node')[0]?.id ?? null);
    setView(next);
  };
  const showPort = (port: PortId) => {
    // On a narrow screen, the wiring list covers the rack room.
    if (isCompactScreen()) setView('room');
    room.current?.showPort(port);
  };
  const onHelp = () => setDialog('help');
  const onBriefing = () => setDialog('briefing');
  usePlayScreenShortcuts({ game, room, view, show, onHelp, isOff: dialog !== 'none' });
  return (
    <div className="app-screen play" data-view={view}>
      <TopBar game={game} onHelp={onHelp} onBriefing={onBriefing} onRestart={() => setDialog('restart')} />
      {view === 'room' && hasRoom && <CoachOffer game={game} />}
      {goal ?? (Panels === null ? <div className="goal" /> : <Panels.CurrentObjectiveBar game={game} />)}
      <RoomStage
        game={game}
        hasOpenScreen={view === 'kvm'}
        onOpenScreen={openScreen}
        onParts={() => setDialog('parts')}
        onReady={(handle) => {
          room.current = handle;
          setRoomUp(true);
          if (handle !== null) setHasRoom(true);
        }}
        onUnavailable={() => {
          setHasRoom(false);
          setRoomUp(true);
          setView('wiring');
        }}
      >
        {/* Stacked, so that no notice covers another. */}
        <div className="keeping">
          <StorageWarning />
          <NewBuildNotice />
          <NewerRulesNotice session={session} />
          <BackToEditorLink session={session} />
          <ActionFeedback session={session} />
        </div>
        {Panels !== null && (
          <Panels.Overlays
            game={game}
            view={view}
            node={node}
            onScreen={openScreen}
            onShowPort={hasRoom ? showPort : undefined}
            onParts={() => setDialog('parts')}
            onClose={() => setView('room')}
          />
        )}
      </RoomStage>
      {Panels !== null && (
        <Panels.Sidebar
          game={game}
          node={view === 'kvm' ? node : null}
          onScreen={openScreen}
          onWiring={() => setView('wiring')}
          onBriefing={onBriefing}
          aside={aside}
          afterInspector={afterInspector}
        />
      )}
      <MobileTabBar game={game} view={view} onView={show} />
      {Panels !== null && dialog === 'none' && <LazyCoach game={game} room={room} onView={setView} />}
      {Panels !== null && (
        <Panels.Dialogs open={dialog} game={game} onClose={() => setDialog('none')} onRestart={onRestart} />
      )}
    </div>
  );
}

/** Briefly shows feedback on the last action. `Announcer` delivers the same text to screen readers. */
function ActionFeedback({ session }: { readonly session: Session }) {
  const shown = useStore(currentNoticeStore);
  const world = useThrottledWorld(session);
  if (shown === null || shown.holds?.(world) === false) return null;
  return (
    <p key={shown.id} className="answer" data-kind={shown.kind}>
      {shown.text}
    </p>
  );
}

/** Notifies the trainee that the run was started in an earlier version of the game. */
function NewerRulesNotice({ session }: { readonly session: Session }) {
  const { t } = useTranslation('room');
  const [isRead, setRead] = useState(false);
  if (session.base === null || session.base.rules === simVersion || isRead) return null;
  return (
    <p className="app-notice" role="status">
      {t('play.newerRules', { time: formatSimulatedClock(session.base.world, session.base.world.now) })}{' '}
      <button type="button" className="app-button" data-size="small" onClick={() => setRead(true)}>
        {t('play.understood')}
      </button>
    </p>
  );
}

/** Starts the clock of a real-time run as soon as the room is visible and the instructor is not pausing it. */
function useRealTimeClock({ session, pacer, isLed }: Game, isRoomVisible: boolean): void {
  const canStart = !useStore(isLed) && isRoomVisible;
  useEffect(() => {
    if (canStart && isRealTime(session.frame().world) && pacer.pace() === 'paused') pacer.setPace(1);
  }, [session, pacer, canStart]);
}

/** Pauses the simulation when the user leaves the screen. A real-time run continues at normal speed. */
function usePauseOnUnmount(game: Game): void {
  useEffect(() => () => game.pacer.setPace('paused'), [game]);
}
