import { stock } from 'virtual:items';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { clampStartTimes, createExamAttempt, type Exam, getRemainingAttempts } from '#exam';
import { selectTranslation } from '#i18n';
import { createRandomSeed } from '../game/random-seed.ts';
import { hrefOf } from '../routes/route.ts';
import type { CrossTabStore } from '../store/cross-tab-store.ts';
import { useStore } from '../store/external-store.ts';
import type { ExamRecord, PastAttemptSummary } from './exam-record.ts';
import { startAttempt } from './exam-record.ts';
import { examRoute } from './exam-route.ts';
import { useDateTimeFormatter, useExamLengthAndAttemptsText } from './exam-summary.ts';
import { GradingRuleListItems } from './grading-rules.tsx';
import { meetsPassingScore } from './passing-score.ts';
import { hashQuestionBank } from './question-bank.ts';
import { RetirementNotice } from './retirement-notice.tsx';

/** Shows an exam's rules, the start button and earlier results. */
export function StartPage({
  exam,
  record,
}: {
  readonly exam: Exam;
  readonly record: CrossTabStore<ExamRecord>;
}) {
  const { t, i18n } = useTranslation('exam');
  const { begun, past } = useStore(record);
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
  const { count, waitHours: hours } = exam.attempts;
  return (
    <div className="app-screen">
      <main className="app-page" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{text?.title}</h1>
        </header>
        <p className="app-text">{text?.lead}</p>
        <RetirementNotice />
        <section className="app-card exam-rules" aria-labelledby="exam-rules">
          <h2 id="exam-rules">{t('start.rules')}</h2>
          <p>{facts}</p>
          <ul>
            <li>{t('start.time', { minutes: exam.minutes })}</li>
            <li>{t(exam.saveAndReturn ? 'start.stands' : 'start.goesOn')}</li>
            <GradingRuleListItems exam={exam} />
            <li>{t('start.attempts', { count, hours })}</li>
          </ul>
          <div className="app-row">
            <button
              type="button"
              className="app-button"
              data-kind="primary"
              disabled={getRemainingAttempts(exam, begun, Date.now()).left === 0}
              onClick={begin}
            >
              {t('start.begin')}
            </button>
            <p>{attempts}</p>
          </div>
        </section>
        <p className="exam-quiet">{t('start.honest')}</p>
        {past.length > 0 && <PastResults exam={exam} past={past} />}
      </main>
    </div>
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
