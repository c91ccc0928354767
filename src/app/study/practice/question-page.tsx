import { stock } from 'virtual:items';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type Answer, type ExamQuestion, isCorrectAnswer } from '#exam';
import { createRandomSeed } from '../../game/random-seed.ts';
import { getAnswerGrade } from '../../platform/progress/answer-history.ts';
import { listDueQuestions } from '../../platform/progress/suggestion.ts';
import { listTaughtQuestions } from '../../platform/progress/taught-questions.ts';
import { courseRoute } from '../../platform/routes/course-routes.ts';
import { DUE_SCOPE, dueQuestionRoute, PRACTICE_ROUTE } from '../../platform/routes/study-routes.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { QuestionView } from '../questions/question.tsx';
import { loadRetiredQuestion } from '../questions/retired-questions.ts';
import { PracticeQuestionView } from './practice-question.tsx';
import { getNextQuestionRoute, getPracticeEndRoute } from './practice-queue.ts';
import { type QuestionRouteState, questionRoute } from './question-route.ts';
import { useRevealedKey } from './study-hooks.ts';
import { NotFoundPage, RouteButton } from './study-page.tsx';
import { recordAnswers, type StudyStores } from './study-stores.ts';

/** Shows the question that a link names, whether it is active, retired or unknown. */
export function QuestionPage(props: { readonly stores: StudyStores; readonly route: QuestionRouteState }) {
  const { stores, route } = props;
  const { id, seed, answer, scope } = route;
  const item = stock.items.find((one) => one.id === id);
  const { progress } = useServices();
  const getNextRoute = () => {
    const schedule = stores.schedule.get();
    if (scope !== DUE_SCOPE) return getNextQuestionRoute(scope, schedule);
    const taught = listTaughtQuestions(progress.get());
    return dueQuestionRoute(listDueQuestions({ taught, schedule }, new Date())[0]);
  };
  useRevealedKey(stores, id, item !== undefined && answer.length > 0);
  useEffect(() => {
    if (route.seed === null) navigate(questionRoute({ ...route, seed: createRandomSeed() }), 'replace');
  }, [route]);
  if (seed === null) return <LoadingScreen />;
  if (item === undefined) return <InactiveQuestion key={id} route={route} seed={seed} />;
  return (
    <PracticeQuestionView
      key={`${id} ${seed}`}
      item={item}
      seed={seed}
      answered={answer}
      onAnswer={(given) => {
        void recordAnswers(stores, [{ id, outcome: getAnswerGrade(item, given) }]);
        navigate(questionRoute({ ...route, answer: given }), 'replace');
      }}
      onNext={() => navigate(getNextRoute(), 'replace')}
      onEnd={() => navigate(scope === DUE_SCOPE ? courseRoute() : getPracticeEndRoute(scope), 'replace')}
    />
  );
}

interface InactiveQuestionProps {
  readonly route: QuestionRouteState;
  readonly seed: number;
}

function InactiveQuestion(props: InactiveQuestionProps) {
  const { id } = props.route;
  const found = useResolvedValue(async () => ({ item: await loadRetiredQuestion(id) }), id);
  if (found === null) return <LoadingScreen />;
  if (found.item === null) return <NotFoundPage subject="question" />;
  return <RetiredQuestion {...props} item={found.item} />;
}

/** Shows a retired question. It can be answered, but the answer is not recorded. */
function RetiredQuestion({ item, route, seed }: InactiveQuestionProps & { readonly item: ExamQuestion }) {
  const { t } = useTranslation(['study', 'practice']);
  const [chosen, setChosen] = useState<Answer>([]);
  const heading = useRef<HTMLHeadingElement>(null);
  const isAnswered = route.answer.length > 0;
  const successor = stock.successors?.[item.id];
  const feedbackKey = isCorrectAnswer(item, route.answer) ? 'practice:right' : 'practice:wrong';
  const check = () => {
    navigate(questionRoute({ ...route, answer: chosen }), 'replace');
    heading.current?.focus({ preventScroll: true });
  };
  return (
    <div className="app-screen">
      <main className="app-page study" id="main" tabIndex={-1}>
        <div className="app-notice study-stack" role="note">
          <strong>{t('retired.title')}</strong>
          <p>{t('retired.body')}</p>
          <div className="app-row">
            {successor !== undefined && (
              <RouteButton
                kind="primary"
                route={questionRoute({ id: successor, seed: null, answer: [], scope: null })}
              >
                {t('retired.successor')}
              </RouteButton>
            )}
            <RouteButton route={PRACTICE_ROUTE}>{t('toPractice')}</RouteButton>
          </div>
        </div>
        <Card className="practice-question">
          <QuestionView
            item={item}
            seed={seed}
            heading={heading}
            isExplained={isAnswered}
            {...(isAnswered ? { answer: route.answer } : { answer: chosen, onAnswer: setChosen })}
          />
          <p role="status">{isAnswered && t(feedbackKey)}</p>
          {!isAnswered && (
            <div className="app-row">
              <ActionButton isDisabled={chosen.length === 0} onPress={check}>
                {t('practice:answer')}
              </ActionButton>
            </div>
          )}
        </Card>
      </main>
    </div>
  );
}
