import { Suspense, useCallback, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getLevelActivity } from '#session';
import { lazyView } from '#ui';
import { isSealed } from '../../game/sealed-run.ts';
import { useSessionValue } from '../../game/use-frame.ts';
import type { RunActions } from '../../game/use-run.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { GameScreen } from '../../play/room/game-screen.tsx';
import { GameLayout } from '../../play/room/room-screen.tsx';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { ConfirmDialog } from '../../shell/controls/dialog.tsx';

import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { TraineeClassPanel } from './class-panel.tsx';
import type { FoundSeat, LabSeat } from './find-seat.ts';
import { InstructorBanner } from './instructor-banner.tsx';
import { useIsGradedAgain, useRestartWarning } from './lab-status.tsx';
import { type ActiveSeat, createSeatRequest, isUnstarted } from './seat-request.ts';
import { TeamDebrief } from './team/team-debrief.tsx';
import { createTeamRequest } from './team/team-request.ts';
import { TeamRoom } from './team/team-room.tsx';

const DebriefView = lazyView(async () => (await import('../../play/debrief/debrief-view.tsx')).DebriefView);
const SeatYear = lazyView(async () => (await import('./seat-year.tsx')).SeatYear);

/** Opens a seat's lab. `onRefused` is called if the seat turns out to be in another state, or is lost. */
export function SeatScreen(props: {
  readonly pin: string;
  readonly lab: LabSeat;
  readonly showsDebrief: boolean;
  readonly onRefused: (found: FoundSeat) => void;
}) {
  const { pin, lab, showsDebrief, onRefused } = props;
  const request = useMemo(
    () => (lab.response?.seat.settings.teamSize ? createTeamRequest(pin) : createSeatRequest(pin, lab)),
    [pin, lab],
  );
  return (
    <GameScreen request={request} renderRefusal={(found) => <Refused found={found} onRefused={onRefused} />}>
      {(game, actions, { details }) => (
        <SeatPages activeSeat={{ ...details, game }} showsDebrief={showsDebrief} actions={actions} />
      )}
    </GameScreen>
  );
}

function Refused({
  found,
  onRefused,
}: {
  readonly found: FoundSeat;
  readonly onRefused: (found: FoundSeat) => void;
}) {
  useEffect(() => onRefused(found), [found, onRefused]);
  return <LoadingScreen />;
}

/** Shows a seat's rack room or its debrief. The seat stays connected, so messages reach the trainee on both. */
function SeatPages(props: {
  readonly activeSeat: ActiveSeat;
  readonly showsDebrief: boolean;
  readonly actions: RunActions<FoundSeat>;
}) {
  const { activeSeat, actions } = props;
  const { game, team } = activeSeat;
  const showRoom = useCallback(() => navigate({ screen: 'class', pin: game.key }, 'replace'), [game]);
  // When the operator begins the next attempt, the other members leave the debrief too.
  const isWithheld = useSessionValue(
    game.session,
    (world) => isSealed(game, world) || (team !== undefined && isUnstarted(game.session, false)),
  );
  const showsDebrief = props.showsDebrief && !isWithheld;
  useEffect(() => {
    if (props.showsDebrief && isWithheld) showRoom();
  }, [props.showsDebrief, isWithheld, showRoom]);
  const isGradedAgain = useIsGradedAgain(activeSeat);
  useEffect(() => {
    if (!isGradedAgain) return;
    actions.reopen();
    showRoom();
  }, [isGradedAgain, actions, showRoom]);
  const restartWarning = useRestartWarning(activeSeat);
  const [needsBriefing, setNeedsBriefing] = useState(activeSeat.needsBriefing);
  if (showsDebrief && needsBriefing) setNeedsBriefing(false);
  const restart = () => {
    actions.restart();
    showRoom();
  };
  const aside = <TraineeClassPanel activeSeat={activeSeat} />;
  const room = { game, restartWarning, onRestart: restart, aside, showsBriefing: needsBriefing };
  return (
    <>
      <Suspense fallback={<LoadingScreen />}>
        {getLevelActivity(game.session.level).layout === 'quarters' ? (
          <SeatYear activeSeat={activeSeat} restartWarning={restartWarning} onRestart={restart} />
        ) : showsDebrief ? (
          <SeatDebriefPage activeSeat={activeSeat} onRestart={restart} />
        ) : team ? (
          <TeamRoom {...room} team={team} />
        ) : (
          <GameLayout {...room} />
        )}
      </Suspense>
      <InstructorBanner activeSeat={activeSeat} />
    </>
  );
}

function SeatDebriefPage(props: { readonly activeSeat: ActiveSeat; readonly onRestart: () => void }) {
  const { t } = useTranslation(['class', 'room', 'teams']);
  const { game, team } = props.activeSeat;
  const { mode, key, session, view, can, isReview } = game;
  const [isConfirming, setConfirming] = useState(false);
  useEffect(() => {
    view.set({ kind: 'debrief' });
    return () => view.set({ kind: 'room' });
  }, [view]);
  const isRunning = session.frame().world.goal.outcome === 'running';
  const retry = (
    <>
      {can.restart && (
        <ActionButton onPress={isRunning || team ? () => setConfirming(true) : props.onRestart}>
          {t('class:strip.nextAttempt')}
        </ActionButton>
      )}
      {!isRunning && (
        <LinkButton href={hrefOf({ screen: 'class', pin: key })}>{t('class:strip.backToLab')}</LinkButton>
      )}
      {isConfirming && (
        <ConfirmDialog
          title={t('room:play.restartTitle')}
          body={t(team ? 'teams:restart' : 'room:play.restartBody')}
          confirm={t('room:play.restartConfirm')}
          onCancel={() => setConfirming(false)}
          onConfirm={props.onRestart}
        />
      )}
    </>
  );
  const panel = (
    <Card className="class-debrief-panel">
      <TraineeClassPanel activeSeat={props.activeSeat} />
    </Card>
  );
  return (
    <DebriefView
      mode={mode}
      session={session}
      classRun={{ panel, retry, hasClusterView: can.clusterView, isReview }}
    >
      {team && <TeamDebrief session={session} team={team} />}
    </DebriefView>
  );
}
