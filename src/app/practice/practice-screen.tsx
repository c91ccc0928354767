import { stock } from 'virtual:items';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { isCorrectAnswer } from '#exam';
import { selectTranslation } from '#i18n';
import { LocalExamScreen } from '../exam/local-exam-screen.tsx';
import { createRandomSeed } from '../game/random-seed.ts';
import {
  getReviewQueue,
  parseReviewSchedule,
  type ReviewQueue,
  type ReviewSchedule,
  recordReview,
} from '../progress/review-schedule.ts';
import { navigate } from '../routes/use-route.ts';
import { useServices } from '../services/services.ts';
import { LoadingScreen } from '../shell/loading-screen.tsx';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { type CrossTabStore, openCrossTabStore } from '../store/cross-tab-store.ts';
import { useStore } from '../store/external-store.ts';
import { PracticeQuestionView } from './practice-question.tsx';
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
    <Questions route={parseQuestionPath(path)} />
  ) : (
    <LocalExamScreen examId={examId} page={page} />
  );
}

/** Presents questions by spaced repetition. Missed questions return sooner than correctly answered ones. */
function Questions({ route }: { readonly route: QuestionRouteState | null }) {
  const { storage } = useServices();
  const schedule = useResolvedValue(
    () => openCrossTabStore(storage, 'practice', parseReviewSchedule),
    'practice',
  );
  return schedule === null ? <LoadingScreen /> : <Practice store={schedule} route={route} />;
}

const questionsFor = (id: string | null) =>
  stock.items.filter((item) => id === null || item.objective === id);

function Practice({
  store,
  route,
}: {
  readonly store: CrossTabStore<ReviewSchedule>;
  readonly route: QuestionRouteState | null;
}) {
  const schedule = useStore(store);
  const next = (objective: string | null, mode: 'push' | 'replace') => {
    const { due, fresh } = getReviewQueue(questionsFor(objective), store.get(), new Date());
    const item = due[0] ?? fresh[0];
    if (item === undefined) navigate({ screen: 'practice' }, mode);
    else navigate(questionRoute({ id: item.id, seed: createRandomSeed(), answer: [], objective }), mode);
  };
  const item = stock.items.find(({ id }) => id === route?.id);
  const needsSeed = route?.seed === null;
  useEffect(() => {
    if (needsSeed && route !== null)
      navigate(questionRoute({ ...route, seed: createRandomSeed() }), 'replace');
  }, [needsSeed, route]);
  if (route !== null && item !== undefined) {
    if (route.seed === null) return <LoadingScreen />;
    return (
      <PracticeQuestionView
        key={`${item.id} ${route.seed}`}
        item={item}
        seed={route.seed}
        answered={route.answer}
        onAnswer={(answer) => {
          void store.change((before) =>
            recordReview(before, item.id, isCorrectAnswer(item, answer), new Date()),
          );
          navigate(questionRoute({ ...route, answer }), 'replace');
        }}
        onNext={() => next(route.objective, 'replace')}
        onEnd={() => navigate({ screen: 'practice' }, 'replace')}
      />
    );
  }
  return <PracticeOverview schedule={schedule} onStart={(objective) => next(objective, 'push')} />;
}

/** Lists the practice questions for each exam objective. */
function PracticeOverview(props: {
  readonly schedule: ReviewSchedule;
  readonly onStart: (objective: string | null) => void;
}) {
  const { schedule, onStart } = props;
  const { t, i18n } = useTranslation('practice');
  const now = new Date();
  const row = (id: string | null, name: string, exam: string) => (
    <ObjectiveRow
      key={id ?? 'all'}
      name={name}
      exam={exam}
      queue={getReviewQueue(questionsFor(id), schedule, now)}
      isPrimary={id === null}
      onStart={() => onStart(id)}
    />
  );
  return (
    <div className="app-screen">
      <main className="app-page practice" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t('title')}</h1>
        </header>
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
function ObjectiveRow(props: {
  readonly name: string;
  readonly exam: string;
  readonly queue: ReviewQueue;
  readonly isPrimary: boolean;
  readonly onStart: () => void;
}) {
  const { t } = useTranslation('practice');
  const { name, exam, queue } = props;
  const [due, fresh] = [queue.due.length, queue.fresh.length];
  const hasQuestions = due + fresh > 0;
  return (
    <li className="app-card practice-row">
      <div>
        <strong>{name}</strong>
        <p>
          {exam !== '' && `${exam} · `}
          {t('standing', { due, fresh, known: queue.known })}
        </p>
      </div>
      <button
        type="button"
        className="app-button"
        data-kind={props.isPrimary ? 'primary' : undefined}
        disabled={!hasQuestions}
        aria-label={`${t('start')}: ${name}`}
        onClick={props.onStart}
      >
        {t(hasQuestions ? 'start' : 'nothing')}
      </button>
    </li>
  );
}
