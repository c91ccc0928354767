import { Suspense, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { lazyView } from '#ui';
import { isSealed } from '../../game/sealed-run.ts';
import { useSessionValue } from '../../game/use-frame.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { GameLayout } from '../../play/room/room-screen.tsx';
import { ConfirmDialog } from '../../shell/confirm-dialog.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { TraineeClassPanel } from './class-panel.tsx';
import { InstructorBanner } from './instructor-banner.tsx';
import { useIsGradedAgain, useRestartWarning } from './lab-status.tsx';
import type { ActiveSeat } from './open-seat.ts';

const DebriefView = lazyView(async () => (await import('../../play/debrief/debrief-view.tsx')).DebriefView);

/** Shows a seat's rack room or its debrief. The seat stays connected, so messages reach the trainee on both. */
export function SeatPages(props: {
  readonly activeSeat: ActiveSeat;
  readonly showsDebrief: boolean;
  /** Opens the seat again, after a restart or when its rules have changed. */
  readonly onReopen: () => void;
}) {
  const { activeSeat, onReopen } = props;
  const { game } = activeSeat;
  const isWithheld = useSessionValue(game.session, (world) => isSealed(game, world));
  const showsDebrief = props.showsDebrief && !isWithheld;
  useEffect(() => {
    if (props.showsDebrief && isWithheld) navigate({ screen: 'class', pin: game.key }, 'replace');
  }, [props.showsDebrief, isWithheld, game]);
  const isGradedAgain = useIsGradedAgain(activeSeat);
  useEffect(() => {
    if (isGradedAgain) onReopen();
  }, [isGradedAgain, onReopen]);
  const restartWarning = useRestartWarning(activeSeat);
  const [needsBriefing, setNeedsBriefing] = useState(activeSeat.needsBriefing);
  if (showsDebrief && needsBriefing) setNeedsBriefing(false);
  const restart = () => void activeSeat.restart().then(onReopen);
  return (
    <>
      <Suspense fallback={<LoadingScreen />}>
        {showsDebrief ? (
          <SeatDebriefPage activeSeat={activeSeat} onRestart={restart} />
        ) : (
          <GameLayout
            game={game}
            restartWarning={restartWarning}
            onRestart={restart}
            aside={<TraineeClassPanel activeSeat={activeSeat} />}
            showsBriefing={needsBriefing}
          />
        )}
      </Suspense>
      <InstructorBanner activeSeat={activeSeat} />
    </>
  );
}

function SeatDebriefPage(props: { readonly activeSeat: ActiveSeat; readonly onRestart: () => void }) {
  const { t } = useTranslation(['class', 'room']);
  const { key, session, view, can } = props.activeSeat.game;
  const [isConfirming, setConfirming] = useState(false);
  useEffect(() => {
    view.set({ kind: 'debrief' });
    return () => view.set({ kind: 'room' });
  }, [view]);
  const isRunning = session.frame().world.goal.outcome === 'running';
  const retry = (
    <>
      <button
        type="button"
        className="app-button"
        onClick={isRunning ? () => setConfirming(true) : props.onRestart}
      >
        {t('class:strip.nextAttempt')}
      </button>
      {!isRunning && (
        <a className="app-button" href={hrefOf({ screen: 'class', pin: key })}>
          {t('class:strip.backToLab')}
        </a>
      )}
      {isConfirming && (
        <ConfirmDialog
          title={t('room:play.restartTitle')}
          body={t('room:play.restartBody')}
          confirm={t('room:play.restartConfirm')}
          onCancel={() => setConfirming(false)}
          onConfirm={props.onRestart}
        />
      )}
    </>
  );
  const panel = (
    <div className="app-card class-debrief-panel">
      <TraineeClassPanel activeSeat={props.activeSeat} />
    </div>
  );
  return (
    <DebriefView
      mode="class"
      session={session}
      classRun={{ panel, retry, hasClusterView: can.clusterView }}
    />
  );
}
