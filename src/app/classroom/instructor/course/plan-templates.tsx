import { useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  type CourseCatalog,
  type CoursePlan,
  MAX_DISPLAY_NAME_LENGTH,
  type PlannedActivity,
} from '#classroom';
import { selectTranslation } from '#i18n';
import type { LevelError } from '#levels';
import { loadAnyLevel } from '../../../game/custom-levels/load-any-level.ts';
import { useServices } from '../../../platform/services.ts';
import { announce } from '../../../shell/announcements.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { SectionCard } from '../../../shell/controls/card.tsx';
import { InputField, SelectField } from '../../../shell/controls/field.tsx';
import { FileProblemList } from '../controls/file-problem-list.tsx';
import { useLevelChoices } from '../home/level-choices.ts';
import { type ImportedPlan, importPlan } from './import-plan.ts';
import { listBuiltInPlans } from './plan-file.ts';
import { planExam, planLab } from './suggested-settings.ts';

interface TemplateProps {
  readonly catalog: CourseCatalog;
  readonly onPlan: (plan: CoursePlan) => void;
}

const planSingle = (title: string, activity: PlannedActivity): CoursePlan => ({
  title: title.slice(0, MAX_DISPLAY_NAME_LENGTH).trimEnd(),
  rule: 'best',
  activities: [activity],
});

/** Identifies the lab or exam of a plan that has nothing else. */
function findSingle({ activities: [only, ...others] }: CoursePlan) {
  if (only === undefined || others.length > 0 || 'quiz' in only) return null;
  return 'lab' in only
    ? ({ kind: 'lab', id: only.lab } as const)
    : ({ kind: 'exam', id: only.exam } as const);
}

/** Offers one lab, the built-in plans, one exam and a plan file as the starting point of a course. */
export function PlanTemplates({ catalog, plan, onPlan }: TemplateProps & { readonly plan: CoursePlan }) {
  const {
    t,
    i18n: { language },
  } = useTranslation('courses');
  const builtIn = useMemo(() => listBuiltInPlans(language), [language]);
  const choices = {
    lab: useLevelChoices(catalog.levels).map((level) => ({
      ...level,
      plan: planSingle(level.title, planLab(level)),
    })),
    exam: catalog.exams.map((exam) => {
      const label = selectTranslation(exam.titles, language) ?? exam.id;
      return { id: exam.id, label, plan: planSingle(label, planExam(exam)) };
    }),
  };
  const single = findSingle(plan);
  const options = single === null ? [] : choices[single.kind];
  const select = (choice?: { readonly plan: CoursePlan }) => choice && onPlan(choice.plan);
  return (
    <SectionCard className="class-form course-panel" title={t('plan.title')}>
      <p className="class-quiet">{t('plan.hint')}</p>
      <div className="app-row">
        <ActionButton onPress={() => select(choices.lab[0])}>{t('plan.one.lab')}</ActionButton>
        {builtIn.map((one) => (
          <ActionButton key={one.title} onPress={() => onPlan(one)}>
            {one.title}
          </ActionButton>
        ))}
        <ActionButton onPress={() => select(choices.exam[0])}>{t('plan.one.exam')}</ActionButton>
      </div>
      {single !== null && options.some(({ id }) => id === single.id) && (
        <SelectField
          label={t(`plan.which.${single.kind}`)}
          value={single.id}
          options={options}
          onChange={(id) => select(options.find((one) => one.id === id))}
        />
      )}
      <PlanFileField catalog={catalog} levelIds={choices.lab.map(({ id }) => id)} onPlan={onPlan} />
    </SectionCard>
  );
}

function PlanFileField({
  catalog,
  levelIds,
  onPlan,
}: TemplateProps & { readonly levelIds: readonly string[] }) {
  const {
    t,
    i18n: { language },
  } = useTranslation('courses');
  const { storage } = useServices();
  const [errors, setErrors] = useState<readonly LevelError[]>([]);
  const field = useRef<HTMLInputElement>(null);
  const [doubtful, setDoubtful] = useState<ImportedPlan | null>(null);
  const accept = ({ plan }: ImportedPlan) => {
    setDoubtful(null);
    onPlan(plan);
    field.current?.focus();
    announce(t('plan.imported'));
  };
  const read = async (input: HTMLInputElement) => {
    const [file] = input.files ?? [];
    if (file === undefined) return;
    const loadLevel = async (level: string) =>
      catalog.levels.some((one) => one.id === level) ? null : loadAnyLevel(storage, level);
    const plan = await importPlan(file, { language, catalog, levelIds, loadLevel });
    // Allow the same file to be selected again after it has been corrected.
    input.value = '';
    setErrors(plan.ok ? [] : plan.error);
    if (plan.ok && plan.value.warnings.length === 0) accept(plan.value);
    else setDoubtful(plan.ok ? plan.value : null);
  };
  return (
    <>
      <InputField
        ref={field}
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
      {doubtful !== null && (
        <div className="app-notice lesson-problems">
          <FileProblemList title={t('plan.warnings')} problems={doubtful.warnings} />
          <ActionButton onPress={() => accept(doubtful)}>{t('plan.importAnyway')}</ActionButton>
        </div>
      )}
    </>
  );
}
