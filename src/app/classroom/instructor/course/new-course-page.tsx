import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ClassRecord, type CourseCatalog, type CoursePlan, MAX_RETENTION_DAYS } from '#classroom';
import type { LevelError } from '#levels';
import { loadAnyLevel } from '../../../game/custom-levels/load-any-level.ts';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { hrefOf } from '../../../platform/routes/route.ts';
import { navigate } from '../../../platform/routes/use-route.ts';
import { useServices } from '../../../platform/services.ts';
import { ActionButton, LinkButton } from '../../../shell/controls/button.tsx';
import { Card, SectionCard } from '../../../shell/controls/card.tsx';
import { InputField } from '../../../shell/controls/field.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import { downloadText } from '../../../shell/download.ts';
import { LoadingScreen } from '../../../shell/loading-screen.tsx';
import { ClassUnavailablePage } from '../class-unavailable-page.tsx';
import { FileProblemList } from '../file-problem-list.tsx';
import { NameField } from '../form-controls.tsx';
import { useInstructorApi, useInstructorQuery } from '../instructor-api.ts';
import { useLevelChoices } from '../level-choices.ts';
import { importPlan } from './import-plan.ts';
import { catalogSchema } from './instructor-schemas.ts';
import { EMPTY_PLAN, storeDraft, usePlanDraft } from './plan-draft.ts';
import { PlanEditor } from './plan-editor.tsx';
import { formatPlanFile, listBuiltInPlans } from './plan-file.ts';
import { withLocalLevel } from './upload-levels.ts';

const DEFAULT_KEPT_DAYS = 180;

/** Creates a course from a built-in plan, a plan file, a copy of another course or an empty list. */
export function NewCoursePage() {
  const { t } = useTranslation('courses');
  const { data: catalog, problem } = useInstructorQuery('catalog', catalogSchema);
  const { plan, revision, change, undo } = usePlanDraft();
  if (catalog === undefined)
    return problem === null ? <LoadingScreen /> : <ClassUnavailablePage problem={problem} />;
  return (
    <div className="app-screen">
      <main className="app-page trainer course-page" id="main" tabIndex={-1}>
        <h1>{t('new')}</h1>
        <PlanSources catalog={catalog} onPlan={change} />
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
        <CreateForm plan={plan} revision={revision} onTitle={(title) => change({ title })} />
      </main>
    </div>
  );
}

function PlanSources({
  catalog,
  onPlan,
}: {
  readonly catalog: CourseCatalog;
  readonly onPlan: (plan: CoursePlan) => void;
}) {
  const {
    t,
    i18n: { language },
  } = useTranslation('courses');
  const { storage } = useServices();
  const levelIds = useLevelChoices(catalog.levels).map((level) => level.id);
  const builtIn = useMemo(() => listBuiltInPlans(language), [language]);
  const [errors, setErrors] = useState<readonly LevelError[]>([]);
  const read = async (input: HTMLInputElement) => {
    const [file] = input.files ?? [];
    if (file === undefined) return;
    const loadLevel = async (level: string) =>
      catalog.levels.some((one) => one.id === level) ? null : loadAnyLevel(storage, level);
    const plan = await importPlan(file, { language, catalog, levelIds, loadLevel });
    // Allow the same file to be selected again after it has been corrected.
    input.value = '';
    setErrors(plan.ok ? [] : plan.error);
    if (plan.ok) onPlan(plan.value);
  };
  return (
    <SectionCard className="class-form course-panel" title={t('plan.title')}>
      <p className="class-quiet">{t('plan.hint')}</p>
      <div className="app-row">
        {builtIn.map((plan) => (
          <ActionButton key={plan.title} onPress={() => onPlan(plan)}>
            {plan.title}
          </ActionButton>
        ))}
      </div>
      <InputField
        label={t('plan.import')}
        type="file"
        accept=".yaml,.yml,.txt"
        onInput={({ currentTarget }) => void read(currentTarget)}
      />
      {errors.length > 0 && (
        <div className="app-notice lesson-problems" data-kind="error">
          <FileProblemList title={t('plan.errors')} problems={errors} />
        </div>
      )}
    </SectionCard>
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
    const response = await api<ClassRecord>('POST', 'courses', { ...plan, activities, keptDays, requestId });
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
        <InputField
          label={t('retention.days')}
          name="days"
          type="number"
          required
          min={1}
          max={MAX_RETENTION_DAYS}
          defaultValue={DEFAULT_KEPT_DAYS}
        />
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
