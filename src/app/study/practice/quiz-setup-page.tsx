import { stock } from 'virtual:items';
import { type FormEvent, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { createRandomSeed } from '../../game/random-seed.ts';
import { createQuiz, type QuizSettings } from '../../platform/progress/quiz.ts';
import { CERTIFICATIONS, QUIZ_ROUTE } from '../../platform/routes/study-routes.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ConfirmDialog } from '../../shell/confirm-dialog.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { drawQuizQuestions, listQuizCandidates } from './select-questions.ts';
import { useObjectiveName, useStudyRecords } from './study-hooks.ts';
import { RouteButton, StudyPage } from './study-page.tsx';
import { dispatchQuizAction, type StudyStores } from './study-stores.ts';

const LENGTHS = [5, 10, 20, 40];

/** The form that creates a custom quiz. */
export function QuizSetupPage({ stores }: { readonly stores: StudyStores }) {
  const { t } = useTranslation('study');
  const settings = useStore(stores.quizSettings);
  const records = useStudyRecords(stores);
  const isRunning = useStore(stores.quiz)?.isFinished === false;
  const [isReplacing, setReplacing] = useState(false);
  const nameOf = useObjectiveName();
  const update = (change: Partial<QuizSettings>) =>
    void stores.quizSettings.change((before) => ({ ...before, ...change }));
  /** Counts the questions that would match after a change to the settings. */
  const countWith = (change: Partial<QuizSettings>) =>
    listQuizCandidates(stores.items, { ...settings, ...change }, records).length;
  const selected = settings.objectives ?? stock.objectives.map(({ id }) => id);
  const toggle = (id: string) =>
    update({ objectives: selected.includes(id) ? selected.filter((one) => one !== id) : [...selected, id] });
  const { length } = settings;
  const available = countWith({});
  const hasObjectives = countWith({ filter: 'all' }) > 0;
  const summary =
    available > length ? t('setup.summary', { length, available }) : t('setup.short', { count: available });
  const start = () => {
    const seed = createRandomSeed();
    const drawn = drawQuizQuestions(
      listQuizCandidates(stores.items, settings, records),
      settings.length,
      seed,
    );
    const quiz = createQuiz(
      drawn.map(({ id }) => id),
      settings.feedback,
      seed,
    );
    void dispatchQuizAction(stores, 'quiz', { act: 'finish' });
    void stores.quiz.change(() => quiz);
    navigate(QUIZ_ROUTE);
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (isRunning) setReplacing(true);
    else start();
  };
  return (
    <StudyPage title={t('quiz.title')}>
      <p className="app-text">{t('quiz.lead')}</p>
      {isRunning && (
        <div className="app-notice app-row">
          <p>{t('quiz.inProgress')}</p>
          <RouteButton route={QUIZ_ROUTE}>{t('quiz.resume')}</RouteButton>
        </div>
      )}
      <form className="study-setup" onSubmit={submit}>
        <div className="app-card study-card">
          <h2>{t('setup.objectives')}</h2>
          <div className="app-row">
            <ActionButton size="small" onPress={() => update({ objectives: null })}>
              {t('setup.selectAll')}
            </ActionButton>
            <ActionButton size="small" onPress={() => update({ objectives: [] })}>
              {t('setup.selectNone')}
            </ActionButton>
          </div>
          {CERTIFICATIONS.map((exam) => (
            <fieldset key={exam}>
              <legend className="app-eyebrow">{t('exam', { exam })}</legend>
              {stock.objectives
                .filter((objective) => objective.exam === exam)
                .map(({ id }) => (
                  <label key={id}>
                    <input type="checkbox" checked={selected.includes(id)} onChange={() => toggle(id)} />
                    <span>{nameOf(id)}</span>{' '}
                    <span className="study-quiet">{countWith({ objectives: [id] })}</span>
                  </label>
                ))}
            </fieldset>
          ))}
        </div>
        <div className="app-card study-card">
          <RadioGroup
            legend={t('setup.filter')}
            values={['all', 'unseen', 'missed'] as const}
            selected={settings.filter}
            labelOf={(filter) => t(`setup.filters.${filter}`)}
            countOf={(filter) => countWith({ filter })}
            onSelect={(filter) => update({ filter })}
          />
          <RadioGroup
            legend={t('setup.length')}
            values={LENGTHS}
            selected={settings.length}
            labelOf={(count) => t('setup.questions', { count })}
            onSelect={(length) => update({ length })}
          />
          <RadioGroup
            legend={t('setup.feedback')}
            values={['each', 'end'] as const}
            selected={settings.feedback}
            labelOf={(mode) => t(`setup.feedbackModes.${mode}`)}
            onSelect={(feedback) => update({ feedback })}
          />
          <p role="status">
            {available > 0 ? summary : t(`setup.empty.${hasObjectives ? settings.filter : 'all'}`)}
          </p>
          <div className="app-row">
            <ActionButton type="submit" kind="primary" isDisabled={available === 0}>
              {t('quiz.start')}
            </ActionButton>
            {available === 0 && hasObjectives && (
              <ActionButton onPress={() => update({ filter: 'all' })}>{t('setup.includeAll')}</ActionButton>
            )}
          </div>
        </div>
      </form>
      {isReplacing && (
        <ConfirmDialog
          title={t('quiz.replaceTitle')}
          body={t('run.endBody')}
          confirm={t('quiz.start')}
          onCancel={() => setReplacing(false)}
          onConfirm={start}
        />
      )}
    </StudyPage>
  );
}

function RadioGroup<T extends string | number>(props: {
  readonly legend: string;
  readonly values: readonly T[];
  readonly selected: T;
  readonly labelOf: (value: T) => string;
  readonly countOf?: (value: T) => number;
  readonly onSelect: (value: T) => void;
}) {
  const name = useId();
  return (
    <fieldset>
      <legend className="app-eyebrow">{props.legend}</legend>
      {props.values.map((value) => (
        <label key={value}>
          <input
            type="radio"
            name={name}
            checked={value === props.selected}
            onChange={() => props.onSelect(value)}
          />
          <span>{props.labelOf(value)}</span> <span className="study-quiet">{props.countOf?.(value)}</span>
        </label>
      ))}
    </fieldset>
  );
}
