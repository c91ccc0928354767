import { moduleIndex } from 'virtual:learning-path';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { examRoutes } from '#api';
import { ACTIVITY_MINUTES, type CourseCatalog, MAX_QUIZ_QUESTIONS, questionSources } from '#classroom';
import { FORM_LENGTH } from '#exam';
import { selectTranslation } from '#i18n';
import type { Route } from '../../../platform/routes/route.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { CheckboxField, FieldGroup, RadioGroupField } from '../../../shell/controls/choice.tsx';
import { InputField, SelectField } from '../../../shell/controls/field.tsx';
import { formatModuleTitle } from '../../../shell/module-title.ts';
import { ApiFormDialog, NameField } from '../controls/form-controls.tsx';
import { useInstructorQuery } from '../data/instructor-api.ts';
import { type AddDialogProps, useSelection } from './add-dialog.ts';
import { ChoiceRow } from './choice-row.tsx';
import { listModuleQuestions } from './module-questions.ts';
import { planAssessments } from './plan-assessments.ts';

/** A quiz draws from the topics of one question source, from a module, or from individual custom questions. */
const MODES = [...questionSources, 'module', 'individual'] as const;
type Mode = (typeof MODES)[number];
const BUILT_IN_MODES: readonly Mode[] = ['builtIn', 'module'];

interface Choice {
  readonly id: string;
  readonly titles: Readonly<Record<string, string>>;
  /** The number of questions in a topic. Absent for a question. */
  readonly count?: number;
  readonly preview?: Route;
}

const DEFAULT_QUESTIONS = 10;

/** Returns the topics or questions that a mode offers, or null while the question bank is loading. */
function useChoices(
  { topics, customQuestions }: CourseCatalog,
  mode: Mode,
  moduleId: string,
): readonly Choice[] | null {
  const { data } = useInstructorQuery(examRoutes.listQuizQuestions());
  if (mode === 'module') return data === undefined ? null : listModuleQuestions(data.questions, moduleId);
  if (mode === 'individual') return customQuestions;
  return topics
    .map(({ id, titles, questions: builtIn }) => {
      const custom = customQuestions.filter(({ topic }) => topic === id).length;
      return { id, titles, count: { builtIn, custom, all: builtIn + custom }[mode] };
    })
    .filter(({ count }) => count > 0);
}

/** Adds a quiz, or the pretest and posttest, which have nothing to choose. */
export function QuizDialog(props: AddDialogProps) {
  const { t } = useTranslation('assessment');
  const [isAssessment, setAssessment] = useState(false);
  if (!isAssessment) return <QuestionChoiceDialog {...props} onAssessment={() => setAssessment(true)} />;
  return (
    <ApiFormDialog
      title={t('title')}
      submitLabel={t('plan.add')}
      onSubmit={() => props.onAdd(planAssessments())}
      onClose={props.onClose}
    >
      <p>{t('plan.about', { questions: FORM_LENGTH })}</p>
      <p>{t('plan.position')}</p>
    </ApiFormDialog>
  );
}

function QuestionChoiceDialog(props: AddDialogProps & { readonly onAssessment: () => void }) {
  const { catalog, onAdd, onClose, onAssessment } = props;
  const { t, i18n } = useTranslation(['courses', 'exam-session', 'assessment']);
  const [mode, setMode] = useState<Mode>('builtIn');
  const [typed, setTyped] = useState<string | null>(null);
  const [moduleId, setModuleId] = useState(moduleIndex[0]?.id ?? '');
  const { ids, setIds, bind } = useSelection();
  const loaded = useChoices(catalog, mode, moduleId);
  const choices = loaded ?? [];
  const modes = catalog.customQuestions.length > 0 ? MODES : BUILT_IN_MODES;
  const selected = ids.flatMap((id) => choices.find((one) => one.id === id) ?? []);
  const available = selected.reduce((sum, { count = 1 }) => sum + count, 0);
  const max = Math.min(available || MAX_QUIZ_QUESTIONS, MAX_QUIZ_QUESTIONS);
  const isIndividual = mode === 'individual' || mode === 'module';
  const hasAll = available > 0 && selected.length === choices.length;
  const questions =
    typed ?? (mode === 'individual' && available > 0 ? max : Math.min(max, DEFAULT_QUESTIONS));
  const add = (form: FormData) => {
    const chosen = selected.map(({ id }) => id);
    const selection = isIndividual
      ? { topics: [], questionIds: chosen }
      : { topics: chosen, ...(mode !== 'builtIn' && { source: mode }) };
    const [quiz, minutes] = [String(form.get('title')), Number(form.get('minutes'))];
    return onAdd([{ quiz, ...selection, questions: Number(questions), minutes }]);
  };
  return (
    <ApiFormDialog
      title={t('add.quiz')}
      submitLabel={t('add.quiz')}
      size="wide"
      isSubmitDisabled={available === 0}
      onSubmit={add}
      onClose={onClose}
    >
      <div className="form-columns">
        <NameField label={t('add.title')} name="title" />
        <InputField
          label={t('add.questions')}
          type="number"
          required
          min={1}
          max={max}
          value={questions}
          onChange={setTyped}
        />
        <InputField
          label={t('settings.timeLimit')}
          name="minutes"
          type="number"
          required
          {...ACTIVITY_MINUTES}
          defaultValue={15}
        />
      </div>
      <RadioGroupField
        label={t('exam-session:source.label')}
        options={modes.map((id) => ({ id, label: t(`exam-session:source.${id}`) }))}
        value={mode}
        onChange={setMode}
      />
      {mode === 'module' && (
        <div className="class-tools">
          <SelectField
            label={t('add.module')}
            isInline
            value={moduleId}
            options={moduleIndex.map((one) => ({ id: one.id, label: formatModuleTitle(one) }))}
            onChange={setModuleId}
          />
          <ActionButton
            size="small"
            isDisabled={loaded === null}
            onPress={() => setIds(hasAll ? [] : choices.map(({ id }) => id))}
          >
            {t(hasAll ? 'add.clearAll' : 'add.selectAll')}
          </ActionButton>
          <span role="status">
            {loaded === null
              ? t('loading')
              : t('add.selected', {
                  selected: available,
                  all: choices.length,
                  asked: Math.min(available, Number(questions)),
                })}
          </span>
        </div>
      )}
      <FieldGroup className="choice-list" label={t(isIndividual ? 'add.pool' : 'add.topics')}>
        {choices.map(({ id, titles, count, preview }) => (
          <ChoiceRow key={id} name={id} preview={preview}>
            <CheckboxField {...bind(id)}>
              {selectTranslation(titles, i18n.language)}{' '}
              <small className="class-quiet">
                {count === undefined ? id : t('facts.questions', { count })}
              </small>
            </CheckboxField>
          </ChoiceRow>
        ))}
      </FieldGroup>
      <div className="class-tools">
        <ActionButton size="small" onPress={onAssessment}>
          {t('assessment:plan.instead')}
        </ActionButton>
      </div>
    </ApiFormDialog>
  );
}
