import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { RatedTrial } from '#session';
import { useMinWidth } from '#ui';
import type { Game } from '../../game/game.ts';
import { useCompiledLevelTitle } from '../../game/level-text.ts';
import { DiskCopyWarning } from '../../game/saves/disk-copy-warning.tsx';
import { StorageWarning } from '../../game/saves/storage-warning.tsx';
import { getMarkedHardwareStore } from '../../game/selection.ts';
import type { GameLayoutProps } from '../../play/challenge-views.ts';
import { FailureWatch } from '../../play/failure-test/failure-watch.tsx';
import { findPartHardware } from '../../play/failure-test/playback.ts';
import { MessageLayer } from '../../play/messages/message-layer.tsx';
import { submitWithFeedback } from '../../play/rack-room/hardware-commands.ts';
import { BackToEditorLink } from '../../play/room/back-to-editor.tsx';
import { ObjectivesPanel } from '../../play/room/objectives.tsx';
import { Dialogs } from '../../play/room/room-panels.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { DialogCloseActions, ModalDialog } from '../../shell/controls/dialog.tsx';
import { SegmentedControl } from '../../shell/controls/segmented-control.tsx';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { NewBuildNotice } from '../../shell/new-build-notice.tsx';
import { findTrialWorld, listStateTrials } from '../results/largest-risk.ts';
import { OpenInSandboxButton } from '../results/open-in-sandbox.tsx';
import { type ChallengeDialog, ChallengeTopBar } from './challenge-top-bar.tsx';
import { ClusterTab } from './cluster-tab.tsx';
import { DevicePanel, useChosenDevice } from './device-panel.tsx';
import { PartsTab } from './parts-tab.tsx';
import { PreviousDesignOffer } from './previous-design.tsx';
import { RackTab } from './rack-tab.tsx';
import { SheetTab } from './sheet-tab.tsx';
import { SubmitDialog } from './submit-dialog.tsx';
import { TestResults } from './test-results.tsx';
import { type Attempts, useAttempts, useBestAttemptMark } from './use-attempts.ts';
import { useChallengeKeys } from './use-challenge-keys.ts';
import { useResultMarks } from './use-result-marks.ts';
import { type Tab, tabs, useWorkTabs } from './use-work-tabs.ts';
import { useWorkbench, type Workbench } from './workbench.ts';
import { YourDesigns } from './your-designs.tsx';
import '../../shell/data-table.css';
import './challenge.css';
import './challenge-pages.css';

/** In a narrower window, the results appear only on their own tab. */
const TWO_COLUMNS_MIN_WIDTH = 900;

/** Tracks the trial that is being watched, and highlights its part in the racks of the design. */
function useWatchedTrial({ session }: Workbench, { test }: Attempts) {
  const [chosen, setChosen] = useState<RatedTrial | null>(null);
  const trial = chosen !== null && test?.trials.includes(chosen) ? chosen : null;
  useEffect(() => {
    const marked = getMarkedHardwareStore(session);
    marked.set(
      trial === null ? { devices: [], cables: [] } : findPartHardware(session.frame().world, trial.part),
    );
  }, [session, trial]);
  return {
    trial,
    fork: test !== null && trial !== null ? findTrialWorld(test, trial) : undefined,
    trials: test !== null && trial !== null ? listStateTrials(test, trial) : [],
    setChosen,
  };
}

/** The play screen of a design challenge: the design on the left, and its test results on the right. */
export function ChallengeLayout(props: GameLayoutProps) {
  const { t } = useTranslation('challenge');
  const { game } = props;
  const { session } = game;
  const bench = useWorkbench(session);
  const attempts = useAttempts(bench);
  useBestAttemptMark(bench, attempts, game.can.controls);
  const watched = useWatchedTrial(bench, attempts);
  const root = useRef<HTMLDivElement>(null);
  const isWide = useMinWidth(root, TWO_COLUMNS_MIN_WIDTH);
  const { tab, setTab, goTo, watch, stopWatching } = useWorkTabs(root, isWide, watched);
  const [dialog, setDialog] = useState<ChallengeDialog>(props.showsBriefing === true ? 'briefing' : 'none');
  const [rack, setRack] = useState('');
  const devices = useChosenDevice(bench);
  const deviceList = <DevicePanel bench={bench} chosen={devices.chosen} onChoose={devices.choose} />;
  useResultMarks(bench, attempts);
  const close = () => setDialog('none');
  const { title } = useCompiledLevelTitle(session.level);
  const test = () => {
    devices.choose(null);
    if (!isWide) setTab('results');
    if (attempts.isOutdated || attempts.shown === undefined)
      submitWithFeedback(session, { type: 'testDesign' });
    if (!attempts.isOutdated && attempts.test?.status !== 'running') attempts.test?.restart();
  };
  useChallengeKeys(root, () => bench.world.goal.outcome === 'running' && test());
  return (
    <div className="app-screen challenge" data-tab={tab} data-wide={isWide} ref={root}>
      <ChallengeTopBar game={game} bench={bench} attempts={attempts} onTest={test} onDialog={setDialog} />
      <nav className="challenge-tabs" aria-label={t('tabs.label')} tabIndex={-1}>
        <SegmentedControl<Tab>
          label={t('tabs.label')}
          value={tab}
          onChange={setTab}
          segments={tabs.map((id) => ({ id, label: t(`tabs.${id}`) }))}
        />
        {game.can.restart && <OpenInSandboxButton level={session.level} design={bench.design} size="small" />}
      </nav>
      <main className="challenge-main" data-two-columns={isWide} id="main" tabIndex={-1}>
        <h1 className="u-hidden">{t('heading', { title })}</h1>
        <section className="challenge-work" aria-label={t('tabs.workArea')} tabIndex={-1}>
          <div className="challenge-notices">
            <StorageWarning />
            <NewBuildNotice />
            <DiskCopyWarning />
            <BackToEditorLink game={game} />
            {game.can.controls && <PreviousDesignOffer bench={bench} />}
          </div>
          {/* The racks stay mounted, because drawing them again is slow. */}
          <Pane name={t('tabs.rack')} isHidden={tab !== 'rack'}>
            <RackTab
              game={game}
              bench={bench}
              isShown={tab === 'rack'}
              onParts={() => goTo('parts')}
              onHelp={() => setDialog('help')}
              onOpenScreen={() => goTo('cluster')}
            >
              {!isWide && deviceList}
            </RackTab>
          </Pane>
          {tab !== 'rack' && tab !== 'results' && (
            <Pane key={tab} name={t(`tabs.${tab}`)}>
              {tab === 'parts' && <PartsTab bench={bench} rack={rack} onRack={setRack} />}
              {tab === 'sheet' && <SheetTab bench={bench} />}
              {tab === 'cluster' && watched.fork === undefined && <ClusterTab bench={bench} />}
              {tab === 'cluster' && watched.fork !== undefined && (
                <div className="challenge-cluster">
                  <div className="challenge-heading">
                    <p className="challenge-note">
                      {t('cluster.watching', { number: attempts.shown?.number ?? 0 })}
                    </p>
                    <ActionButton size="small" onPress={stopWatching}>
                      {t('cluster.stopWatching')}
                    </ActionButton>
                  </div>
                  <FailureWatch
                    key={watched.trial?.maintenance?.id}
                    session={session}
                    fork={watched.fork}
                    trial={watched.trial}
                    trials={watched.trials}
                  />
                </div>
              )}
            </Pane>
          )}
        </section>
        <section
          className="challenge-results"
          aria-label={t('tabs.results')}
          tabIndex={-1}
          hidden={!isWide && tab !== 'results'}
        >
          {isWide && tab === 'rack' && deviceList}
          {props.aside}
          <ErrorBoundary name={t('tabs.results')}>
            <TestResults bench={bench} attempts={attempts} selected={watched.trial} onSelect={watch} />
            <YourDesigns bench={bench} attempts={attempts} />
          </ErrorBoundary>
        </section>
      </main>
      <MessageLayer session={session} />
      {dialog === 'submit' && <SubmitDialog game={game} bench={bench} attempts={attempts} onClose={close} />}
      {dialog === 'hints' && <HintsDialog game={game} onClose={close} />}
      <Dialogs
        open={dialog === 'submit' || dialog === 'hints' ? 'none' : dialog}
        game={game}
        onClose={close}
        onRestart={props.onRestart}
        restartWarning={props.restartWarning}
      />
    </div>
  );
}

function Pane(props: { readonly name: string; readonly isHidden?: boolean; readonly children: ReactNode }) {
  return (
    <div className="challenge-pane" data-hidden={props.isHidden}>
      <ErrorBoundary name={props.name}>{props.children}</ErrorBoundary>
    </div>
  );
}

function HintsDialog({ game, onClose }: { readonly game: Game; readonly onClose: () => void }) {
  const { t } = useTranslation('challenge');
  return (
    <ModalDialog title={t('top.hints')} onClose={onClose}>
      <div className="challenge-hints">
        <ObjectivesPanel game={game} />
      </div>
      <DialogCloseActions onClose={onClose} />
    </ModalDialog>
  );
}
