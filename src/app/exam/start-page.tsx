import { stock } from 'virtual:items';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { attemptsLeft, beginSitting, type Exam, notLater } from '#exam';
import { textsFor } from '#i18n';
import { drawSeed } from '../game/draw-seed.ts';
import { hrefOf } from '../routes/route.ts';
import { useStore } from '../store/external-store.ts';
import type { Shared } from '../store/shared.ts';
import { useExamFacts, useMoment } from './exam-facts.ts';
import type { ExamRecord, PastExam } from './exam-record.ts';
import { startAttempt } from './exam-record.ts';
import { examRoute } from './exam-route.ts';
import { MarkingRules } from './marking-rules.tsx';
import { bankDigest } from './question-bank.ts';

/** Shows an exam's rules, the start button and earlier results. */
export function StartPage({ exam, record }: { readonly exam: Exam; readonly record: Shared<ExamRecord> }) {
  const { t, i18n } = useTranslation('exam');
  const { begun, past } = useStore(record);
  const text = textsFor(exam.text, i18n.language);
  const { facts, attempts } = useExamFacts(exam, begun);
  useEffect(() => {
    const now = Date.now();
    void record.change((before) => ({ ...before, begun: notLater(before.begun, now) }));
  }, [record]);
  const begin = () => {
    const now = Date.now();
    const sitting = beginSitting(exam, stock, drawSeed());
    void record.change((before) => startAttempt(before, exam, { sitting, bank: bankDigest(stock) }, now));
  };
  const { count, waitHours: hours } = exam.attempts;
  return (
    <div className="app-screen">
      <main className="app-page" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{text?.title}</h1>
          <a className="app-button" data-kind="quiet" href={hrefOf({ screen: 'practice' })}>
            {t('start.back')}
          </a>
        </header>
        <p className="app-text">{text?.lead}</p>
        <section className="app-card exam-rules" aria-labelledby="exam-rules">
          <h2 id="exam-rules">{t('start.rules')}</h2>
          <p>{facts}</p>
          <ul>
            <li>{t('start.time', { minutes: exam.minutes })}</li>
            <li>{t(exam.saveAndReturn ? 'start.stands' : 'start.goesOn')}</li>
            <MarkingRules exam={exam} />
            <li>{t('start.attempts', { count, hours })}</li>
          </ul>
          <div className="app-row">
            <button
              type="button"
              className="app-button"
              data-kind="primary"
              disabled={attemptsLeft(exam, begun, Date.now()).left === 0}
              onClick={begin}
            >
              {t('start.begin')}
            </button>
            <p>{attempts}</p>
          </div>
        </section>
        <p className="exam-quiet">{t('result.honest')}</p>
        {past.length > 0 && <Past exam={exam} past={past} />}
      </main>
    </div>
  );
}

function Past({ exam, past }: { readonly exam: Exam; readonly past: readonly PastExam[] }) {
  const { t } = useTranslation('exam');
  const when = useMoment();
  return (
    <section className="exam-past" aria-labelledby="exam-past">
      <h2 id="exam-past">{t('start.past')}</h2>
      <ul>
        {past.toReversed().map(({ number, finishedAt, points, isPassed }) => (
          <li key={number}>
            <a href={hrefOf(examRoute(exam.id, number))}>
              {t('start.pastRow', { when: when(finishedAt), points })}
            </a>{' '}
            {t(isPassed ? 'result.passed' : 'result.failed')}
          </li>
        ))}
      </ul>
    </section>
  );
}
