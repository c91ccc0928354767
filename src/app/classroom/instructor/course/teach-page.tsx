import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import { getLabActivity, type PlannedActivity } from '#classroom';
import { ok } from '#kernel';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { navigate } from '../../../platform/routes/use-route.ts';
import { useServices } from '../../../platform/services.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { getActivityStage } from '../../trainee/activity-stage.ts';
import { type NamedActivity, withNames } from '../../trainee/activity-text.ts';
import { FirewallHelp } from '../admission/firewall-help.tsx';
import { JoinDetailsHeader } from '../controls/class-header.tsx';
import { type SendChange, useInstructorQuery } from '../data/instructor-api.ts';
import { PresenterButton } from '../presenter/presenter-button.tsx';
import { formatExpiry } from '../retention/retention-controls.tsx';
import { ActivityRow } from './activity-row.tsx';
import { AddActivityButtons } from './add-activity.tsx';
import { getAgenda } from './agenda.ts';
import { formatAttendance } from './attendance.ts';
import type { CoursePageProps } from './course-page-props.ts';
import { LabProgress } from './lab-progress.tsx';
import { ReviewSection } from './review-section.tsx';
import { withLocalLevel } from './upload-levels.ts';
import { useActivityUpdate } from './use-activity-update.ts';

/** A design challenge and a year have scores instead of findings. */
const hasReview = (activity: NamedActivity): boolean =>
  activity.kind !== 'lab' || getLabActivity(activity).score === 'downtime';

/** Shows how to join a course, and runs its activities. It shows no grades. */
export function TeachPage({ gradebook, send }: CoursePageProps) {
  const { t } = useTranslation(['courses', 'presenter']);
  const { course, rows } = gradebook;
  const { title } = course.settings;
  const { reached, next } = getAgenda(withNames(gradebook.activities));
  const [updateActivity, impactDialog] = useActivityUpdate({ gradebook, send });
  if (course.settings.course?.isLms)
    return (
      <>
        <h1>{title}</h1>
        <p className="class-quiet">{formatExpiry(course)}</p>
        <ActivityList gradebook={gradebook} send={send} />
      </>
    );
  const proceed = () =>
    next === undefined
      ? navigate({ screen: 'trainer', classId: course.id, view: 'grades' })
      : void updateActivity(next, { state: 'current' });
  return (
    <>
      <JoinDetailsHeader
        title={title}
        pin={course.pin}
        subject={formatExpiry(course)}
        attendance={formatAttendance(rows)}
      />
      <FirewallHelp joined={rows.filter(({ hasJoined }) => hasJoined).length} />
      <div className="class-tools">
        <PresenterButton courseId={course.id} />
        <ActionButton kind="primary" onPress={proceed}>
          {next === undefined ? t('activities.toGrades') : t('activities.next', { name: next.name })}
        </ActionButton>
        {next?.settings.introduction !== undefined && (
          <span className="class-quiet">{t('presenter:introductionFirst')}</span>
        )}
        {course.isLocked && <span className="class-quiet">{t('locked')}</span>}
      </div>
      <div className="course-teach">
        <ActivityList gradebook={gradebook} send={send} />
        {reached?.kind === 'lab' && reached.state !== 'closed' && (
          <LabProgress key={reached.id} activity={reached} />
        )}
        {reached?.state === 'closed' && hasReview(reached) && (
          <ReviewSection key={reached.id} gradebook={gradebook} activity={reached} />
        )}
      </div>
      {impactDialog}
    </>
  );
}

function ActivityList({ gradebook, send }: CoursePageProps) {
  const { t } = useTranslation('courses');
  const [view, setView] = useState<'agenda' | 'all' | 'arranging'>('agenda');
  const { course, rows } = gradebook;
  const isLms = course.settings.course?.isLms === true;
  const isArranging = view === 'arranging';
  const named = withNames(gradebook.activities);
  const { reached, listed } = getAgenda(named);
  const isListed = (activity: NamedActivity, index: number) =>
    isLms ||
    view !== 'agenda' ||
    listed.includes(activity) ||
    rows.some(({ cells }) => cells[index]?.isHandRaised || cells[index]?.lateWork);
  const open = named.filter((one) => ['open', 'current'].includes(getActivityStage(one, Date.now()))).length;
  return (
    <section className="course-page" aria-labelledby="activities">
      <div className="class-tools">
        <h2 id="activities">{t('activities.title')}</h2>
        {!isLms && (
          <ActionButton size="small" onPress={() => setView(isArranging ? 'all' : 'arranging')}>
            {t(isArranging ? 'activities.done' : 'activities.edit')}
          </ActionButton>
        )}
        {isArranging && <AddToCourse courseId={course.id} send={send} />}
        {!isLms && !isArranging && listed.length < named.length && (
          <ActionButton size="small" onPress={() => setView(view === 'all' ? 'agenda' : 'all')}>
            {view === 'all'
              ? t('activities.showFewer')
              : t('activities.showAll', { total: named.length, open })}
          </ActionButton>
        )}
      </div>
      <ol className="course-activities">
        {named.map(
          (activity, index) =>
            isListed(activity, index) && (
              <ActivityRow
                key={activity.id}
                {...{ gradebook, send, activity, index, isArranging }}
                isReached={activity === reached}
              />
            ),
        )}
      </ol>
      <p className="class-quiet">{t(isLms ? 'activities.lmsHint' : 'activities.hint')}</p>
    </section>
  );
}

function AddToCourse({ courseId, send }: { readonly courseId: string; readonly send: SendChange }) {
  const services = useServices();
  const { data: catalog, problem } = useInstructorQuery(courseRoutes.getCatalog());
  const add = async (activities: readonly PlannedActivity[]) => {
    for (const activity of activities) {
      const response = await send(
        courseRoutes.addActivity({ id: courseId, body: await withLocalLevel(services, activity) }),
      );
      if (!response.ok) return response;
    }
    return ok(null);
  };
  return catalog === undefined ? (
    <ApiErrorNotice problem={problem} />
  ) : (
    <AddActivityButtons catalog={catalog} onAdd={add} />
  );
}
