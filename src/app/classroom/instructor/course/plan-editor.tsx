import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  type ActivitySettings,
  type CourseCatalog,
  DEFAULT_DESIGN,
  MAX_COURSE_ACTIVITIES,
  type PlannedActivity,
} from '#classroom';
import { FORM_LENGTH } from '#exam';
import { err, ok } from '#kernel';
import { toYearLevelId } from '#session';
import { Card } from '../../../shell/controls/card.tsx';
import { CheckboxField } from '../../../shell/controls/choice.tsx';
import { ActivityItem, RowButton } from '../../trainee/activity-item.tsx';
import { describeOrderProblem, listSettingTexts, withNames } from '../../trainee/activity-text.ts';
import { useLevelChoices } from '../home/level-choices.ts';
import { formatYearDesign } from '../results/year-results.ts';
import { ActivitySettingsDialog } from './activity-settings-dialog.tsx';
import { AddActivityButtons } from './add-activity.tsx';
import { addToPlan, isAssessment, planAssessments } from './plan-assessments.ts';

interface PlanEditorProps {
  readonly catalog: CourseCatalog;
  readonly activities: readonly PlannedActivity[];
  readonly onChange: (activities: readonly PlannedActivity[]) => void;
}

/** Stable React keys for activities, which have no IDs, so that focus follows a row when it moves. */
const keys = new WeakMap<PlannedActivity, number>();
let lastKey = 0;
function keyOf(activity: PlannedActivity): number {
  if (!keys.has(activity)) keys.set(activity, ++lastKey);
  return keys.get(activity) ?? 0;
}

/** Returns each planned activity's name, kind, settings and description. */
function useRows({ catalog, activities }: PlanEditorProps) {
  const { t } = useTranslation('courses');
  const levels = useLevelChoices(catalog.levels);
  return withNames(
    activities.map((planned) => {
      const row = { planned, settings: planned as ActivitySettings, titles: {} };
      if ('quiz' in planned)
        return {
          ...row,
          kind: 'quiz',
          levelId: planned.quiz,
          ...(planned.assessment && { assessment: planned.assessment, settings: { ...planned, weight: 0 } }),
          facts: [t('facts.questions', { count: planned.questions })],
        } as const;
      if ('exam' in planned) {
        const { titles = {}, minutes = 0 } = catalog.exams.find(({ id }) => id === planned.exam) ?? {};
        return {
          ...row,
          kind: 'exam',
          levelId: planned.exam,
          titles,
          settings: { ...planned, minutes },
          facts: [],
        } as const;
      }
      const challenge = levels.find(({ id }) => toYearLevelId(id) === planned.lab);
      if (challenge !== undefined) {
        const year = { design: planned.design ?? DEFAULT_DESIGN };
        return {
          ...row,
          kind: 'lab',
          levelId: challenge.title,
          year,
          facts: [formatYearDesign(year)],
        } as const;
      }
      const faults = planned.lesson?.filter(({ fault }) => fault !== undefined).length ?? 0;
      const title = levels.find(({ id }) => id === planned.lab)?.title ?? planned.lab;
      return {
        ...row,
        kind: 'lab',
        levelId: title,
        facts: faults === 0 ? [] : [t('facts.faults', { count: faults })],
      } as const;
    }),
  );
}

/** Lets the instructor add, configure, reorder and remove the activities in a plan. */
export function PlanEditor(props: PlanEditorProps) {
  const { t } = useTranslation(['courses', 'assessment']);
  const { catalog, activities, onChange } = props;
  const rows = useRows(props);
  const [editing, setEditing] = useState(-1);
  const edited = rows[editing];
  const add = async (added: readonly PlannedActivity[]) =>
    activities.length + added.length > MAX_COURSE_ACTIVITIES
      ? err({ code: 'tooManyActivities', detail: MAX_COURSE_ACTIVITIES })
      : ok(onChange(addToPlan(activities, added)));
  const save = async (planned: PlannedActivity, settings: ActivitySettings) => {
    const updated = { ...planned, ...settings } as PlannedActivity;
    keys.set(updated, keyOf(planned));
    return ok(onChange(activities.with(editing, updated)));
  };
  return (
    <>
      {rows.length === 0 && (
        <Card as="p" className="class-empty">
          {t('plan.empty')}
        </Card>
      )}
      {rows.length > 0 && (
        <CheckboxField
          checked={activities.some(isAssessment)}
          onChange={(isIncluded) =>
            isIncluded
              ? void add(planAssessments())
              : onChange(activities.filter((one) => !isAssessment(one)))
          }
        >
          {t('assessment:plan.include')}
        </CheckboxField>
      )}
      {activities.some(isAssessment) && (
        <p className="class-quiet">{t('assessment:plan.about', { questions: FORM_LENGTH })}</p>
      )}
      <ol className="course-activities" aria-label={t('activities.title')}>
        {rows.map(({ planned, name, settings, facts }, index) => {
          const others = activities.toSpliced(index, 1);
          return (
            <ActivityItem
              key={keyOf(planned)}
              name={name}
              settings={settings}
              facts={[...listSettingTexts(settings), ...facts]}
              alert={describeOrderProblem(rows[index - 1]?.settings, settings)}
            >
              <RowButton label={t('activities.settings')} subject={name} onClick={() => setEditing(index)} />
              <ArrangeButtons
                name={name}
                index={index}
                count={rows.length}
                onMove={(position) => onChange(others.toSpliced(position, 0, planned))}
                onRemove={() => onChange(others)}
              />
            </ActivityItem>
          );
        })}
      </ol>
      <div className="class-tools">
        <AddActivityButtons catalog={catalog} onAdd={add} />
      </div>
      {edited !== undefined && (
        <ActivitySettingsDialog
          activity={edited}
          isInCourse={false}
          onSave={(settings) => save(edited.planned, settings)}
          onClose={() => setEditing(-1)}
        />
      )}
    </>
  );
}

/** The buttons that move or remove an activity. */
export function ArrangeButtons(props: {
  readonly name: string;
  readonly index: number;
  readonly count: number;
  readonly onMove: (position: number) => void;
  readonly onRemove: () => void;
}) {
  const { t } = useTranslation('courses');
  const { name, index, count, onMove } = props;
  return (
    <>
      <RowButton
        label={t('activities.up')}
        subject={name}
        isUnavailable={index === 0}
        onClick={() => onMove(index - 1)}
      />
      <RowButton
        label={t('activities.down')}
        subject={name}
        isUnavailable={index === count - 1}
        onClick={() => onMove(index + 1)}
      />
      <RowButton label={t('remove')} subject={name} kind="quiet" onClick={props.onRemove} />
    </>
  );
}
