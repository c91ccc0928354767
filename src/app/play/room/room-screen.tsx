import { type PropsWithChildren, use, useEffect, useEffectEvent, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getLevelActivity } from '#session';
import { RetainedScope } from '#ui';
import type { Game } from '../../game/game.ts';
import { DiskCopyWarning } from '../../game/saves/disk-copy-warning.tsx';
import { StorageWarning } from '../../game/saves/storage-warning.tsx';
import { EngineErrorNotice } from '../../shell/engine-error-notice.tsx';
import { NewBuildNotice } from '../../shell/new-build-notice.tsx';
import { type GameLayoutProps, useChallengeViews } from '../challenge-views.ts';
import { MessageLayer } from '../messages/message-layer.tsx';
import { BackToEditorLink } from './back-to-editor.tsx';
import { LazyCoach } from './coach-switch.tsx';
import { isCompactScreen } from './compact-screen.ts';
import { PanelIntroduction } from './gradual/panel-introduction.tsx';
import { useVisiblePanels, VisiblePanelsContext } from './gradual/visible-panels.ts';
import { HandbookProvider } from './handbook-provider.tsx';
import { RestartContext } from './help/restart-context.ts';
import { MobileTabBar } from './mobile-tab-bar.tsx';
import { NewerRulesNotice } from './newer-rules-notice.tsx';
import { useRetainedScreen } from './retained-screen.ts';
import type { OpenDialog } from './room-panels.tsx';
import { usePlayScreenShortcuts } from './room-shortcuts.ts';
import { SoundCaptions } from './sound-captions.tsx';
import { RoomStage } from './stage/room-stage.tsx';
import { usePanes } from './stage/use-panes.ts';
import { TopBar } from './top-bar.tsx';
import { useRoomPanels } from './use-room-panels.ts';
import { useStopwatch } from './use-stopwatch.ts';
import './play.css';
import './banners.css';
import './sidebar.css';

/** The main game layout: the score at the top, racks on the left, and pager and objectives on the right. */
export function GameLayout(props: GameLayoutProps) {
  const challenge = useChallengeViews();
  // The year's own screen shows the rack room between its reviews.
  const layouts = { room: Room, workbench: challenge.Layout, quarters: Room };
  const Layout = layouts[getLevelActivity(props.game.session.level).layout];
  return (
    <HandbookProvider game={props.game}>
      <VisiblePanelsContext value={useVisiblePanels(props.game, props.aside !== undefined)}>
        <RetainedScope name="" store={useRetainedScreen(props.game)}>
          <Layout {...props} />
        </RetainedScope>
      </VisiblePanelsContext>
    </HandbookProvider>
  );
}

function Room(props: GameLayoutProps) {
  const { game, onRestart, restartWarning, aside, afterInspector, goal, showsBriefing = false } = props;
  const { session } = game;
  const visible = use(VisiblePanelsContext);
  const panes = usePanes(game, visible);
  const { view, node, room, show, openScreen } = panes;
  const [dialog, setDialog] = useState<OpenDialog>(showsBriefing ? 'briefing' : 'none');
  const Panels = useRoomPanels(panes.isRoomUp);
  usePauseOnUnmount(game);
  useStopwatch(session);
  const isReady = panes.isRoomUp && dialog !== 'briefing';
  useOpenClock(game, isReady && !props.holdsClock);
  const onReady = useEffectEvent(() => props.onReady?.());
  useEffect(() => {
    if (isReady) onReady();
  }, [isReady]);
  const onHint = () => isCompactScreen() && show('pager');
  const onRestartPrompt = () => setDialog('restart');
  const onHelp = () => setDialog('help');
  const onBriefing = () => setDialog('briefing');
  usePlayScreenShortcuts({ game, room, view, show, onHelp, isOff: dialog !== 'none' });
  return (
    <RestartContext value={onRestartPrompt}>
      <div
        className="app-screen play"
        data-view={view}
        data-gradual={!visible.all}
        data-sidebar={visible.objectives}
      >
        <TopBar
          game={game}
          onHint={onHint}
          onHelp={onHelp}
          onBriefing={onBriefing}
          onRestart={onRestartPrompt}
        />
        <Banners game={game} banner={props.banner}>
          {Panels !== null && <Panels.Setbacks game={game} onHint={onHint} />}
        </Banners>
        {visible.objectives &&
          (goal ?? (Panels === null ? <div className="goal" /> : <Panels.CurrentObjectiveBar game={game} />))}
        <RoomStage
          game={game}
          panes={panes}
          diagram={Panels && <Panels.ClusterDiagram session={session} disclosure={game.disclosure} />}
          withoutRacks={props.withoutRacks}
          onParts={() => setDialog('parts')}
        >
          {Panels !== null && (
            <Panels.Overlays
              game={game}
              view={view}
              node={node}
              isCovered={panes.dock.placement === 'front'}
              onScreen={openScreen}
              onShowPort={panes.hasRacks ? panes.showPort : undefined}
              onParts={() => setDialog('parts')}
              onClose={() => show('room')}
            />
          )}
        </RoomStage>
        {Panels !== null && visible.objectives && (
          <Panels.Sidebar
            game={game}
            onScreen={openScreen}
            extraCall={props.extraCall}
            aside={aside}
            afterInspector={afterInspector}
          />
        )}
        {visible.objectives && (
          <MobileTabBar
            game={game}
            view={view}
            onView={show}
            unread={Panels && <Panels.UnreadCount game={game} isOpen={view === 'pager'} />}
          />
        )}
        <SoundCaptions game={game} />
        <MessageLayer session={session} />
        {!visible.all && <PanelIntroduction pacer={game.pacer} isHidden={dialog !== 'none'} />}
        {Panels !== null && dialog === 'none' && (
          <LazyCoach game={game} room={room} isSimple={!visible.all} onView={show} />
        )}
        {Panels !== null && (
          <Panels.Dialogs
            open={dialog}
            game={game}
            onClose={() => setDialog('none')}
            onRestart={onRestart}
            restartWarning={restartWarning}
            briefingNote={props.briefingNote}
          />
        )}
      </div>
    </RestartContext>
  );
}

/** The row for offers and warnings that are not about anything on the screen. */
function Banners({ game, banner, children }: PropsWithChildren<Pick<GameLayoutProps, 'game' | 'banner'>>) {
  const { t } = useTranslation('room');
  return (
    <section className="banners" aria-label={t('play.banners')}>
      <EngineErrorNotice />
      {banner}
      {children}
      <StorageWarning />
      <NewBuildNotice />
      <DiskCopyWarning />
      <NewerRulesNotice session={game.session} />
      <BackToEditorLink game={game} />
    </section>
  );
}

/** Starts the automatic pace when the room is first visible without the briefing. */
function useOpenClock({ pacer }: Game, isRoomVisible: boolean): void {
  const [hasBeenVisible, setHasBeenVisible] = useState(false);
  if (isRoomVisible && !hasBeenVisible) setHasBeenVisible(true);
  useEffect(() => {
    if (hasBeenVisible) pacer.open();
  }, [pacer, hasBeenVisible]);
}

/** Pauses the simulation when the user leaves the screen. A real-time run continues at normal speed. */
function usePauseOnUnmount({ pacer }: Game): void {
  useEffect(() => () => pacer.setPace('paused'), [pacer]);
}
