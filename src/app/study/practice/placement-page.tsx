import { stock } from 'virtual:items';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { selectCoreContent } from '#exam';
import { createRandomSeed } from '../../game/random-seed.ts';
import { createQuiz, type Quiz } from '../../platform/progress/quiz.ts';
import { type ObjectiveReadiness, READINESS_RULES } from '../../platform/progress/readiness.ts';
import { CERTIFICATIONS } from '../../platform/routes/study-routes.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { ConfirmDialog } from '../../shell/controls/dialog.tsx';
import { ReadinessLinks } from '../exam/readiness-links.tsx';
import { NextSteps } from './next-steps.tsx';
import { QuizReview, QuizScore } from './quiz-review.tsx';
import { QuizRunner } from './quiz-runner.tsx';
import { RecurringFindings } from './recurring-findings.tsx';
import { drawPlacementQuestions } from './select-questions.ts';
import { StartingModuleCard } from './starting-module.tsx';
import { useObjectiveName, useReadinessInput, useStudyRecords } from './study-hooks.ts';
import { StudyPage } from './study-page.tsx';
import { createStudyPlan, gradeQuiz, type StudyPlan } from './study-plan.ts';
import type { StudyStores } from './study-stores.ts';

/** Shows the placement test's introduction, its current question or its study plan. */
export function PlacementPage({ stores }: { readonly stores: StudyStores }) {
  const { t } = useTranslation('study');
  const quiz = useStore(stores.placement);
  const records = useStudyRecords(stores);
  const draw = (seed: number) =>
    drawPlacementQuestions(selectCoreContent(stock).items, records, seed).map(({ id }) => id);
  const start = () => {
    const seed = createRandomSeed();
    const created = createQuiz(draw(seed), 'end', seed);
    void stores.placement.change(() => created);
  };
  if (quiz?.isFinished) return <PlacementResult stores={stores} quiz={quiz} onRetake={start} />;
  if (quiz !== null) return <QuizRunner stores={stores} kind="placement" quiz={quiz} />;
  return (
    <StudyPage title={t('placement.title')}>
      <Card as="section" className="study-card">
        <ul className="study-bullets">
          <li>{t('placement.length', { questions: draw(0).length })}</li>
          <li>{t('placement.noGuessing')}</li>
          <li>{t('placement.feedback')}</li>
          <li>{t('placement.noAttempt')}</li>
        </ul>
        <div className="app-row">
          <ActionButton kind="primary" onPress={start}>
            {t('placement.start')}
          </ActionButton>
        </div>
      </Card>
    </StudyPage>
  );
}

function PlacementResult(props: {
  readonly stores: StudyStores;
  readonly quiz: Quiz;
  readonly onRetake: () => void;
}) {
  const { t } = useTranslation('study');
  const { stores, quiz } = props;
  const [isRetaking, setRetaking] = useState(false);
  const answers = gradeQuiz(quiz, stores.items);
  const plan = createStudyPlan(answers, useReadinessInput(stores));
  return (
    <StudyPage title={t('plan.title')} eyebrow={t('placement.title')}>
      <QuizScore answers={answers}>
        <p className="app-text">{t('plan.caveat', { answers: READINESS_RULES.minAnswers })}</p>
        <div className="app-row">
          <ActionButton onPress={() => setRetaking(true)}>{t('placement.retake')}</ActionButton>
        </div>
      </QuizScore>
      <StartingModuleCard answers={answers} />
      <RecurringFindings />
      {(['start', 'untested', 'confirm'] as const).map((group) => (
        <PlanGroup key={group} stores={stores} group={group} objectives={plan[group]} />
      ))}
      <QuizReview stores={stores} kind="placement" seed={quiz.seed} answers={answers} />
      <ReadinessLinks certifications={CERTIFICATIONS} />
      {isRetaking && (
        <ConfirmDialog
          title={t('placement.retakeTitle')}
          body={t('placement.retakeBody')}
          confirm={t('placement.retake')}
          onCancel={() => setRetaking(false)}
          onConfirm={props.onRetake}
        />
      )}
    </StudyPage>
  );
}

function PlanGroup(props: {
  readonly stores: StudyStores;
  readonly group: keyof StudyPlan;
  readonly objectives: readonly ObjectiveReadiness[];
}) {
  const { t } = useTranslation('study');
  const { stores, group, objectives } = props;
  const nameOf = useObjectiveName();
  if (objectives.length === 0) return null;
  return (
    <section className="study-stack">
      <h2>{t(`plan.${group}.title`)}</h2>
      <p className="app-text">{t(`plan.${group}.lead`)}</p>
      <ol className="study-stack">
        {objectives.map((readiness) => (
          <Card as="li" key={readiness.objective.id} className="study-objective">
            <header>
              <h3>{nameOf(readiness.objective.id)}</h3>
              <span className="study-quiet">{t('exam', { exam: readiness.objective.exam })}</span>
            </header>
            {/* The card above chooses the next lab. */}
            <NextSteps stores={stores} readiness={{ ...readiness, nextLab: null }} />
          </Card>
        ))}
      </ol>
    </section>
  );
}
