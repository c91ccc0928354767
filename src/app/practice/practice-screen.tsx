import { stock } from 'virtual:items';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { isCorrectAnswer } from '#exam';
import { selectTranslation } from '#i18n';
import { ExamList } from '../exam/exam-list.tsx';
import { ExamScreen } from '../exam/exam-screen.tsx';
import { createRandomSeed } from '../game/random-seed.ts';
import {
  getReviewQueue,
  parseReviewSchedule,
  type ReviewQueue,
  type ReviewSchedule,
  recordReview,
} from '../progress/review-schedule.ts';
import { hrefOf } from '../routes/route.ts';
import { navigate } from '../routes/use-route.ts';
import { useServices } from '../services/services.ts';
import { Loading } from '../shell/loading.tsx';
import { usePromise } from '../shell/use-promise.ts';
import { type CrossTabStore, openCrossTabStore } from '../store/cross-tab-store.ts';
import { useStore } from '../store/external-store.ts';
import { PracticeQuestion } from './practice-question.tsx';
import {
  isQuestionPath,
  parseQuestionPath,
  type QuestionRouteState,
  questionRoute,
} from './question-route.ts';
import './practice.css';

/** Routes to the practice questions or to an exam. */
export function PracticeScreen({ path }: { readonly path: readonly string[] }) {
  const [examId = '', ...page] = path;
  return isQuestionPath(path) ? (
    <Questions asked={parseQuestionPath(path)} />
  ) : (
    <ExamScreen examId={examId} page={page} />
  );
}

/** Presents questions by spaced repetition. Missed questions return sooner than correctly answered ones. */
function Questions({ asked }: { readonly asked: QuestionRouteState | null }) {
  const { keeper } = useServices();
  const schedule = usePromise(() => openCrossTabStore(keeper, 'practice', parseReviewSchedule), 'practice');
  return schedule === null ? <Loading /> : <Practice store={schedule} asked={asked} />;
}

function Practice({
  store,
  asked,
}: {
  readonly store: CrossTabStore<ReviewSchedule>;
  readonly asked: QuestionRouteState | null;
}) {
  const { t, i18n } = useTranslation('practice');
  const schedule = useStore(store);
  const now = new Date();
  const questionsFor = (id: string | null) =>
    stock.items.filter((one) => id === null || one.objective === id);
  const next = (objective: string | null, how: 'push' | 'replace') => {
    const { due, fresh } = getReviewQueue(questionsFor(objective), store.get(), new Date());
    const item = due[0] ?? fresh[0];
    if (item === undefined) navigate({ screen: 'practice' }, how);
    else navigate(questionRoute({ id: item.id, seed: createRandomSeed(), answer: [], objective }), how);
  };
  const item = stock.items.find(({ id }) => id === asked?.id);
  const needsSeed = asked?.seed === null;
  useEffect(() => {
    if (needsSeed && asked !== null)
      navigate(questionRoute({ ...asked, seed: createRandomSeed() }), 'replace');
  }, [needsSeed, asked]);
  if (asked !== null && item !== undefined) {
    if (asked.seed === null) return <Loading />;
    return (
      <PracticeQuestion
        key={`${item.id} ${asked.seed}`}
        item={item}
        seed={asked.seed}
        answered={asked.answer}
        onAnswer={(answer) => {
          void store.change((before) =>
            recordReview(before, item.id, isCorrectAnswer(item, answer), new Date()),
          );
          navigate(questionRoute({ ...asked, answer }), 'replace');
        }}
        onNext={() => next(asked.objective, 'replace')}
        onEnd={() => navigate({ screen: 'practice' }, 'replace')}
      />
    );
  }
  const row = (id: string | null, name: string, exam: string) => (
    <Row
      key={id ?? 'all'}
      name={name}
      exam={exam}
      standing={getReviewQueue(questionsFor(id), schedule, now)}
      isPrimary={id === null}
      onStart={() => next(id, 'push')}
    />
  );
  return (
    <div className="app-screen">
      <main className="app-page practice" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t('title')}</h1>
          <a className="app-button" data-kind="quiet" href={hrefOf({ screen: 'course', unknown: null })}>
            {t('course')}
          </a>
        </header>
        <ExamList />
        <h2>{t('questions')}</h2>
        <p className="app-text">{t('lead')}</p>
        <ul className="practice-list">
          {row(null, t('all'), '')}
          {stock.objectives
            .filter(({ id }) => questionsFor(id).length > 0)
            .map(({ id, exam, text }) => row(id, selectTranslation(text, i18n.language) ?? id, exam))}
        </ul>
        <UncoveredTopics />
        <p className="practice-honest">{t('honest')}</p>
      </main>
    </div>
  );
}

/** Lists the exam topics that candidates must study elsewhere. */
function UncoveredTopics() {
  const { t, i18n } = useTranslation('practice');
  return (
    <>
      <h2>{t('outside.title')}</h2>
      <p className="app-text">{t('outside.lead')}</p>
      <ul className="practice-list">
        {stock.outside?.map(({ exam, text }) => (
          <li key={exam}>
            <strong>{exam}</strong> · {selectTranslation(text, i18n.language)}
          </li>
        ))}
      </ul>
    </>
  );
}

/** Shows an exam objective and the trainee's progress in it. */
function Row(props: {
  readonly name: string;
  readonly exam: string;
  readonly standing: ReviewQueue;
  readonly isPrimary: boolean;
  readonly onStart: () => void;
}) {
  const { t } = useTranslation('practice');
  const { name, exam, standing } = props;
  const [due, fresh] = [standing.due.length, standing.fresh.length];
  const isWaiting = due + fresh > 0;
  return (
    <li className="app-card practice-row">
      <div>
        <strong>{name}</strong>
        <p>
          {exam !== '' && `${exam} · `}
          {t('standing', { due, fresh, known: standing.known })}
        </p>
      </div>
      <button
        type="button"
        className="app-button"
        data-kind={props.isPrimary ? 'primary' : undefined}
        disabled={!isWaiting}
        aria-label={`${t('start')}: ${name}`}
        onClick={props.onStart}
      >
        {t(isWaiting ? 'start' : 'nothing')}
      </button>
    </li>
  );
}
