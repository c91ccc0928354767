import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { getLevelActivity, getOutcome } from '#session';
import type { Game } from '../../game/game.ts';
import { startReplays } from '../../game/history/use-replays.ts';
import { useSessionValue } from '../../game/use-frame.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { showNotice } from '../messages/notices.ts';

/**
 * Announces the end of the run and links to the debrief. A run can end at any moment, so the link appears
 * away from other controls, where it cannot intercept a click.
 */
export function RunEndedNotice({ game: { session, exit, can } }: { readonly game: Game }) {
  const { t } = useTranslation('room');
  const { wrapUpFrom } = useSessionValue(session, ({ goal }) => goal);
  const outcome = getOutcome(session);
  const hadWrapUp = wrapUpFrom !== null;
  const link = useRef<HTMLAnchorElement>(null);
  const previousOutcome = useRef(outcome);
  useEffect(() => {
    if (previousOutcome.current === 'running' && outcome !== 'running') {
      showNotice(
        outcome === 'won' ? 'routine' : 'warning',
        `${t(`play.ended.${outcome}`)}. ${t(`play.endedBody.${outcome === 'lost' && hadWrapUp ? 'usersDown' : outcome}`)}`,
      );
      // Closing an incident removes the report's button, which had the focus.
      if (hadWrapUp && document.activeElement === document.body) link.current?.focus();
    }
    previousOutcome.current = outcome;
  }, [outcome, hadWrapUp, t]);
  const hasFindings =
    outcome !== 'running' && can.debrief && getLevelActivity(session.level).score === 'downtime';
  // The analysis is then ready when the debrief opens.
  useEffect(() => {
    if (hasFindings) startReplays(session);
  }, [hasFindings, session]);
  if (outcome === 'running') return null;
  return (
    <div className="top-ended">
      <h2 className="u-hidden">{t(`play.ended.${outcome}`)}</h2>
      <LinkButton ref={link} kind="primary" size="small" href={hrefOf(exit)}>
        {can.debrief ? t('play.toDebrief') : <BackToTasksLabel />}
      </LinkButton>
    </div>
  );
}

/**
 * The label of the link to the exam's tasks. It is separate because `exam` translations load only in exams.
 */
function BackToTasksLabel() {
  const { t } = useTranslation('exam');
  return t('run.back');
}
