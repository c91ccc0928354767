import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { selectTranslation } from '#i18n';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { CheckboxField, FieldGroup, RadioGroupField } from '../../../shell/controls/choice.tsx';
import { InputField, SelectField } from '../../../shell/controls/field.tsx';
import { readText } from '../../../shell/controls/form.tsx';
import { ApiFormDialog } from '../controls/form-controls.tsx';
import { groupLevelChoices, listYearChoices, useLevelChoices } from '../home/level-choices.ts';
import { YearDesignField } from '../home/year-design-field.tsx';
import { type AddDialogProps, useSelection } from './add-dialog.ts';
import { ChoiceRow } from './choice-row.tsx';
import { QuizDialog } from './quiz-dialog.tsx';
import { planExam, planLab } from './suggested-settings.ts';

const DIALOGS = { lab: LabDialog, year: YearDialog, quiz: QuizDialog, exam: ExamDialog };

/** The buttons and dialogs that add labs, years, quizzes and exams to a plan or a course. */
export function AddActivityButtons(props: Omit<AddDialogProps, 'onClose'>) {
  const { t } = useTranslation('courses');
  const [adding, setAdding] = useState<keyof typeof DIALOGS | null>(null);
  const Dialog = adding && DIALOGS[adding];
  return (
    <>
      {(['lab', 'year', 'quiz', 'exam'] as const).map((kind) => (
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
  // A level in the server's data folder cannot be played outside a class.
  const getPreview = (levelId: string) =>
    catalog.levels.some(({ id }) => id === levelId) ? undefined : ({ screen: 'briefing', levelId } as const);
  const add = () => onAdd(ids.flatMap((lab) => levels.filter(({ id }) => id === lab)).map(planLab));
  return (
    <ApiFormDialog
      title={t('add.lab')}
      submitLabel={t('add.labs', { count: ids.length })}
      size="wide"
      isSubmitDisabled={ids.length === 0}
      onSubmit={add}
      onClose={onClose}
    >
      <InputField label={t('add.search')} type="search" value={search} onChange={setSearch} />
      <div className="choice-list">
        {shown.length === 0 && <p role="status">{t('app:course.search.noneTitle')}</p>}
        {groupLevelChoices(shown).map(([heading, choices]) => (
          <FieldGroup key={heading} label={heading}>
            {choices.map(({ id, label, facts }) => (
              <ChoiceRow key={id} name={label} preview={getPreview(id)}>
                <CheckboxField {...bind(id)}>
                  {label} <small className="class-quiet">{facts.join(' · ')}</small>
                </CheckboxField>
              </ChoiceRow>
            ))}
          </FieldGroup>
        ))}
      </div>
    </ApiFormDialog>
  );
}

function YearDialog({ catalog, onAdd, onClose }: AddDialogProps) {
  const { t } = useTranslation('courses');
  const years = listYearChoices(useLevelChoices(catalog.levels));
  const [levelId, setLevelId] = useState(years[0]?.id ?? '');
  const year = years.find(({ id }) => id === levelId);
  const add = (form: FormData) =>
    onAdd([{ lab: levelId, design: readText(form, 'design'), minutes: year?.minutes }]);
  return (
    <ApiFormDialog title={t('add.year')} submitLabel={t('add.year')} onSubmit={add} onClose={onClose}>
      <SelectField
        label={t('add.whichYear')}
        hint={t('add.yearHint')}
        value={levelId}
        options={years.map(({ id, title }) => ({ id, label: title }))}
        onChange={setLevelId}
      />
      {year && <YearDesignField challengeId={year.challengeId} offersOwn />}
    </ApiFormDialog>
  );
}

function ExamDialog({ catalog, onAdd, onClose }: AddDialogProps) {
  const { t, i18n } = useTranslation('courses');
  const add = (form: FormData) =>
    onAdd(catalog.exams.filter(({ id }) => id === form.get('exam')).map(planExam));
  return (
    <ApiFormDialog title={t('add.exam')} submitLabel={t('add.exam')} onSubmit={add} onClose={onClose}>
      <RadioGroupField
        label={t('add.whichExam')}
        name="exam"
        options={catalog.exams.map(({ id, titles, minutes }) => ({
          id,
          label: (
            <>
              {selectTranslation(titles, i18n.language)}{' '}
              <small className="class-quiet">{t('facts.minutes', { minutes })}</small>
            </>
          ),
        }))}
      />
    </ApiFormDialog>
  );
}
