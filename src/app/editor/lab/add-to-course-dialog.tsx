import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { classRoutes, courseRoutes } from '#api';
import type { ClassRecord, PlannedActivity } from '#classroom';
import { InstructorSession, SignInForm } from '../../classroom/instructor/account/instructor-session.tsx';
import { addToDraft, NEW_COURSE_ROUTE } from '../../classroom/instructor/course/plan-draft.ts';
import { planLab } from '../../classroom/instructor/course/suggested-settings.ts';
import { withLocalLevel } from '../../classroom/instructor/course/upload-levels.ts';
import { getDashboardRoute } from '../../classroom/instructor/dashboard-route.ts';
import { useInstructorApi, useInstructorQuery } from '../../classroom/instructor/data/instructor-api.ts';
import { ApiErrorNotice } from '../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../platform/api/api-request.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { RadioGroupField } from '../../shell/controls/choice.tsx';
import { DialogActions, DialogFormActions, ModalDialog } from '../../shell/controls/dialog.tsx';
import { Form } from '../../shell/controls/form.tsx';

/** Adds a case to one of the instructor's courses or to a new one, after signing in if necessary. */
export function AddToCourseDialog(props: {
  readonly levelId: string;
  readonly minutes: number | undefined;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['lab', 'app', 'courses']);
  const activity = planLab({ id: props.levelId, minutes: props.minutes, kind: 'case' });
  const cancel = <ActionButton onPress={props.onClose}>{t('app:shell.cancel')}</ActionButton>;
  return (
    <ModalDialog title={t('course.dialog')} onClose={props.onClose}>
      <InstructorSession
        loading={<p role="status">{t('courses:loading')}</p>}
        signIn={(onToken) => (
          <div className="class-form">
            <p>{t('course.signIn')}</p>
            <SignInForm onToken={onToken} />
            {cancel}
          </div>
        )}
      >
        {() => <CourseForm activity={activity} onClose={props.onClose} />}
      </InstructorSession>
    </ModalDialog>
  );
}

function CourseForm({
  activity,
  onClose,
}: {
  readonly activity: PlannedActivity;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['lab', 'app', 'courses']);
  const services = useServices();
  const api = useInstructorApi();
  const { data, problem } = useInstructorQuery(classRoutes.list());
  const [failure, setFailure] = useState<ApiError | null>(null);
  const [isAdding, setAdding] = useState(false);
  const [added, setAdded] = useState<ClassRecord | null>(null);
  // An LMS decides the activities of its own courses.
  const courses = data?.classes.filter(({ settings }) => settings.course && !settings.course.isLms) ?? [];
  const submit = async (form: FormData) => {
    const chosen = form.get('course');
    const course = courses.find(({ id }) => id === chosen);
    if (course === undefined) {
      addToDraft(activity);
      return navigate(NEW_COURSE_ROUTE);
    }
    setAdding(true);
    const response = await api(
      courseRoutes.addActivity({ id: course.id, body: await withLocalLevel(services, activity) }),
    );
    setAdding(false);
    if (response.ok) setAdded(course);
    else setFailure(response.error);
  };
  if (added !== null) return <Confirmation course={added} onClose={onClose} />;
  return (
    <Form onSubmit={submit}>
      {data !== undefined && (
        <RadioGroupField
          label={t('course.choose')}
          name="course"
          autoFocus
          options={[
            ...courses.map(({ id, pin, settings }) => ({ id, label: `${settings.title} (${pin})` })),
            { id: '', label: t('course.new') },
          ]}
        />
      )}
      <p role="status">
        {isAdding ? t('course.adding') : data === undefined && problem === null && t('courses:loading')}
      </p>
      <ApiErrorNotice problem={problem ?? failure} />
      <DialogFormActions
        submitLabel={t('course.add')}
        isSubmitDisabled={data === undefined || isAdding}
        onCancel={onClose}
      />
    </Form>
  );
}

function Confirmation({ course, onClose }: { readonly course: ClassRecord; readonly onClose: () => void }) {
  const { t } = useTranslation(['lab', 'app']);
  return (
    <>
      <p className="app-text" role="alert">
        {t('course.added', { course: course.settings.title })}
      </p>
      <DialogActions>
        <ActionButton autoFocus onPress={onClose}>
          {t('app:shell.close')}
        </ActionButton>
        <LinkButton kind="primary" href={hrefOf(getDashboardRoute(course))}>
          {t('course.openCourse')}
        </LinkButton>
      </DialogActions>
    </>
  );
}
