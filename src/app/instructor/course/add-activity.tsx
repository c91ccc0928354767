import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  ACTIVITY_MINUTES,
  type ActivityKind,
  type CourseCatalog,
  MAX_QUIZ_QUESTIONS,
  type PlannedActivity,
} from '#classroom';
import { selectTranslation } from '#i18n';
import type { Result } from '#kernel';
import type { ApiError } from '../../api/api-request.ts';
import { Choice, Field, FormDialog, NameField, SmallButton } from '../form-controls.tsx';
import { groupLevelChoices, useLevelChoices } from '../level-choices.ts';

interface AddActivityProps {
  readonly catalog: CourseCatalog;
  readonly onAdd: (activities: readonly PlannedActivity[]) => Promise<Result<unknown, ApiError>>;
}

type DialogProps = AddActivityProps & { readonly onClose: () => void };

const DIALOGS = { lab: LabDialog, quiz: QuizDialog, exam: ExamDialog };

/** The buttons and dialogs that add labs, quizzes and exams to a plan or a course. */
export function AddActivityButtons(props: AddActivityProps) {
  const { t } = useTranslation('courses');
  const [adding, setAdding] = useState<ActivityKind | null>(null);
  const Dialog = adding && DIALOGS[adding];
  return (
    <>
      {(['lab', 'quiz', 'exam'] as const).map((kind) => (
        <SmallButton key={kind} label={t(`add.${kind}`)} onClick={() => setAdding(kind)} />
      ))}
      {Dialog && <Dialog {...props} onClose={() => setAdding(null)} />}
    </>
  );
}

/** Tracks a set of check boxes, in the order in which they were selected. */
function useSelection() {
  const [ids, setIds] = useState<readonly string[]>([]);
  const bind = (id: string) => ({
    checked: ids.includes(id),
    onChange: () => setIds(ids.includes(id) ? ids.filter((one) => one !== id) : [...ids, id]),
  });
  return { ids, bind };
}

function LabDialog({ catalog, onAdd, onClose }: DialogProps) {
  const { t } = useTranslation(['courses', 'app']);
  const levels = useLevelChoices(catalog.levels);
  const { ids, bind } = useSelection();
  const [search, setSearch] = useState('');
  const words = search.toLowerCase().split(/\s+/);
  const shown = levels.filter(({ label, group, facts }) => {
    const text = [label, group, ...facts].join(' ').toLowerCase();
    return words.every((word) => text.includes(word));
  });
  const add = () => onAdd(ids.map((lab) => ({ lab, minutes: levels.find(({ id }) => id === lab)?.minutes })));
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

function QuizDialog({ catalog, onAdd, onClose }: DialogProps) {
  const { t, i18n } = useTranslation('courses');
  const { ids, bind } = useSelection();
  const available = catalog.topics.reduce(
    (sum, { id, questions }) => sum + (ids.includes(id) ? questions : 0),
    0,
  );
  const add = (form: FormData) =>
    onAdd([
      {
        quiz: String(form.get('title')),
        topics: [...ids],
        questions: Number(form.get('questions')),
        minutes: Number(form.get('minutes')),
      },
    ]);
  return (
    <FormDialog
      title={t('add.quiz')}
      submit={t('add.quiz')}
      isWide
      isIncomplete={ids.length === 0}
      onSubmit={add}
      onClose={onClose}
    >
      <div className="form-columns">
        <NameField label={t('add.title')} name="title" />
        <Field
          label={t('add.questions')}
          name="questions"
          type="number"
          required
          min={1}
          max={Math.min(available || MAX_QUIZ_QUESTIONS, MAX_QUIZ_QUESTIONS)}
          defaultValue={10}
        />
        <Field
          label={t('settings.timeLimit')}
          name="minutes"
          type="number"
          required
          {...ACTIVITY_MINUTES}
          defaultValue={15}
        />
      </div>
      <fieldset className="choice-list">
        <legend>{t('add.topics')}</legend>
        {catalog.topics.map(({ id, titles, questions }) => (
          <Choice key={id} {...bind(id)}>
            {selectTranslation(titles, i18n.language)}{' '}
            <small className="class-quiet">{t('facts.questions', { count: questions })}</small>
          </Choice>
        ))}
      </fieldset>
    </FormDialog>
  );
}

function ExamDialog({ catalog, onAdd, onClose }: DialogProps) {
  const { t, i18n } = useTranslation('courses');
  const add = (form: FormData) => onAdd([{ exam: String(form.get('exam')) }]);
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
