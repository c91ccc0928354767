import { forms } from 'virtual:parallel-forms';
import { useTranslation } from 'react-i18next';
import { type Assessment, FORM_LENGTH } from '#exam';
import { selectTranslation } from '#i18n';
import { createRandomSeed } from '../../game/random-seed.ts';
import { coreSteps, hasSeenFirstFailover } from '../../platform/progress/core-course.ts';
import { isStepCompleted } from '../../platform/progress/learning-path.ts';
import {
  ASSESSMENTS_KEY,
  parseAssessments,
  type Quiz,
  type QuizAction,
  type SoloAssessments,
} from '../../platform/progress/quiz.ts';
import { useServices } from '../../platform/services.ts';
import { type CrossTabStore, openCrossTabStore } from '../../platform/store/cross-tab-store.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { TopicGainTable } from '../assessment/gain-table.tsx';
import { AnswerList } from './quiz-review.tsx';
import { QuizScreen } from './quiz-runner.tsx';
import { applyTestAction, gradeTests, startNextTest } from './solo-assessments.ts';
import { RouteButton, StudyPage } from './study-page.tsx';
import { gradeQuiz } from './study-plan.ts';

/** The first failover and the introduction that explains it, after which the pretest is still on time. */
const OPENING_STEPS = 2;

const topics = forms.objectives.map(({ id, text }) => ({ id, titles: text }));

/** Leads a solo learner through the pretest and the posttest, and then shows the gain. */
export function AssessmentPage() {
  const { storage } = useServices();
  const store = useResolvedValue(
    () => openCrossTabStore(storage, ASSESSMENTS_KEY, parseAssessments),
    'tests',
  );
  return store === null ? <LoadingScreen /> : <CurrentStage store={store} />;
}

function CurrentStage({ store }: { readonly store: CrossTabStore<SoloAssessments | null> }) {
  const { t } = useTranslation('assessment');
  const tests = useStore(store);
  const assessment = tests?.pretest.isFinished ? 'posttest' : 'pretest';
  const quiz = tests?.[assessment];
  const act = (action: QuizAction) =>
    void store.change((before) => applyTestAction(before, assessment, action));
  const start = () => {
    const seed = createRandomSeed();
    void store.change((before) => startNextTest(before, forms.items, seed));
  };
  if (tests === null || quiz === undefined) return <StartPage assessment={assessment} onStart={start} />;
  if (quiz.isFinished) return <ResultPage tests={tests} posttest={quiz} act={act} />;
  // A test cannot be ended early, because its score must cover the whole form.
  return (
    <QuizScreen
      title={t(`${assessment}.title`)}
      finishLabel={t(`${assessment}.finish`)}
      items={forms.items}
      quiz={quiz}
      act={act}
    />
  );
}

function StartPage({
  assessment,
  onStart,
}: {
  readonly assessment: Assessment;
  readonly onStart: () => void;
}) {
  const { t } = useTranslation('assessment');
  const progress = useStore(useServices().progress);
  const steps = {
    done: coreSteps.filter((step) => isStepCompleted(progress, step)).length,
    all: coreSteps.length,
  };
  const isPretest = assessment === 'pretest';
  const needsFirstLab = isPretest && !hasSeenFirstFailover(progress);
  const isEarly = !isPretest && steps.done < steps.all;
  return (
    <StudyPage title={t('title')}>
      {!isPretest && (
        <Card as="section" className="study-card">
          <h2>{t('solo.pretestDone')}</h2>
          <p>{t('pretest.submitted')}</p>
        </Card>
      )}
      <Card as="section" className="study-card">
        <h2>{t(`${assessment}.title`)}</h2>
        <p>{t(`${assessment}.rule`)}</p>
        <p>{t('solo.length', { questions: FORM_LENGTH })}</p>
        {needsFirstLab && <p>{t('solo.firstLab')}</p>}
        {isPretest && steps.done > OPENING_STEPS && <p>{t('solo.late', steps)}</p>}
        {isEarly && <p>{t('solo.early', steps)}</p>}
        <div className="app-row">
          {isEarly && (
            <RouteButton route={{ screen: 'course', unknown: null }} kind="primary">
              {t('solo.toCourse')}
            </RouteButton>
          )}
          {needsFirstLab ? (
            <RouteButton route={{ screen: 'briefing', levelId: coreSteps[0]?.id ?? '' }} kind="primary">
              {t('solo.openFirstLab')}
            </RouteButton>
          ) : (
            <ActionButton kind={isEarly ? undefined : 'primary'} onPress={onStart}>
              {t(`${assessment}.start`)}
            </ActionButton>
          )}
        </div>
      </Card>
    </StudyPage>
  );
}

function ResultPage(props: {
  readonly tests: SoloAssessments;
  readonly posttest: Quiz;
  readonly act: (action: QuizAction) => void;
}) {
  const { t, i18n } = useTranslation('assessment');
  const { tests, posttest, act } = props;
  const nameOf = (topic: string) =>
    selectTranslation(topics.find(({ id }) => id === topic)?.titles ?? {}, i18n.language) ?? topic;
  return (
    <StudyPage title={t('gain.title')} eyebrow={t('title')}>
      <p className="app-text">{t('solo.caveat')}</p>
      <TopicGainTable topics={topics} people={[gradeTests(tests, forms.items)]} />
      <AnswerList
        seed={posttest.seed}
        answers={gradeQuiz(posttest, forms.items)}
        nameOf={nameOf}
        act={act}
        stores={null}
      />
    </StudyPage>
  );
}
