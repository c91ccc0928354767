import { levelIndex } from 'virtual:levels';
import { type FormEvent, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClassRecord } from '#classroom';
import { loadAnyLevel } from '../../game/custom-levels/load-any-level.ts';
import { ApiErrorNotice } from '../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../platform/api/api-request.ts';
import { createRequestId } from '../../platform/api/request-id.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { catalogSchema } from './course/instructor-schemas.ts';
import { Choice, NameField } from './form-controls.tsx';
import { useInstructorApi, useInstructorQuery } from './instructor-api.ts';
import { groupLevelChoices, useLevelChoices } from './level-choices.ts';

/** Creates a class that plays one level. */
export function NewClassForm() {
  const { t, i18n } = useTranslation('class');
  const api = useInstructorApi();
  const id = useId();
  const { storage } = useServices();
  const catalog = useInstructorQuery('catalog', catalogSchema);
  const levels = useLevelChoices(catalog.data?.levels ?? []);
  const [levelId, setLevelId] = useState(levelIndex[1]?.id ?? '');
  const [problem, setProblem] = useState<ApiError | null>(null);
  // The ID changes with the settings, but not on a retry.
  const [requestId, setRequestId] = useState(createRequestId);
  const chosen = levels.find((level) => level.id === levelId);
  const isChallenge = levelIndex.some((level) => level.id === levelId && level.isChallenge);
  const today = new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium' }).format(Date.now());
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const { title, seeds = 'same', clock = 'own' } = Object.fromEntries(new FormData(event.currentTarget));
    const upload = chosen?.isLocal ? { level: await loadAnyLevel(storage, levelId) } : {};
    const request = { title, levelId, seeds, clock, requestId, ...upload };
    const response = await api<ClassRecord>('POST', 'classes', request);
    if (response.ok) navigate({ screen: 'trainer', classId: response.value.id, view: 'desks' });
    else setProblem(response.error);
  };
  return (
    <section aria-labelledby={`${id}-title`} className="app-card class-new">
      <h2 id={`${id}-title`}>{t('trainer.newClass')}</h2>
      <form onChange={() => setRequestId(createRequestId())} onSubmit={(event) => void submit(event)}>
        <NameField label={t('trainer.name')} name="title" defaultValue={today} />
        <label htmlFor={id}>{t('trainer.level')}</label>
        <select
          id={id}
          name="level"
          value={levelId}
          aria-describedby={`${id}-facts`}
          onChange={({ target }) => setLevelId(target.value)}
        >
          {groupLevelChoices(levels).map(([heading, choices]) => (
            <optgroup key={heading} label={heading}>
              {choices.map((level) => (
                <option key={level.id} value={level.id}>
                  {level.label}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
        <p id={`${id}-facts`} className="class-quiet">
          {chosen?.facts.join(' · ')}
        </p>
        {isChallenge ? (
          <p className="class-quiet">{t('designs.selfPaced')}</p>
        ) : (
          <>
            <RadioGroup
              name="seeds"
              legend={t('trainer.seeds')}
              labels={{ same: t('trainer.seedsSame'), own: t('trainer.seedsOwn') }}
            />
            <RadioGroup
              name="clock"
              legend={t('trainer.clock')}
              labels={{ own: t('trainer.clockOwn'), class: t('trainer.clockClass') }}
            />
          </>
        )}
        <ApiErrorNotice problem={problem ?? catalog.problem} />
        <ActionButton type="submit" kind="primary">
          {t('trainer.make')}
        </ActionButton>
      </form>
    </section>
  );
}

/** Option buttons with their labels by value. The first one is selected at first. */
function RadioGroup(props: {
  readonly name: string;
  readonly legend: string;
  readonly labels: Readonly<Record<string, string>>;
}) {
  return (
    <fieldset>
      <legend>{props.legend}</legend>
      {Object.entries(props.labels).map(([value, label], index) => (
        <Choice key={value} type="radio" name={props.name} value={value} defaultChecked={index === 0}>
          {label}
        </Choice>
      ))}
    </fieldset>
  );
}
