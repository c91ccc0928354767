import { type ReactNode, use, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type NodeId, type PortId, simVersion } from '#domain';
import { findNodeByName, rows } from '#domain/selectors';
import type { Session } from '#session';
import { useNarrowScreen } from '#ui';
import type { Game } from '../game/game.ts';
import { getSelectionStore } from '../game/selection.ts';
import { useThrottledWorld } from '../game/use-frame.ts';
import { InspectorPanel } from '../inspector/lazy-inspector.tsx';
import { currentNoticeStore } from '../rack-room/notices.ts';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import type { PlayScreenPaneId } from '../rack-room/view.ts';
import { StorageWarning } from '../saves/storage-warning.tsx';
import { ConfirmDialog } from '../shell/confirm-dialog.tsx';
import { ErrorBoundary } from '../shell/error-boundary.tsx';
import { NewBuildNotice } from '../shell/new-build-notice.tsx';
import { useStore } from '../store/external-store.ts';
import { AddressPlanPanel } from './address-plan/plan-panel.tsx';
import { BackToEditorLink } from './back-to-editor.tsx';
import { BriefingDialog } from './briefing-dialog.tsx';
import { CallTechnicianButton } from './call-technician.tsx';
import { ClientAccessPanel } from './client-access-panel.tsx';
import { formatSimulatedClock } from './clock-text.ts';
import { CoachOffer, LazyCoach } from './coach-switch.tsx';
import { isCompactScreen } from './compact-screen.ts';
import { HandbookProvider, OpenHandbookContext } from './handbook-provider.tsx';
import { HelpDialog } from './help-dialog.tsx';
import { RunningJobsPanel } from './jobs.tsx';
import { KvmPanel, NoServersPanel } from './kvm-panel.tsx';
import { MilestoneCard } from './milestones/milestone-card.tsx';
import { getSidebarTab, MobileTabBar } from './mobile-tab-bar.tsx';
import { CurrentObjectiveBar } from './objectives/current-objective-bar.tsx';
import { ObjectivesPanel } from './objectives.tsx';
import { PagerPanel } from './pager.tsx';
import { PartsShelfDialog } from './parts/parts-shelf-dialog.tsx';
import { usePlayScreenShortcuts } from './room-shortcuts.ts';
import { RoomStage } from './room-stage.tsx';
import { ServerScreenButtons, WiringSummary } from './sidebar-panels.tsx';
import { TopBar } from './top-bar.tsx';
import { useSlowdownNotice } from './use-run-notices.ts';
import { WiringPanel } from './wiring/wiring-panel.tsx';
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
  const [node, setNode] = useState<NodeId | null>(null);
  const [dialog, setDialog] = useState<OpenDialog>(showsBriefing ? 'briefing' : 'none');
  const room = useRef<RoomHandle | null>(null);
  const [hasRoom, setHasRoom] = useState(true);
  // Defer the surrounding panels until the rack room is ready, so that the racks appear first.
  const [isRoomUp, setRoomUp] = useState(false);
  useSlowdownNotice(game);
  usePauseOnUnmount(game);
  const openScreen = (name: string) => {
    setNode(findNodeByName(session.frame().world, name)?.id ?? null);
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
  usePlayScreenShortcuts({ game, room, view, show, onHelp, isOff: dialog !== 'none' });
  return (
    <div className="app-screen play" data-view={view}>
      <TopBar
        game={game}
        onHelp={onHelp}
        onBriefing={() => setDialog('briefing')}
        onRestart={() => setDialog('restart')}
      />
      {view === 'room' && hasRoom && <CoachOffer game={game} />}
      {goal ?? (isRoomUp ? <CurrentObjectiveBar game={game} /> : <div className="goal" />)}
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
        <Notices game={game} />
        <Overlays
          game={game}
          view={view}
          node={node}
          onScreen={openScreen}
          onShowPort={hasRoom ? showPort : undefined}
          onParts={() => setDialog('parts')}
          onClose={() => setView('room')}
        />
      </RoomStage>
      {isRoomUp && (
        <Sidebar
          game={game}
          node={view === 'kvm' ? node : null}
          onScreen={openScreen}
          onWiring={() => setView('wiring')}
          aside={aside}
          afterInspector={afterInspector}
        />
      )}
      <MobileTabBar game={game} view={view} onView={show} />
      {isRoomUp && dialog === 'none' && <LazyCoach game={game} room={room} onView={setView} />}
      <Dialogs open={dialog} game={game} onClose={() => setDialog('none')} onRestart={onRestart} />
    </div>
  );
}

/** Stacks the notices that float over the rack room, so that none covers another. */
function Notices({ game }: { readonly game: Game }) {
  return (
    <div className="keeping">
      <StorageWarning />
      <NewBuildNotice />
      <NewerRulesNotice session={game.session} />
      <BackToEditorLink session={game.session} />
      <ActionFeedback session={game.session} />
    </div>
  );
}

type OpenDialog = 'none' | 'parts' | 'help' | 'briefing' | 'restart';

/** Renders the open modal dialog, if any. */
function Dialogs(props: {
  readonly open: OpenDialog;
  readonly game: Game;
  readonly onClose: () => void;
  readonly onRestart: () => void;
}) {
  const { t } = useTranslation('room');
  const { open, onClose } = props;
  if (open === 'parts') return <Parts session={props.game.session} onClose={onClose} />;
  if (open === 'help') return <HelpDialog onClose={onClose} />;
  if (open === 'briefing') return <BriefingDialog game={props.game} onClose={onClose} />;
  if (open === 'none') return null;
  const isSandbox = props.game.home?.screen === 'sandbox';
  return (
    <ConfirmDialog
      title={t(isSandbox ? 'play.restartSandboxTitle' : 'play.restartTitle')}
      body={t(isSandbox ? 'play.restartSandboxBody' : 'play.restartBody')}
      confirm={t('play.restartConfirm')}
      onCancel={onClose}
      onConfirm={props.onRestart}
    />
  );
}

function Parts({ session, onClose }: { readonly session: Session; readonly onClose: () => void }) {
  return <PartsShelfDialog session={session} world={useThrottledWorld(session)} onClose={onClose} />;
}

function GameInspector({
  game,
  onScreen,
}: {
  readonly game: Game;
  readonly onScreen: (node: string) => void;
}) {
  const onHandbook = use(OpenHandbookContext);
  return (
    <InspectorPanel
      session={game.session}
      disclosure={game.disclosure}
      onOpenScreen={onScreen}
      onHandbook={onHandbook}
    />
  );
}

/** Renders the wiring list, server screen, milestone card and, on a phone, the inspector over the room. */
function Overlays(props: {
  readonly game: Game;
  readonly view: PlayScreenPaneId;
  readonly node: NodeId | null;
  readonly onScreen: (node: string) => void;
  readonly onShowPort: ((port: PortId) => void) | undefined;
  readonly onParts: () => void;
  readonly onClose: () => void;
}) {
  const { session } = props.game;
  const world = useThrottledWorld(session);
  const isNarrow = useNarrowScreen();
  // The selected server might have been returned to the parts shelf.
  const servers = rows(world, 'node');
  const server = servers.find(({ id }) => id === props.node) ?? servers[0];
  return (
    <>
      {isNarrow && props.view === 'room' && (
        <div className="inspector-sheet">
          <GameInspector game={props.game} onScreen={props.onScreen} />
        </div>
      )}
      {props.view === 'wiring' && (
        <WiringPanel
          session={session}
          world={world}
          onOpenScreen={props.onScreen}
          onShowPort={props.onShowPort}
          onParts={props.onParts}
          onClose={props.onClose}
        />
      )}
      <KvmPanel
        session={session}
        world={world}
        node={props.view === 'kvm' ? (server?.name ?? null) : null}
        onNode={props.onScreen}
        onClose={props.onClose}
      />
      {props.view === 'kvm' && server === undefined && (
        <NoServersPanel
          onParts={world.shelf === undefined ? undefined : props.onParts}
          onClose={props.onClose}
        />
      )}
      {!props.game.isExam && !props.game.isTrial && <MilestoneCard session={session} />}
    </>
  );
}

function Sidebar(props: {
  readonly game: Game;
  readonly node: NodeId | null;
  readonly onScreen: (node: string) => void;
  readonly onWiring: () => void;
  readonly aside: ReactNode;
  readonly afterInspector: ReactNode;
}) {
  const { t } = useTranslation('room');
  const { game } = props;
  const world = useThrottledWorld(game.session);
  const isNarrow = useNarrowScreen();
  const hasSelection = useStore(getSelectionStore(game.session)) !== null;
  return (
    <aside className="side" aria-label={t(`play.${getSidebarTab(game).key}`)}>
      <ErrorBoundary name={t('pager.title')}>
        <PagerPanel world={world} level={game.session.level} isCompact={hasSelection}>
          {!game.isTrial && <CallTechnicianButton session={game.session} world={world} />}
        </PagerPanel>
        <RunningJobsPanel game={game} world={world} />
        <div className="side-rest">
          {props.aside}
          {!isNarrow && <GameInspector game={game} onScreen={props.onScreen} />}
          {props.afterInspector}
          {!game.isTrial && <ObjectivesPanel game={game} />}
          <ClientAccessPanel world={world} />
          <ServerScreenButtons
            world={world}
            shown={props.node === null ? null : (world.entities.node[props.node]?.name ?? null)}
            onOpen={props.onScreen}
          />
          <WiringSummary world={world} onOpen={props.onWiring} />
        </div>
        <AddressPlanPanel level={game.session.level} />
      </ErrorBoundary>
    </aside>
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

/** Pauses the simulation when the user leaves the screen. */
function usePauseOnUnmount(game: Game): void {
  useEffect(() => () => game.pacer.setPace('paused'), [game]);
}
