import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getRemainingRuns } from '#lms';
import { useStore } from '../platform/store/external-store.ts';
import { GameScreen } from '../play/room/game-screen.tsx';
import { GameLayout } from '../play/room/room-screen.tsx';
import { Redirect } from '../shell/redirect.tsx';
import type { PackageAttempt } from './package-attempt.ts';
import { createPackageLabRequest, type PlayRoute } from './package-lab-request.ts';

/** Shows the rack room of a lab in a SCORM package. */
export function PackagePlayScreen(props: { readonly attempt: PackageAttempt; readonly route: PlayRoute }) {
  const { t } = useTranslation(['lms', 'grading']);
  const { attempt, route } = props;
  const { levelId } = route;
  // The lab's run keeps its seed, so a change to the address does not open it again.
  const [request] = useState(() => createPackageLabRequest(attempt, route));
  const remaining = getRemainingRuns(attempt.config, useStore(attempt.grades), levelId);
  const next = Number.isFinite(remaining)
    ? t(remaining > 0 ? 'restart.usesAttempt' : 'restart.noneLeft')
    : '';
  return (
    <GameScreen request={request} renderRefusal={() => <Redirect to={{ screen: 'debrief', levelId }} />}>
      {(game, { restart }, { isGraded }) => (
        <GameLayout
          game={game}
          onRestart={restart}
          aside={
            game.grading?.hasSeenAnswer ? (
              <p className="app-notice">{t('grading:lab.forfeited')}</p>
            ) : undefined
          }
          restartWarning={isGraded ? `${t('restart.graded')} ${next}` : undefined}
        />
      )}
    </GameScreen>
  );
}
