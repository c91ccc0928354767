import { stock } from 'virtual:items';
import { useTranslation } from 'react-i18next';
import { findSupplement } from '#exam';
import { formatPercent, selectTranslation } from '#i18n';
import {
  assessReadiness,
  type ExamReadiness,
  type ObjectiveReadiness,
  READINESS_RULES,
} from '../../platform/progress/readiness.ts';
import { canOpenRoute } from '../../platform/routes/page-host.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { type Certification, PLACEMENT_ROUTE, TASKS_ROUTE } from '../../platform/routes/study-routes.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { Card } from '../../shell/controls/card.tsx';
import { CertificationNotice } from '../exam/certification-notice.tsx';
import { examRoute } from '../exam/exam-route.ts';
import { useDateTimeFormatter } from '../exam/exam-summary.ts';
import { listObjectiveTasks, TaskLinks } from '../performance-tasks/task-links.tsx';
import { SupplementCoverage, UncoveredTopics } from './exam-coverage.tsx';
import { NextSteps } from './next-steps.tsx';
import { QueueRow } from './queue-row.tsx';
import { useObjectiveName, useReadinessInput } from './study-hooks.ts';
import { RouteButton, StudyPage } from './study-page.tsx';
import type { StudyStores } from './study-stores.ts';

/** Returns the thresholds as they appear in the texts. */
const formatRules = () => ({
  days: READINESS_RULES.recallDays,
  answers: READINESS_RULES.minAnswers,
  strongAnswers: READINESS_RULES.strongAnswers,
  fair: formatPercent(READINESS_RULES.fairScore, 0),
  strong: formatPercent(READINESS_RULES.strongScore, 0),
  coverage: formatPercent(READINESS_RULES.strongCoverage, 0),
});

/** Shows what to do next for a certification exam, and then the trainee's ratings and their evidence. */
export function ReadinessPage(props: {
  readonly stores: StudyStores;
  readonly certification: Certification;
}) {
  const { t } = useTranslation('study');
  const { stores, certification } = props;
  const readiness = assessReadiness(certification, useReadinessInput(stores));
  const { status } = readiness;
  const schedule = useStore(stores.schedule);
  const supplement = findSupplement(stock, certification);
  return (
    <StudyPage
      title={
        supplement
          ? t('supplement.title', { title: supplement.title, version: supplement.version })
          : t('readiness.title', { exam: certification })
      }
      eyebrow={t(`certifications.${certification}`)}
    >
      <Card as="section" className="study-card" data-featured>
        <h2>{t('readiness.next')}</h2>
        <Recommendation stores={stores} readiness={readiness} offersPlacement={!supplement} />
      </Card>
      <ul>
        <QueueRow scope={certification} name={t('readiness.queue')} schedule={schedule} isPrimary={false} />
      </ul>
      <Card as="section" className="study-card" data-rating={status}>
        <h2 className="study-status">{t(`readiness.status.${status}.title`)}</h2>
        <p className="app-text">{t(`readiness.status.${status}.body`, formatRules())}</p>
        <Evidence readiness={readiness} />
        <p className="study-quiet">{t(supplement ? 'supplement.noPrediction' : 'readiness.noPrediction')}</p>
      </Card>
      <CertificationNotice exams={[certification]} />
      <section className="study-stack">
        <h2>{t('readiness.objectives')}</h2>
        <ul className="study-stack">
          {readiness.objectives.map((one) => (
            <ObjectiveRow key={one.objective.id} stores={stores} readiness={one} />
          ))}
        </ul>
      </section>
      <PerformanceTasks stores={stores} readiness={readiness} />
      {supplement ? (
        <SupplementCoverage supplement={supplement} />
      ) : (
        <UncoveredTopics certification={certification} />
      )}
      <section className="study-stack">
        <h2>{t('readiness.method.title')}</h2>
        <ul className="study-bullets">
          {(['first', 'repeat', 'ratings', 'sources'] as const).map((rule) => (
            <li key={rule}>{t(`readiness.method.${rule}`, formatRules())}</li>
          ))}
        </ul>
      </section>
    </StudyPage>
  );
}

function Evidence({ readiness }: { readonly readiness: ExamReadiness }) {
  const { t, i18n } = useTranslation('study');
  const formatTime = useDateTimeFormatter();
  const { answered, questions, completedLabs, labs, lastAnsweredAt, practiceExam, attempts } = readiness;
  const latest = attempts.at(-1);
  return (
    <dl className="study-evidence">
      <div>
        <dt>{t('readiness.questions')}</dt>
        <dd>{t('readiness.fraction', { part: answered, total: questions })}</dd>
        {lastAnsweredAt !== null && (
          <dd>{t('readiness.lastAnswer', { when: formatTime(lastAnsweredAt) })}</dd>
        )}
      </div>
      <div>
        <dt>{t('readiness.labs')}</dt>
        <dd>{t('readiness.fraction', { part: completedLabs, total: labs })}</dd>
      </div>
      {practiceExam !== null && (
        <div>
          <dt>{t('readiness.exams')}</dt>
          <dd>
            {latest === undefined
              ? t('readiness.noAttempts')
              : t(latest.isPassed ? 'readiness.passed' : 'readiness.failed', { points: latest.points })}
          </dd>
          <dd>
            <a href={hrefOf(examRoute(practiceExam.id))}>
              {selectTranslation(practiceExam.text, i18n.language)?.title}
            </a>
            {latest !== undefined && ` · ${t('readiness.attempts', { count: attempts.length })}`}
          </dd>
        </div>
      )}
    </dl>
  );
}

function Recommendation(props: {
  readonly stores: StudyStores;
  readonly readiness: ExamReadiness;
  readonly offersPlacement: boolean;
}) {
  const { t } = useTranslation('study');
  const { status, focus, practiceExam } = props.readiness;
  const nameOf = useObjectiveName();
  const placement = useStore(props.stores.placement);
  if (props.offersPlacement && status === 'notStarted' && placement?.isFinished !== true)
    return (
      <>
        <p>{t('overview.placementNew')}</p>
        <div className="app-row">
          <RouteButton route={PLACEMENT_ROUTE} kind="primary">
            {t(placement === null ? 'overview.takePlacement' : 'placement.resume')}
          </RouteButton>
        </div>
      </>
    );
  if (focus !== null)
    return (
      <>
        <h3>{nameOf(focus.objective.id)}</h3>
        <p>
          {focus.rating === 'unrated'
            ? t('readiness.needsRating', { count: focus.answersNeeded })
            : t(`readiness.focus.${focus.rating}`)}
        </p>
        <NextSteps stores={props.stores} readiness={focus} isRecommended />
      </>
    );
  if (status === 'strong' || practiceExam === null) return <p>{t('readiness.studyOutside')}</p>;
  return (
    <div className="app-row">
      <p>{t('readiness.takeExam')}</p>
      <RouteButton route={examRoute(practiceExam.id)} kind="primary">
        {t('readiness.openExam')}
      </RouteButton>
    </div>
  );
}

function PerformanceTasks(props: { readonly stores: StudyStores; readonly readiness: ExamReadiness }) {
  const { t } = useTranslation('exam');
  const solved = useStore(props.stores.solvedTasks);
  const tasks = listObjectiveTasks(props.readiness.objectives.map(({ objective }) => objective));
  if (tasks.length === 0 || !canOpenRoute(TASKS_ROUTE)) return null;
  return (
    <section className="study-stack">
      <h2>{t('task.title')}</h2>
      <TaskLinks tasks={tasks} solved={solved} />
    </section>
  );
}

function ObjectiveRow(props: { readonly stores: StudyStores; readonly readiness: ObjectiveReadiness }) {
  const { t } = useTranslation('study');
  const { objective, rating, score, answered, questions, answersNeeded, relearning, labs, completedLabs } =
    props.readiness;
  const name = useObjectiveName()(objective.id);
  const facts = [
    t('readiness.answered', { answered, questions }),
    t('readiness.completedLabs', { completed: completedLabs.length, labs: labs.length }),
  ];
  return (
    <Card as="li" className="study-objective" data-rating={rating}>
      <header>
        <h3>{name}</h3>
        <span className="study-badge" data-rating={rating}>
          {t(`readiness.rating.${rating}`)}
          {score !== null && ` · ${formatPercent(Math.floor(score * 100 + 1e-9) / 100, 0)}`}
        </span>
      </header>
      {score !== null && <progress aria-label={name} value={score} />}
      <p className="study-quiet">{facts.join(' · ')}</p>
      {answersNeeded > 0 && rating !== 'weak' && (
        <p>
          {t(rating === 'unrated' ? 'readiness.needsRating' : 'readiness.needsStrong', {
            count: answersNeeded,
          })}
        </p>
      )}
      {relearning > 0 && (
        <p>{t('readiness.relearning', { count: relearning, days: READINESS_RULES.recallDays })}</p>
      )}
      <NextSteps {...props} />
    </Card>
  );
}
