import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { selectTranslation } from '#i18n';
import { DAY_MS } from '#kernel';
import { ApiErrorNotice } from '../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../platform/api/api-request.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { useHeadingFocus } from '../../shell/heading-focus.ts';
import { NoticePage } from '../../shell/notice-page.tsx';
import { ExamDisclaimer } from '../../study/exam/exam-disclaimer.tsx';
import { activityTextKeys, useDateTimeFormatter, useExamLengthText } from '../../study/exam/exam-summary.ts';
import { GradingRuleListItems } from '../../study/exam/grading-rules.tsx';
import { CourseLink } from './course-link.tsx';
import type { HostedExamClient } from './hosted-exam-client.ts';

/** A course activity without a due date closes when the course expires, so only a near deadline is shown. */
const NEAR_DEADLINE_MS = DAY_MS;

/** Shows a hosted exam's rules, and enables the start button when the session opens. */
export function Lobby({ client }: { readonly client: HostedExamClient }) {
  const { t, i18n } = useTranslation('exam');
  const { t: classText } = useTranslation('class');
  const { facts } = useStore(client.record);
  const clock = useStore(client.clock);
  const formatTime = useDateTimeFormatter();
  const [problem, setProblem] = useState<ApiError | null>(null);
  useHeadingFocus();
  const { exam, from, until, coursePin } = facts;
  const keyOf = activityTextKeys(exam);
  const text = selectTranslation(exam.text, i18n.language);
  const size = useExamLengthText(exam);
  const begin = async () => {
    const response = await client.begin();
    setProblem(response.ok ? null : response.error);
  };
  const state = clock >= until ? 'closed' : clock < from ? 'early' : 'open';
  return (
    <div className="app-screen">
      <main className="app-page" id="main" tabIndex={-1}>
        <p className="app-eyebrow">
          {facts.title} · {t('held.you', { name: facts.name })}
        </p>
        <h1>{text?.title}</h1>
        <p className="app-text">{text?.lead}</p>
        <SectionCard className="exam-rules" title={t(keyOf('start.rules'))}>
          <p>{size}</p>
          {state !== 'closed' && <Rules client={client} />}
          <ApiErrorNotice problem={problem} />
          <div className="app-row">
            <ActionButton kind="primary" isDisabled={state !== 'open'} onPress={() => void begin()}>
              {t(keyOf('start.begin'))}
            </ActionButton>
            {coursePin === undefined ? (
              <LinkButton kind="quiet" href={hrefOf({ screen: 'class', pin: null })}>
                {classText('join.other')}
              </LinkButton>
            ) : (
              <CourseLink pin={coursePin} />
            )}
            <p role="status">
              {state === 'early' && t(keyOf('held.early'), { when: formatTime(from) })}
              {state === 'closed' && t(keyOf('held.closed'), { when: formatTime(until) })}
            </p>
          </div>
        </SectionCard>
        <ExamDisclaimer exam={exam} />
      </main>
    </div>
  );
}

function Rules({ client }: { readonly client: HostedExamClient }) {
  const { t } = useTranslation(['exam', 'exam-session']);
  const { facts, now } = useStore(client.record);
  const formatTime = useDateTimeFormatter();
  const { exam, until, name, coursePin } = facts;
  const isOpenEnded = coursePin !== undefined && until - now.clock > NEAR_DEADLINE_MS;
  const extraMinutes = now.extraMinutes + (now.session?.sharedExtraMinutes ?? 0);
  return (
    <ul>
      <li>
        {t(isOpenEnded ? 'exam-session:course.time' : 'held.time', {
          minutes: exam.minutes,
          until: formatTime(until),
        })}
      </li>
      {extraMinutes > 0 && <li>{t('held.extra', { count: extraMinutes })}</li>}
      {coursePin === undefined && <li>{t('held.name', { name })}</li>}
      <li>{t(coursePin === undefined ? 'held.goesOn' : 'exam-session:course.resume')}</li>
      <li>{t('held.offline')}</li>
      <GradingRuleListItems exam={exam} />
    </ul>
  );
}

/** Shown after the candidate finishes, until the server confirms the submission. */
export function SubmittingPage({ client }: { readonly client: HostedExamClient }) {
  const { t } = useTranslation('exam');
  const isOnline = useStore(client.isOnline);
  const { exam } = client.record.get().facts;
  useHeadingFocus();
  return (
    <NoticePage
      tone={isOnline ? 'neutral' : 'warning'}
      title={t(activityTextKeys(exam)('held.handingIn'))}
      actions={
        <LinkButton kind="quiet" href={hrefOf({ screen: 'course', unknown: null })}>
          {t('held.course')}
        </LinkButton>
      }
    >
      <p role="status">{t(isOnline ? 'held.sending' : 'held.noLine')}</p>
    </NoticePage>
  );
}
