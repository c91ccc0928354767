import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Quiz } from '../../platform/progress/quiz.ts';
import { assessReadiness } from '../../platform/progress/readiness.ts';
import {
  ASSESSMENT_ROUTE,
  type Certification,
  CURRENT_EXAM,
  PLACEMENT_ROUTE,
  QUIZ_ROUTE,
  QUIZ_SETUP_ROUTE,
  RETIRED_EXAMS,
  readinessRoute,
  TASKS_ROUTE,
} from '../../platform/routes/study-routes.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { Card } from '../../shell/controls/card.tsx';
import { examRoute, FUNDAMENTALS_EXAM } from '../exam/exam-route.ts';
import { ReadinessLinkList } from '../exam/readiness-links.tsx';
import { RetiredExams } from '../exam/retired-exams.tsx';
import { ModuleQueueRow } from './module-practice.tsx';
import { QueueRow } from './queue-row.tsx';
import { RecurringFindings } from './recurring-findings.tsx';
import { useReadinessInput } from './study-hooks.ts';
import { RouteButton } from './study-page.tsx';
import type { StudyStores } from './study-stores.ts';

/** The practice page: Server+ and the fundamentals exam, the course review, other activities and the retired exams. */
export function PracticeOverview({ stores }: { readonly stores: StudyStores }) {
  const { t } = useTranslation(['study', 'practice', 'assessment']);
  const schedule = useStore(stores.schedule);
  const placement = useStore(stores.placement);
  const input = useReadinessInput(stores);
  const statusOf = (certification: Certification) => {
    const { status, answered, questions } = assessReadiness(certification, input);
    return (
      <>
        <span className="study-badge" data-rating={status}>
          {t(`readiness.status.${status}.title`)}
        </span>
        <span className="study-quiet">{t('overview.answered', { answered, questions })}</span>
      </>
    );
  };
  return (
    <div className="app-screen">
      <main className="app-page study" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t('title')}</h1>
        </header>
        <RecurringFindings />
        <div className="study-cards">
          <ActivityCard title={t('goals.current.title')} text={t('goals.current.lead')} isFeatured>
            <RouteButton route={readinessRoute(CURRENT_EXAM)} kind="primary">
              {t('goals.current.open')}
            </RouteButton>
            {statusOf(CURRENT_EXAM)}
          </ActivityCard>
          <ActivityCard title={t('goals.fundamentals.title')} text={t('goals.fundamentals.lead')} isFeatured>
            <RouteButton route={examRoute(FUNDAMENTALS_EXAM)}>{t('goals.fundamentals.open')}</RouteButton>
          </ActivityCard>
        </div>
        <section className="study-stack">
          <h2>{t('goals.course')}</h2>
          <p className="app-text">{t('practice:lead')}</p>
          <ul className="study-stack">
            <QueueRow scope={null} name={t('practice:all')} schedule={schedule} isPrimary={false} />
            <ModuleQueueRow schedule={schedule} />
          </ul>
        </section>
        <div className="study-cards">
          <PlacementCard placement={placement} />
          <QuizCard stores={stores} />
          <ActivityCard title={t('overview.tasksTitle')} text={t('overview.tasks')}>
            <RouteButton route={TASKS_ROUTE}>{t('overview.openTasks')}</RouteButton>
          </ActivityCard>
          <ActivityCard title={t('assessment:title')} text={t('assessment:solo.card')}>
            <RouteButton route={ASSESSMENT_ROUTE}>{t('assessment:solo.open')}</RouteButton>
          </ActivityCard>
        </div>
        <RetiredExams>
          <p className="app-text">{t('goals.retired.lead')}</p>
          <ReadinessLinkList certifications={RETIRED_EXAMS} statusOf={statusOf} />
        </RetiredExams>
        <p className="study-quiet">{t('practice:honest')}</p>
      </main>
    </div>
  );
}

function ActivityCard(props: {
  readonly title: string;
  readonly text: string;
  readonly isFeatured?: boolean;
  readonly children: ReactNode;
}) {
  return (
    <Card as="section" className="study-card" data-featured={props.isFeatured}>
      <h2>{props.title}</h2>
      <p>{props.text}</p>
      <div className="app-row">{props.children}</div>
    </Card>
  );
}

function PlacementCard({ placement }: { readonly placement: Quiz | null }) {
  const { t } = useTranslation('study');
  const isFinished = placement?.isFinished === true;
  const action = isFinished ? 'overview.viewPlan' : placement ? 'placement.resume' : 'overview.takePlacement';
  return (
    <ActivityCard
      title={t('placement.title')}
      text={t(isFinished ? 'overview.placementDone' : 'overview.placementNew')}
    >
      <RouteButton route={PLACEMENT_ROUTE}>{t(action)}</RouteButton>
    </ActivityCard>
  );
}

function QuizCard({ stores }: { readonly stores: StudyStores }) {
  const { t } = useTranslation('study');
  const quiz = useStore(stores.quiz);
  return (
    <ActivityCard title={t('quiz.title')} text={t('overview.quiz')}>
      <RouteButton route={QUIZ_SETUP_ROUTE}>{t('overview.createQuiz')}</RouteButton>
      {quiz !== null && (
        <RouteButton route={QUIZ_ROUTE}>
          {t(quiz.isFinished ? 'quiz.lastResults' : 'quiz.resume')}
        </RouteButton>
      )}
    </ActivityCard>
  );
}
