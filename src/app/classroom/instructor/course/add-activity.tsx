import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ActivityKind } from '#classroom';
import { selectTranslation } from '#i18n';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { Choice, Field, FormDialog } from '../form-controls.tsx';
import { groupLevelChoices, useLevelChoices } from '../level-choices.ts';
import { type AddDialogProps, useSelection } from './add-dialog.ts';
import { QuizDialog } from './quiz-dialog.tsx';
import { planExam, planLab } from './suggested-settings.ts';

const DIALOGS = { lab: LabDialog, quiz: QuizDialog, exam: ExamDialog };

/** The buttons and dialogs that add labs, quizzes and exams to a plan or a course. */
export function AddActivityButtons(props: Omit<AddDialogProps, 'onClose'>) {
  const { t } = useTranslation('courses');
  const [adding, setAdding] = useState<ActivityKind | null>(null);
  const Dialog = adding && DIALOGS[adding];
  return (
    <>
      {(['lab', 'quiz', 'exam'] as const).map((kind) => (
        <ActionButton size="small" key={kind} onPress={() => setAdding(kind)}>
          {t(`add.${kind}`)}
        </ActionButton>
      ))}
      {Dialog && <Dialog {...props} onClose={() => setAdding(null)} />}
    </>
  );
}

function LabDialog({ catalog, onAdd, onClose }: AddDialogProps) {
  const { t } = useTranslation(['courses', 'app']);
  const levels = useLevelChoices(catalog.levels);
  const { ids, bind } = useSelection();
  const [search, setSearch] = useState('');
  const words = search.toLowerCase().split(/\s+/);
  const shown = levels.filter(({ label, group, facts }) => {
    const text = [label, group, ...facts].join(' ').toLowerCase();
    return words.every((word) => text.includes(word));
  });
  const add = () => onAdd(ids.flatMap((lab) => levels.filter(({ id }) => id === lab)).map(planLab));
  return (
    <FormDialog
      title={t('add.lab')}
      submit={t('add.labs', { count: ids.length })}
      isWide
      isIncomplete={ids.length === 0}
      onSubmit={add}
      onClose={onClose}
    >
      <Field
        label={t('add.search')}
        type="search"
        value={search}
        onChange={({ target }) => setSearch(target.value)}
      />
      <div className="choice-list">
        {shown.length === 0 && <p role="status">{t('app:course.search.noneTitle')}</p>}
        {groupLevelChoices(shown).map(([heading, choices]) => (
          <fieldset key={heading}>
            <legend>{heading}</legend>
            {choices.map(({ id, label, facts }) => (
              <Choice key={id} {...bind(id)}>
                {label} <small className="class-quiet">{facts.join(' · ')}</small>
              </Choice>
            ))}
          </fieldset>
        ))}
      </div>
    </FormDialog>
  );
}

function ExamDialog({ catalog, onAdd, onClose }: AddDialogProps) {
  const { t, i18n } = useTranslation('courses');
  const add = (form: FormData) =>
    onAdd(catalog.exams.filter(({ id }) => id === form.get('exam')).map(planExam));
  return (
    <FormDialog title={t('add.exam')} submit={t('add.exam')} onSubmit={add} onClose={onClose}>
      <fieldset>
        <legend>{t('add.whichExam')}</legend>
        {catalog.exams.map(({ id, titles, minutes }, index) => (
          <Choice key={id} type="radio" name="exam" value={id} defaultChecked={index === 0}>
            {selectTranslation(titles, i18n.language)}{' '}
            <small className="class-quiet">{t('facts.minutes', { minutes })}</small>
          </Choice>
        ))}
      </fieldset>
    </FormDialog>
  );
}
