import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  type ClassRecord,
  type CoursePlan,
  coursePlanSchema,
  type Gradebook,
  MAX_DISPLAY_NAME_LENGTH,
} from '#classroom';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { validateResponse } from '../../../platform/api/use-api-query.ts';
import { hrefOf } from '../../../platform/routes/route.ts';
import { navigate } from '../../../platform/routes/use-route.ts';
import { ActionButton, LinkButton } from '../../../shell/controls/button.tsx';
import { downloadText } from '../../../shell/download.ts';
import { LoadingScreen } from '../../../shell/loading-screen.tsx';
import { AdmissionControls } from '../admission.tsx';
import { JoinDetailsHeader } from '../class-header.tsx';
import { ClassUnavailablePage } from '../class-unavailable-page.tsx';
import { ApiFormDialog, NameField } from '../form-controls.tsx';
import { type SendChange, useChanges, useInstructorQuery } from '../instructor-api.ts';
import { UndeliveredGradesNotice } from '../lms/undelivered-grades.tsx';
import { ExpiryWarning, formatExpiry, RetentionButtons } from '../retention/retention-controls.tsx';
import { RosterDialog } from '../roster/roster-dialog.tsx';
import { ActivitySection } from './activity-section.tsx';
import { GradebookSection } from './gradebook-section.tsx';
import { gradebookSchema } from './instructor-schemas.ts';
import { NEW_COURSE_ROUTE, storeDraft } from './plan-draft.ts';
import { formatPlanFile } from './plan-file.ts';
import { ReviewSection } from './review-section.tsx';

const POLL_MS = 4000;

/** Shows a course's PIN, the controls for its activities, its gradebook and what to revisit. */
export function CourseDashboard({ courseId }: { readonly courseId: string }) {
  const { t } = useTranslation(['class', 'courses']);
  const { data, problem, refresh } = useInstructorQuery(
    `classes/${courseId}/gradebook`,
    gradebookSchema,
    POLL_MS,
  );
  const [send, failure] = useChanges(refresh);
  if (data === undefined && problem === null) return <LoadingScreen />;
  if (data === undefined || problem?.code === 'noClass') return <ClassUnavailablePage problem={problem} />;
  const { course, rows } = data;
  const { title, course: settings } = course.settings;
  const attendance = t('courses:attendance', {
    joined: rows.filter(({ hasJoined }) => hasJoined).length,
    count: rows.length,
  });
  const activities = <ActivitySection gradebook={data} send={send} />;
  return (
    <div className="app-screen">
      <main className="app-page trainer trainer-wide course-page" id="main" tabIndex={-1}>
        {settings?.isLms ? (
          <header>
            <h1>{title}</h1>
            <p className="class-quiet">{formatExpiry(course)}</p>
          </header>
        ) : (
          <JoinDetailsHeader
            title={title}
            pin={course.pin}
            subject={formatExpiry(course)}
            attendance={attendance}
          />
        )}
        <div className="course-errors">
          <ApiErrorNotice problem={problem ?? failure} />
        </div>
        <ExpiryWarning record={course} send={send} />
        {settings?.isLms && <UndeliveredGradesNotice classId={course.id} />}
        <CourseTools course={course} send={send} />
        {!settings?.isLms && (
          <>
            <RosterTools gradebook={data} send={send} />
            <AdmissionControls
              classId={course.id}
              isLocked={course.isLocked === true}
              lockedText={t('courses:locked')}
              seats={[]}
            />
            {activities}
          </>
        )}
        <GradebookSection gradebook={data} send={send} />
        <ReviewSection gradebook={data} />
        {settings?.isLms && activities}
      </main>
    </div>
  );
}

function RosterTools({ gradebook, send }: { readonly gradebook: Gradebook; readonly send: SendChange }) {
  const { t } = useTranslation(['courses', 'roster']);
  const [isImporting, setImporting] = useState(false);
  const showGradebook = () => {
    const heading = document.getElementById('gradebook');
    heading?.scrollIntoView();
    heading?.focus();
  };
  return (
    <div className="class-tools">
      <ActionButton size="small" onPress={() => setImporting(true)}>
        {t('roster:title')}
      </ActionButton>
      <ActionButton size="small" onPress={showGradebook}>
        {t('gradebook.show')}
      </ActionButton>
      {isImporting && <RosterDialog gradebook={gradebook} send={send} onClose={() => setImporting(false)} />}
    </div>
  );
}

function CourseTools({ course, send }: { readonly course: ClassRecord; readonly send: SendChange }) {
  const { t } = useTranslation(['courses', 'class']);
  const [isRenaming, setRenaming] = useState(false);
  const { id, settings } = course;
  const withPlan = (action: (plan: CoursePlan) => void) => async () => {
    const response = validateResponse(await send('GET', `courses/${id}/plan`), coursePlanSchema);
    if (response.ok) action(response.value);
  };
  const copy = (plan: CoursePlan) => {
    storeDraft({
      ...plan,
      title: t('tools.copyName', { title: plan.title }).slice(0, MAX_DISPLAY_NAME_LENGTH),
    });
    navigate(NEW_COURSE_ROUTE);
  };
  const link = (label: string, classId: string | null, view: 'desks' | 'handout' | 'notes') => (
    <LinkButton size="small" href={hrefOf({ screen: 'trainer', classId, view })}>
      {label}
    </LinkButton>
  );
  return (
    <div className="class-tools">
      {link(t('class:desk.back'), null, 'desks')}
      {link(t('tools.handouts'), id, 'handout')}
      {link(t('tools.notes'), id, 'notes')}
      {!settings.course?.isLms && (
        <>
          <ActionButton size="small" onPress={() => setRenaming(true)}>
            {t('tools.rename')}
          </ActionButton>
          <ActionButton size="small" onPress={withPlan(copy)}>
            {t('tools.copy')}
          </ActionButton>
          <ActionButton
            size="small"
            onPress={withPlan((plan) => downloadText(`${plan.title}.yaml`, formatPlanFile(plan)))}
          >
            {t('plan.export')}
          </ActionButton>
        </>
      )}
      <RetentionButtons record={course} send={send} />
      {isRenaming && (
        <ApiFormDialog
          title={t('tools.rename')}
          submitLabel={t('save')}
          onSubmit={(form) => send('POST', `courses/${id}`, { title: form.get('title') })}
          onClose={() => setRenaming(false)}
        >
          <NameField label={t('plan.name')} name="title" defaultValue={settings.title} />
        </ApiFormDialog>
      )}
    </div>
  );
}
