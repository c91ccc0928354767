import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { selectTranslation } from '#i18n';
import type { ApiError } from '../api/api-request.ts';
import { formatApiError } from '../api/error-text.ts';
import { useDateTimeFormatter, useExamLengthText } from '../exam/exam-summary.ts';
import { GradingRuleListItems } from '../exam/grading-rules.tsx';
import { hrefOf } from '../routes/route.ts';
import { NoticePage } from '../shell/notice-page.tsx';
import { useStore } from '../store/external-store.ts';
import { useHeadingFocus } from './heading-focus.ts';
import type { HostedExamClient } from './hosted-exam-client.ts';

/** Shows a hosted exam's rules, and enables the start button when the session opens. */
export function Lobby({ client: held }: { readonly client: HostedExamClient }) {
  const { t, i18n } = useTranslation('exam');
  const { t: classText } = useTranslation('class');
  const { facts, now } = useStore(held.record);
  const clock = useStore(held.clock);
  const formatTime = useDateTimeFormatter();
  const [problem, setProblem] = useState<ApiError | null>(null);
  useHeadingFocus();
  const { exam, from, until } = facts;
  const text = selectTranslation(exam.text, i18n.language);
  const size = useExamLengthText(exam);
  const begin = async () => {
    const response = await held.begin();
    setProblem(response.ok ? null : response.error);
  };
  const state = clock < from ? 'early' : clock < until ? 'open' : 'closed';
  return (
    <div className="app-screen">
      <main className="app-page" id="main" tabIndex={-1}>
        <p className="app-eyebrow">
          {facts.title} · {t('held.you', { name: facts.name })}
        </p>
        <h1>{text?.title}</h1>
        <p className="app-text">{text?.lead}</p>
        <section className="app-card exam-rules" aria-labelledby="exam-rules">
          <h2 id="exam-rules">{t('start.rules')}</h2>
          <p>{size}</p>
          <ul>
            <li>{t('held.time', { minutes: exam.minutes, until: formatTime(until) })}</li>
            {now.extraMinutes > 0 && <li>{t('held.extra', { count: now.extraMinutes })}</li>}
            <li>{t('held.name', { name: facts.name })}</li>
            <li>{t('held.goesOn')}</li>
            <li>{t('held.offline')}</li>
            <GradingRuleListItems exam={exam} />
          </ul>
          {problem !== null && (
            <p className="app-notice" data-kind="error" role="alert">
              {formatApiError(problem, classText)}
            </p>
          )}
          <div className="app-row">
            <button
              type="button"
              className="app-button"
              data-kind="primary"
              disabled={state !== 'open'}
              onClick={() => void begin()}
            >
              {t('start.begin')}
            </button>
            <a className="app-button" data-kind="quiet" href={hrefOf({ screen: 'class', pin: null })}>
              {classText('join.other')}
            </a>
            <p role="status">
              {state === 'early' && t('held.early', { when: formatTime(from) })}
              {state === 'closed' && t('held.closed', { when: formatTime(until) })}
            </p>
          </div>
        </section>
        <p className="exam-quiet">{t('result.honest')}</p>
      </main>
    </div>
  );
}

/** Shown after the candidate finishes, until the server confirms the submission. */
export function SubmittingPage({ client: held }: { readonly client: HostedExamClient }) {
  const { t } = useTranslation('exam');
  const isOnline = useStore(held.isOnline);
  useHeadingFocus();
  return (
    <NoticePage
      tone={isOnline ? 'neutral' : 'warning'}
      title={t('held.handingIn')}
      actions={
        <a className="app-button" data-kind="quiet" href={hrefOf({ screen: 'course', unknown: null })}>
          {t('held.course')}
        </a>
      }
    >
      <p role="status">{t(isOnline ? 'held.sending' : 'held.noLine')}</p>
    </NoticePage>
  );
}
