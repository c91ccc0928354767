import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ACTIVITY_MINUTES, type CourseCatalog, MAX_QUIZ_QUESTIONS, questionSources } from '#classroom';
import { selectTranslation } from '#i18n';
import { CheckboxField, FieldGroup, RadioGroupField } from '../../../shell/controls/choice.tsx';
import { InputField } from '../../../shell/controls/field.tsx';
import { ApiFormDialog, NameField } from '../form-controls.tsx';
import { type AddDialogProps, useSelection } from './add-dialog.ts';

/** A quiz draws from the topics of one question source, or from individual custom questions. */
const MODES = [...questionSources, 'individual'] as const;
type Mode = (typeof MODES)[number];

const DEFAULT_QUESTIONS = 10;

/** Returns the topics or questions that a mode offers, each with the number of questions that it adds. */
function listChoices({ topics, customQuestions }: CourseCatalog, mode: Mode) {
  if (mode === 'individual') return customQuestions.map(({ id, titles }) => ({ id, titles, count: 1 }));
  return topics
    .map(({ id, titles, questions: builtIn }) => {
      const custom = customQuestions.filter(({ topic }) => topic === id).length;
      return { id, titles, count: { builtIn, custom, all: builtIn + custom }[mode] };
    })
    .filter(({ count }) => count > 0);
}

export function QuizDialog({ catalog, onAdd, onClose }: AddDialogProps) {
  const { t, i18n } = useTranslation(['courses', 'exam-session']);
  const [mode, setMode] = useState<Mode>('builtIn');
  const [typed, setTyped] = useState<string | null>(null);
  const { ids, bind } = useSelection();
  const choices = listChoices(catalog, mode);
  const selected = ids.flatMap((id) => choices.find((one) => one.id === id) ?? []);
  const available = selected.reduce((sum, { count }) => sum + count, 0);
  const max = Math.min(available || MAX_QUIZ_QUESTIONS, MAX_QUIZ_QUESTIONS);
  const isIndividual = mode === 'individual';
  const questions = typed ?? (isIndividual && available > 0 ? max : Math.min(max, DEFAULT_QUESTIONS));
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
      {catalog.customQuestions.length > 0 && (
        <RadioGroupField
          label={t('exam-session:source.label')}
          options={MODES.map((id) => ({ id, label: t(`exam-session:source.${id}`) }))}
          value={mode}
          onChange={setMode}
        />
      )}
      <FieldGroup
        className="choice-list"
        label={t(isIndividual ? 'exam-session:source.questions' : 'add.topics')}
      >
        {choices.map(({ id, titles, count }) => (
          <CheckboxField key={id} {...bind(id)}>
            {selectTranslation(titles, i18n.language)}{' '}
            <small className="class-quiet">{isIndividual ? id : t('facts.questions', { count })}</small>
          </CheckboxField>
        ))}
      </FieldGroup>
    </ApiFormDialog>
  );
}
