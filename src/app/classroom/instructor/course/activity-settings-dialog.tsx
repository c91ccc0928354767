import { moduleIndex } from 'virtual:learning-path';
import { useTranslation } from 'react-i18next';
import {
  ACTIVITY_MINUTES,
  type ActivityKind,
  type ActivitySettings,
  DEFAULT_LAB_OPTIONS,
  DEFAULT_WEIGHT,
  getLabActivity,
  type LabFlags,
  MAX_ATTEMPT_LIMIT,
  MAX_COURSE_DAY,
  MAX_WEIGHT,
} from '#classroom';
import { CheckboxField, FieldGroup } from '../../../shell/controls/choice.tsx';
import { InputField, SelectField } from '../../../shell/controls/field.tsx';
import { readNumber, readText } from '../../../shell/controls/form.tsx';
import { formatModuleTitle } from '../../../shell/module-title.ts';
import { ApiFormDialog, type FormOutcome } from '../controls/form-controls.tsx';
import { formatDateTimeInput } from '../exam/date-time-input.ts';
import { QuizReviewField, readQuizReview } from './quiz-review-field.tsx';
import { readTeamSize, TeamSizeField } from './team-dialog.tsx';

const INTERLUDE_FIELDS = ['breakBefore', 'teaching'] as const;
const AIDS = ['hints', 'answerHint', 'coach', 'clusterView'] as const;
const LAB_OPTIONS = ['onYourOwn', ...AIDS, 'realTime', 'fixedSeed'] as const;
const optionsByLayout = {
  room: LAB_OPTIONS,
  workbench: [...AIDS, 'fixedSeed'],
  quarters: ['clusterView', 'fixedSeed'],
} as const;
type LabOption = (typeof LAB_OPTIONS)[number];

function readSettings(form: FormData, kind: ActivityKind, options: readonly LabOption[]): ActivitySettings {
  const due = readText(form, 'due');
  return {
    day: readNumber(form, 'day'),
    start: readText(form, 'start'),
    minutes: readNumber(form, 'minutes'),
    introduction: readText(form, 'introduction'),
    ...Object.fromEntries(INTERLUDE_FIELDS.map((name) => [name, readNumber(form, name)])),
    weight: readNumber(form, 'weight'),
    ...(due === undefined ? {} : { dueAt: new Date(due).getTime() }),
    ...(kind === 'quiz' && { review: readQuizReview(form) }),
    ...(kind === 'lab'
      ? {
          attempts: readNumber(form, 'attempts'),
          teams: readTeamSize(form),
          optional: form.has('optional'),
          ...Object.fromEntries(options.map((name) => [name, form.has(name)])),
        }
      : {}),
  };
}

/** Edits an activity's place in the timetable, its weight, its homework limits and, for a lab, its options. */
export function ActivitySettingsDialog(props: {
  readonly activity: LabFlags & {
    readonly name: string;
    readonly kind: ActivityKind;
    readonly settings: ActivitySettings;
    readonly assessment?: 'pretest' | 'posttest';
  };
  /** Whether the course exists. A plan has no due dates, and only a plan can change a quiz's time limit. */
  readonly isInCourse: boolean;
  readonly onSave: (settings: ActivitySettings) => Promise<FormOutcome>;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('courses');
  const { name, kind, settings, assessment } = props.activity;
  // Real-time mode can be turned off here, but only a course plan turns it on.
  const options = optionsByLayout[getLabActivity(props.activity).layout].filter(
    (one) => one !== 'realTime' || settings.realTime,
  );
  const { day, start, minutes, dueAt } = settings;
  const due = dueAt === undefined ? '' : formatDateTimeInput(dueAt);
  const isQuiz = kind === 'quiz';
  return (
    <ApiFormDialog
      title={name}
      submitLabel={t('save')}
      onSubmit={(form) => props.onSave(readSettings(form, kind, options))}
      onClose={props.onClose}
    >
      <div className="form-columns">
        <InputField
          label={t('settings.day')}
          name="day"
          type="number"
          min={1}
          max={MAX_COURSE_DAY}
          defaultValue={day}
        />
        <InputField label={t('settings.start')} name="start" type="time" defaultValue={start} />
        {kind !== 'exam' && (
          <InputField
            label={t(isQuiz ? 'settings.timeLimit' : 'settings.minutes')}
            name="minutes"
            type="number"
            {...ACTIVITY_MINUTES}
            defaultValue={minutes}
            required={isQuiz}
            readOnly={isQuiz && props.isInCourse}
          />
        )}
      </div>
      <InterludeFields settings={settings} />
      <IntroductionField moduleId={settings.introduction} />
      <InputField
        label={t('settings.weight')}
        hint={t('settings.weightHint')}
        name="weight"
        type="number"
        min={0}
        max={MAX_WEIGHT}
        step="any"
        readOnly={assessment !== undefined}
        defaultValue={settings.weight ?? (settings.teams ? 0 : DEFAULT_WEIGHT)}
      />
      {props.isInCourse && (
        <InputField
          label={t('settings.due')}
          hint={t(kind === 'lab' ? 'settings.dueHint' : 'settings.examDueHint')}
          name="due"
          type="datetime-local"
          defaultValue={due}
        />
      )}
      {isQuiz && assessment !== 'pretest' && <QuizReviewField review={settings.review} />}
      {kind === 'lab' && <LabFields settings={settings} options={options} />}
    </ApiFormDialog>
  );
}

function InterludeFields({ settings }: { readonly settings: ActivitySettings }) {
  const { t } = useTranslation('timetable');
  return (
    <div className="form-columns">
      {INTERLUDE_FIELDS.map((name) => (
        <InputField
          key={name}
          label={t(`field.${name}`)}
          name={name}
          type="number"
          {...ACTIVITY_MINUTES}
          defaultValue={settings[name]}
        />
      ))}
    </div>
  );
}

function IntroductionField({ moduleId }: { readonly moduleId: string | undefined }) {
  const { t } = useTranslation('courses');
  return (
    <SelectField
      label={t('introduction.field')}
      name="introduction"
      defaultValue={moduleId}
      options={[
        { id: '', label: t('introduction.none') },
        ...moduleIndex.map((module) => ({ id: module.id, label: formatModuleTitle(module) })),
      ]}
    />
  );
}

function LabFields({
  settings,
  options,
}: {
  readonly settings: ActivitySettings;
  readonly options: readonly LabOption[];
}) {
  const { t } = useTranslation(['courses', 'timetable']);
  return (
    <>
      <InputField
        label={t('settings.attempts')}
        hint={t('settings.attemptsHint')}
        name="attempts"
        type="number"
        min={1}
        max={MAX_ATTEMPT_LIMIT}
        defaultValue={settings.attempts}
      />
      {settings.teams !== undefined && <TeamSizeField size={settings.teams} isOptional />}
      <FieldGroup label={t('settings.options')}>
        {options.map((option) => (
          <CheckboxField
            key={option}
            name={option}
            defaultChecked={settings[option] ?? DEFAULT_LAB_OPTIONS[option]}
          >
            {t(`settings.${option}`)}
          </CheckboxField>
        ))}
        <CheckboxField name="optional" defaultChecked={settings.optional}>
          {t('timetable:field.optional')}
        </CheckboxField>
      </FieldGroup>
    </>
  );
}
