import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type CourseProgress, type Grade, type GradebookCell, getGradingOutlook } from '#classroom';
import { ApiErrorNotice } from '../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../platform/api/api-request.ts';
import { useApiQuery } from '../../platform/api/use-api-query.ts';
import { useServices } from '../../platform/services.ts';
import { Card } from '../../shell/controls/card.tsx';
import { useHeadingFocus } from '../../shell/heading-focus.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { ActivityItem, RowButton } from './activity-item.tsx';
import { ActivityResult } from './activity-result.tsx';
import { getActivityStage } from './activity-stage.ts';
import { formatPercentage, listSettingTexts, type NamedActivity, withNames } from './activity-text.ts';
import { enterActivity, followCourse } from './course-access.ts';
import { describeSittings, SittingButtons } from './exam-sittings.tsx';
import { fetchCourseProgress } from './fetch-course-progress.ts';
import { listGradeNotes } from './grade-text.ts';
import { IntroductionLink } from './introduction-link.tsx';
import { PersonalCode } from './personal-code.tsx';
import { TotalBreakdown } from './total-breakdown.tsx';

const POLL_MS = 3000;

interface CoursePageProps {
  readonly pin: string;
  readonly token: string;
  /** Called when this browser no longer has access to the course. */
  readonly onSeatLost: () => void;
}

/** Shows a trainee which activities are open and how they did in each one. */
export function CoursePage({ pin, token, onSeatLost }: CoursePageProps) {
  const { t } = useTranslation('courses');
  const { storage, examLocks } = useServices();
  const load = () => fetchCourseProgress({ storage, examLocks }, token);
  const { data, problem } = useApiQuery(['course', token], load, POLL_MS);
  const [failure, setFailure] = useState<ApiError | null>(null);
  const isRemoved = problem?.code === 'noSeat';
  useEffect(() => followCourse(storage, pin, pin), [storage, pin]);
  useEffect(() => {
    if (isRemoved) onSeatLost();
  }, [isRemoved, onSeatLost]);
  useHeadingFocus(data === undefined);
  if (data === undefined && problem === null) return <LoadingScreen />;
  return (
    <div className="app-screen">
      <main className="app-page course-page" id="main" tabIndex={-1}>
        <h1>{data?.title ?? t('kind')}</h1>
        <ApiErrorNotice problem={problem ?? failure} />
        {data !== undefined && (
          <>
            <PersonalCode progress={data} pin={pin} onSignedOut={onSeatLost} />
            <Total progress={data} />
            <ol className="course-activities">
              {withNames(data.activities).map((activity, index) => (
                <TraineeActivity
                  key={activity.id}
                  activity={activity}
                  cell={data.trainee.cells[index] ?? null}
                  grade={data.trainee.grades[index]}
                  clock={data.clock}
                  onEnter={(attempt) =>
                    void enterActivity(storage, token, activity.id, { attempt }).then(setFailure)
                  }
                />
              ))}
            </ol>
          </>
        )}
      </main>
    </div>
  );
}

/** The trainee's total, with its calculation on request. */
function Total({ progress: { rule, activities, trainee } }: { readonly progress: CourseProgress }) {
  const { t } = useTranslation(['courses', 'grading']);
  const gradesUnfinished = activities.some(({ grading }) => grading.version === 2);
  return (
    <Card as="details" className="course-total">
      <summary>
        {trainee.total !== null && (
          <strong>{t('yourTotal', { total: formatPercentage(trainee.total) })} </strong>
        )}
        {t('grading:total.yours')}
      </summary>
      <p className="class-quiet">
        {gradesUnfinished
          ? `${t(`grading:rule.${rule}`)} ${t('grading:total.unfinished')}`
          : t(`ruleNote.${rule}`)}
      </p>
      <TotalBreakdown activities={activities} row={trainee} />
    </Card>
  );
}

function TraineeActivity(props: {
  readonly activity: NamedActivity;
  readonly cell: GradebookCell | null;
  readonly grade: Grade | undefined;
  readonly clock: number;
  readonly onEnter: (attempt?: number) => void;
}) {
  const { t } = useTranslation('courses');
  const { activity, cell, grade, clock } = props;
  const { name, kind, state, grading, settings } = activity;
  const { notice, attemptsLeft } = getGradingOutlook(cell?.attempts ?? [], grading, clock);
  const isOver = state === 'closed' || (kind !== 'lab' && notice !== undefined);
  const facts = [
    t(`traineeState.${getActivityStage(activity, clock)}`),
    ...listSettingTexts({ ...settings, attempts: undefined }),
    ...(attemptsLeft === undefined || cell?.isVerifying
      ? []
      : [t('facts.attemptsLeft', { count: attemptsLeft })]),
    ...(notice === undefined || notice === 'closed' ? [] : [t(`facts.${notice}`)]),
    ...listGradeNotes(activity, cell, grade),
    ...describeSittings(activity, cell, grade).map(({ text }) => text),
  ];
  return (
    <ActivityItem name={name} settings={settings} facts={facts} state={state}>
      <ActivityResult activity={activity} cell={cell} grade={grade} />
      <IntroductionLink moduleId={settings.introduction} />
      {cell?.exam !== undefined && (
        <SittingButtons name={name} cell={cell} isOpen={!isOver} onEnter={props.onEnter} />
      )}
      {cell?.exam === undefined && (!isOver || cell !== null) && (
        <RowButton
          label={t(isOver ? 'enter.review' : `enter.${kind}`)}
          subject={name}
          kind={state === 'current' && !isOver ? 'primary' : undefined}
          onClick={() => props.onEnter()}
        />
      )}
    </ActivityItem>
  );
}
