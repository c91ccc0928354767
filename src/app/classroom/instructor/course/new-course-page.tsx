import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import type { CoursePlan } from '#classroom';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { hrefOf } from '../../../platform/routes/route.ts';
import { navigate } from '../../../platform/routes/use-route.ts';
import { useServices } from '../../../platform/services.ts';
import { ActionButton, LinkButton } from '../../../shell/controls/button.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import { downloadText } from '../../../shell/download.ts';
import { LoadingScreen } from '../../../shell/loading-screen.tsx';
import { ClassUnavailablePage } from '../controls/class-unavailable-page.tsx';
import { NameField } from '../controls/form-controls.tsx';
import { useInstructorApi, useInstructorQuery } from '../data/instructor-api.ts';
import { RetentionDaysField } from '../retention/retention-controls.tsx';
import { EMPTY_PLAN, NEW_COURSE_ID, storeDraft, usePlanDraft } from './plan-draft.ts';
import { PlanEditor } from './plan-editor.tsx';
import { formatPlanFile } from './plan-file.ts';
import { PlanTemplates } from './plan-templates.tsx';
import { withLocalLevel } from './upload-levels.ts';

const DEFAULT_KEPT_DAYS = 180;

/** Creates a course from a template, a plan file, a copy of another course or an empty list. */
export function NewCoursePage() {
  const { t } = useTranslation('courses');
  const { data: catalog, problem } = useInstructorQuery(courseRoutes.getCatalog());
  const { plan, revision, change, undo } = usePlanDraft();
  if (catalog === undefined)
    return problem === null ? <LoadingScreen /> : <ClassUnavailablePage problem={problem} />;
  return (
    <div className="app-screen">
      <main className="app-page trainer course-page" id="main" tabIndex={-1}>
        <h1>{t('new')}</h1>
        <PlanTemplates catalog={catalog} plan={plan} onPlan={change} />
        <CreateForm plan={plan} revision={revision} onTitle={(title) => change({ title })} />
        <div className="class-tools">
          <h2>{t('activities.title')}</h2>
          {undo !== null && (
            <ActionButton size="small" onPress={undo}>
              {t('plan.undo')}
            </ActionButton>
          )}
        </div>
        <PlanEditor
          catalog={catalog}
          activities={plan.activities}
          onChange={(activities) => change({ activities: [...activities] })}
        />
        <details className="course-standalone">
          <summary>{t('standalone.title')}</summary>
          <p className="class-quiet">{t('standalone.about')}</p>
          <div className="app-row">
            <LinkButton href={hrefOf({ screen: 'trainer', classId: NEW_COURSE_ID, view: 'desks' })}>
              {t('standalone.class')}
            </LinkButton>
            <LinkButton href={hrefOf({ screen: 'trainer', classId: NEW_COURSE_ID, view: 'exam' })}>
              {t('standalone.exam')}
            </LinkButton>
          </div>
        </details>
      </main>
    </div>
  );
}

function CreateForm({
  plan,
  revision,
  onTitle,
}: {
  readonly plan: CoursePlan;
  readonly revision: string | undefined;
  readonly onTitle: (title: string) => void;
}) {
  const { t } = useTranslation(['courses', 'class']);
  const api = useInstructorApi();
  const services = useServices();
  const [problem, setProblem] = useState<ApiError | null>(null);
  const [isSubmitting, setSubmitting] = useState(false);
  const submit = async (form: FormData) => {
    const keptDays = Number(form.get('days'));
    // A retry returns the same course only if neither the plan nor the retention period has changed.
    const requestId = revision && `${revision}-${keptDays}`;
    setSubmitting(true);
    const activities = await Promise.all(plan.activities.map((one) => withLocalLevel(services, one)));
    const response = await api(courseRoutes.create({ body: { ...plan, activities, keptDays, requestId } }));
    setSubmitting(false);
    if (!response.ok) return setProblem(response.error);
    storeDraft(EMPTY_PLAN);
    navigate({ screen: 'trainer', classId: response.value.id, view: 'course' });
  };
  const isEmpty = plan.activities.length === 0;
  const title = plan.title.trim() || t('kind');
  return (
    <Card as={Form} className="course-panel" onSubmit={submit}>
      <div className="form-columns">
        <NameField label={t('plan.name')} value={plan.title} onChange={onTitle} />
        <RetentionDaysField defaultValue={DEFAULT_KEPT_DAYS} />
      </div>
      <ApiErrorNotice problem={problem} />
      <div className="app-row">
        <ActionButton type="submit" kind="primary" isDisabled={isSubmitting || isEmpty}>
          {t('plan.create')}
        </ActionButton>
        <ActionButton
          isDisabled={isEmpty}
          onPress={() => downloadText(`${title}.yaml`, formatPlanFile({ ...plan, title }))}
        >
          {t('plan.export')}
        </ActionButton>
        <LinkButton kind="quiet" href={hrefOf({ screen: 'trainer', classId: null, view: 'desks' })}>
          {t('class:desk.back')}
        </LinkButton>
        <span role="status">{isSubmitting && t('plan.creating')}</span>
      </div>
    </Card>
  );
}
