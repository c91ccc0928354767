import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type GradingOutlook, seatRoutes } from '#api';
import { getLabActivity, type OwnResult } from '#classroom';
import { ok } from '#kernel';
import { getLevelActivity } from '#session';
import { getRestartKind, isGradedLab, spansUpgrade } from '../../game/lab-rules.ts';
import { useSessionValue } from '../../game/use-frame.ts';
import { useHasSeenAnswer } from '../../game/use-seen-answer.ts';
import { apiRequest } from '../../platform/api/api-request.ts';
import { useApiQuery } from '../../platform/api/use-api-query.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { describeOwnResult } from './grade-text.ts';
import type { ActiveSeat } from './seat-request.ts';

const POLL_MS = 5000;
const PENDING_POLL_MS = 1000;

/** Loads the prospects of a course's lab. Other labs have no deadline or limit. */
export function useGradingOutlook({ token, game, seat, openedAt }: ActiveSeat): GradingOutlook | undefined {
  const outcome = useSessionValue(game.session, ({ goal }) => goal.outcome);
  const isInCourse = seat.settings.parent !== undefined;
  // Finishing uses up an attempt, so a new outcome reloads the status. The panel already reports being offline.
  const { data } = useApiQuery(
    ['grading', token, String(openedAt), outcome],
    async () => (isInCourse ? apiRequest(seatRoutes.getGrading(), { token }) : ok({})),
    isInCourse ? POLL_MS : 0,
  );
  return data;
}

/** Whether a run that was opened for review can earn a grade again, because the trainee was given more time. */
export function useIsGradedAgain(activeSeat: ActiveSeat): boolean {
  const outlook = useGradingOutlook(activeSeat);
  return activeSeat.game.isReview && outlook !== undefined && outlook.notice === undefined;
}

/** Returns what a restart does to the grade, or undefined if there is none. */
export function useRestartWarning(activeSeat: ActiveSeat): string | undefined {
  const { t } = useTranslation('grading');
  const { notice, attemptsLeft, reportMsLeft, rule } = useGradingOutlook(activeSeat) ?? {};
  const isRunning = useSessionValue(activeSeat.game.session, ({ goal }) => goal.outcome === 'running');
  const { settings } = activeSeat.seat;
  const kind = getRestartKind(settings, activeSeat.game.session);
  if (kind === 'free')
    return isGradedLab(settings) && notice === undefined ? t('restart.afterUpgrade') : undefined;
  const left = attemptsLeft === undefined ? undefined : attemptsLeft - Number(isRunning);
  const describeNext = () => {
    if (notice !== undefined || reportMsLeft !== undefined || left === 0) return t('restart.notGraded');
    const limit = left === undefined ? '' : t('restart.left', { count: left });
    return `${limit} ${t(`rule.${rule ?? settings.grading?.rule ?? 'best'}`)}`.trim();
  };
  const { isLongRun, hasSeed, hasDiagnosis } = getLabActivity(settings);
  const current =
    isRunning && notice !== 'attemptLimit' ? [t(isLongRun ? 'restart.endsYear' : 'restart.usesAttempt')] : [];
  const forfeit = hasDiagnosis && !isRunning ? [t(`restart.explained.${kind}`)] : [];
  return [...current, describeNext(), t(`restart.${hasSeed ? kind : 'challenge'}`), ...forfeit].join(' ');
}

/** In a lab, shows how the attempt is graded, how many attempts remain, or why further ones are not graded. */
export function LabGradingStatus({ activeSeat }: { readonly activeSeat: ActiveSeat }) {
  const { t } = useTranslation(['class', 'grading', 'teams']);
  const { notice, attemptsLeft, wasAbsent, rule: currentRule } = useGradingOutlook(activeSeat) ?? {};
  const { game, seat } = activeSeat;
  const isRunning = useSessionValue(game.session, ({ goal }) => goal.outcome === 'running');
  const hasSeenAnswer = useHasSeenAnswer(game);
  const { kind, hasDiagnosis } = getLevelActivity(game.session.level);
  const rule = currentRule ?? seat.settings.grading?.rule ?? 'best';
  const restart = getRestartKind(seat.settings, game.session);
  if (wasAbsent && !isRunning && game.grading !== null)
    return <p className="app-notice">{t('teams:missed')}</p>;
  return (
    <>
      {game.grading !== null && !game.isReview && isRunning && notice === undefined && (
        <p className="class-quiet">{t(hasSeenAnswer ? 'grading:lab.forfeited' : `grading:lab.${kind}`)}</p>
      )}
      {game.grading !== null && !isRunning && <RunResult activeSeat={activeSeat} />}
      {game.grading !== null && !isRunning && notice === undefined && (
        <p className="class-quiet">
          {t(`grading:rule.${rule}`)}
          {hasDiagnosis && restart !== 'free' && ` ${t(`grading:restart.explained.${restart}`)}`}
        </p>
      )}
      {notice !== undefined && (
        <p className="app-notice" role="status">
          {t(`strip.notGraded.${notice}`)}
          {game.isReview &&
            isRunning &&
            game.grading !== null &&
            hasDiagnosis &&
            !hasSeenAnswer &&
            ` ${t('grading:lab.review')}`}
        </p>
      )}
      {game.grading !== null && notice !== undefined && (
        <p className="class-quiet">{t('grading:lab.seeOverview')}</p>
      )}
      {game.grading !== null && notice === undefined && spansUpgrade(game.session) && (
        <p className="class-quiet">{t('grading:restart.afterUpgrade')}</p>
      )}
      {attemptsLeft !== undefined && <p>{t('strip.attemptsLeft', { count: attemptsLeft })}</p>}
    </>
  );
}

/** Shows the points that the server has recorded. A late or repeated run can count for less than it earned. */
export function RunResult({ activeSeat }: { readonly activeSeat: ActiveSeat }) {
  const { token, game, openedAt, syncState } = activeSeat;
  const { isUp } = useStore(syncState);
  const [pollMs, setPollMs] = useState(PENDING_POLL_MS);
  const { data = {} } = useApiQuery<OwnResult>(
    ['result', token, String(openedAt), game.session.hash()],
    // Without a connection, the server's latest attempt can be an earlier one.
    async () => (isUp ? apiRequest(seatRoutes.getResult(), { token }) : ok({})),
    pollMs,
  );
  const isPending = data.attempt === undefined;
  useEffect(() => setPollMs(isPending ? PENDING_POLL_MS : POLL_MS), [isPending]);
  return <p>{describeOwnResult(data)}</p>;
}
