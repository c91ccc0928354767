import { stock } from 'virtual:items';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { CERTIFICATIONS, QUIZ_SETUP_ROUTE } from '../../platform/routes/study-routes.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { ReadinessLinks } from '../exam/readiness-links.tsx';
import { QuizReview, QuizScore } from './quiz-review.tsx';
import { QuizRunner } from './quiz-runner.tsx';
import { useObjectiveName } from './study-hooks.ts';
import { RouteButton, StudyPage } from './study-page.tsx';
import { countCorrect, gradeQuiz } from './study-plan.ts';
import type { StudyStores } from './study-stores.ts';

/** Shows the custom quiz in progress or its results. Without a quiz, it redirects to the setup page. */
export function QuizPage({ stores }: { readonly stores: StudyStores }) {
  const { t } = useTranslation('study');
  const quiz = useStore(stores.quiz);
  const nameOf = useObjectiveName();
  useEffect(() => {
    if (quiz === null) navigate(QUIZ_SETUP_ROUTE, 'replace');
  }, [quiz]);
  if (quiz === null) return <LoadingScreen />;
  if (!quiz.isFinished) return <QuizRunner stores={stores} kind="quiz" quiz={quiz} />;
  const answers = gradeQuiz(quiz, stores.items);
  const objectives = stock.objectives
    .map(({ id, exam }) => ({ id, exam, asked: answers.filter(({ item }) => item.objective === id) }))
    .filter(({ asked }) => asked.length > 0);
  return (
    <StudyPage title={t('quiz.results')}>
      <QuizScore answers={answers}>
        <div className="app-row">
          <RouteButton route={QUIZ_SETUP_ROUTE} kind="primary">
            {t('quiz.another')}
          </RouteButton>
        </div>
      </QuizScore>
      <section className="study-stack">
        <h2>{t('quiz.byObjective')}</h2>
        <dl className="study-scores">
          {objectives.map(({ id, asked }) => (
            <div key={id}>
              <dt>{nameOf(id)}</dt>
              <dd>{t('quiz.objectiveScore', { correct: countCorrect(asked), total: asked.length })}</dd>
            </div>
          ))}
        </dl>
      </section>
      <QuizReview stores={stores} kind="quiz" seed={quiz.seed} answers={answers} />
      <ReadinessLinks
        certifications={CERTIFICATIONS.filter((id) => objectives.some(({ exam }) => exam === id))}
      />
    </StudyPage>
  );
}
