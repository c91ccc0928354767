import { stock } from 'virtual:items';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { clampStartTimes, createExamAttempt, type Exam } from '#exam';
import { selectTranslation } from '#i18n';
import { createRandomSeed } from '../../game/random-seed.ts';
import type { ExamRecord, PastAttemptSummary } from '../../platform/progress/stored-exam.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { listExamCertifications } from '../../platform/routes/study-routes.ts';
import type { CrossTabStore } from '../../platform/store/cross-tab-store.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { CertificationNotice } from './certification-notice.tsx';
import { canStartAttempt, startAttempt } from './exam-record.ts';
import { examRoute } from './exam-route.ts';
import { useDateTimeFormatter, useExamLengthAndAttemptsText } from './exam-summary.ts';
import { GradingRuleListItems } from './grading-rules.tsx';
import { lmsLaunch } from './lms-launch.ts';
import { meetsPassingScore } from './passing-score.ts';
import { hashQuestionBank } from './question-bank.ts';

/** Shows an exam's rules, the start button and earlier results. */
export function StartPage({
  exam,
  record,
}: {
  readonly exam: Exam;
  readonly record: CrossTabStore<ExamRecord>;
}) {
  const { t, i18n } = useTranslation('exam');
  const current = useStore(record);
  const { begun, past } = current;
  const { mode = 'graded', isOneSitting = false } = lmsLaunch.get() ?? {};
  const isGraded = mode === 'graded';
  const canStart = canStartAttempt(current, exam, Date.now());
  const text = selectTranslation(exam.text, i18n.language);
  const { facts, attempts } = useExamLengthAndAttemptsText(exam, begun);
  useEffect(() => {
    const now = Date.now();
    void record.change((before) => ({ ...before, begun: clampStartTimes(before.begun, now) }));
  }, [record]);
  const begin = () => {
    const now = Date.now();
    const sitting = createExamAttempt(exam, stock, createRandomSeed());
    void record.change((before) =>
      startAttempt(before, exam, { sitting, bank: hashQuestionBank(stock) }, now),
    );
  };
  const { count, waitHours } = exam.attempts;
  return (
    <div className="app-screen">
      <main className="app-page" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{text?.title}</h1>
        </header>
        <p className="app-text">{text?.lead}</p>
        <CertificationNotice exams={listExamCertifications(exam, stock.objectives)} />
        <RecordedResult />
        <SectionCard className="exam-rules" title={t('start.rules')}>
          <p>{facts}</p>
          <ul>
            <li>{t('start.time', { minutes: exam.minutes })}</li>
            <li>{t(exam.saveAndReturn ? 'start.stands' : 'start.goesOn')}</li>
            <GradingRuleListItems exam={exam} />
            {isGraded && (
              <li>{isOneSitting ? t('lms.oneSitting') : t('start.attempts', { count, hours: waitHours })}</li>
            )}
          </ul>
          <div className="app-row">
            {mode !== 'review' && (
              <ActionButton kind="primary" isDisabled={!canStart} onPress={begin}>
                {t(isGraded ? 'start.begin' : 'lms.beginPractice')}
              </ActionButton>
            )}
            {!isGraded && <p>{t(`lms.${mode}`)}</p>}
            {isGraded && !isOneSitting && <p>{attempts}</p>}
            {isGraded && isOneSitting && !canStart && <p>{t('lms.sittingUsed')}</p>}
          </div>
        </SectionCard>
        <p className="exam-quiet">{t('start.honest')}</p>
        {past.length > 0 && <PastResults exam={exam} past={past} />}
      </main>
    </div>
  );
}

/** Shows the result that the LMS has on record, if this visit cannot change it. */
function RecordedResult() {
  const { t } = useTranslation('exam');
  const launch = lmsLaunch.get();
  if (launch === null || launch.mode === 'graded') return null;
  const { grade, status } = launch.recorded;
  if (grade === 0 && status === 'incomplete') return null;
  const points = Math.round(grade * 10);
  const isPassed = status === 'incomplete' ? meetsPassingScore({ points }) : status === 'passed';
  return (
    <SectionCard className="exam-result" data-passed={isPassed} title={t('lms.recorded')}>
      <p>
        <strong>{t('result.points', { points })}</strong>
      </p>
      <p>{t(isPassed ? 'result.passed' : 'result.failed')}</p>
    </SectionCard>
  );
}

function PastResults({ exam, past }: { readonly exam: Exam; readonly past: readonly PastAttemptSummary[] }) {
  const { t } = useTranslation('exam');
  const formatTime = useDateTimeFormatter();
  return (
    <section className="exam-past" aria-labelledby="exam-past">
      <h2 id="exam-past">{t('start.past')}</h2>
      <ul>
        {past.toReversed().map(({ number, finishedAt, points }) => (
          <li key={number}>
            <a href={hrefOf(examRoute(exam.id, number))}>
              {t('start.pastRow', { when: formatTime(finishedAt), points })}
            </a>{' '}
            {t(meetsPassingScore({ points }) ? 'result.passed' : 'result.failed')}
          </li>
        ))}
      </ul>
    </section>
  );
}
