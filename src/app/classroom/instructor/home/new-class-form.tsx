import { levelIndex } from 'virtual:levels';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { courseRoutes, labRoutes } from '#api';
import { levelActivities } from '#session';
import { loadAnyLevel } from '../../../game/custom-levels/load-any-level.ts';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { createRequestId } from '../../../platform/api/request-id.ts';
import { navigate } from '../../../platform/routes/use-route.ts';
import { useServices } from '../../../platform/services.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { SectionCard } from '../../../shell/controls/card.tsx';
import { RadioGroupField } from '../../../shell/controls/choice.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { Form, readText } from '../../../shell/controls/form.tsx';
import { NameField } from '../controls/form-controls.tsx';
import { useInstructorApi, useInstructorQuery } from '../data/instructor-api.ts';
import { listYearChoices, useLevelChoices } from './level-choices.ts';
import { YearDesignField } from './year-design-field.tsx';

/** Creates a class that plays one level. */
export function NewClassForm() {
  const { t, i18n } = useTranslation('class');
  const api = useInstructorApi();
  const { storage } = useServices();
  const catalog = useInstructorQuery(courseRoutes.getCatalog());
  const labs = useLevelChoices(catalog.data?.levels ?? []);
  const years = listYearChoices(labs);
  const levels = [...labs, ...years];
  const [levelId, setLevelId] = useState(levelIndex[1]?.id ?? '');
  const [problem, setProblem] = useState<ApiError | null>(null);
  // The ID changes with the settings, but not on a retry.
  const [requestId, setRequestId] = useState(createRequestId);
  const chosen = levels.find((level) => level.id === levelId);
  const year = years.find(({ id }) => id === levelId);
  const { hasSeed, hasSimulation, allowsSharedClock } = levelActivities[chosen?.kind ?? 'lab'];
  const today = new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium' }).format(Date.now());
  const submit = async (form: FormData) => {
    const level = chosen?.isLocal ? await loadAnyLevel(storage, levelId) : undefined;
    const response = await api(
      labRoutes.create({
        body: {
          title: String(form.get('title')),
          levelId,
          design: readText(form, 'design'),
          seeds: form.get('seeds') === 'own' ? 'own' : 'same',
          clock: form.get('clock') === 'class' ? 'class' : 'own',
          requestId,
          level: level ? { ...level } : undefined,
        },
      }),
    );
    if (response.ok) navigate({ screen: 'trainer', classId: response.value.id, view: 'desks' });
    else setProblem(response.error);
  };
  return (
    <SectionCard className="class-new" title={t('trainer.newClass')}>
      <Form onChange={() => setRequestId(createRequestId())} onSubmit={submit}>
        <NameField label={t('trainer.name')} name="title" defaultValue={today} />
        <SelectField
          label={t('trainer.level')}
          hint={chosen?.facts.join(' · ')}
          name="level"
          value={levelId}
          options={levels}
          onChange={setLevelId}
        />
        {year && <YearDesignField challengeId={year.challengeId} offersOwn={false} />}
        {hasSeed && (
          <RadioGroupField
            name="seeds"
            label={t('trainer.seeds')}
            options={[
              { id: 'same', label: t('trainer.seedsSame') },
              { id: 'own', label: t('trainer.seedsOwn') },
            ]}
          />
        )}
        {allowsSharedClock ? (
          <RadioGroupField
            name="clock"
            label={t('trainer.clock')}
            options={[
              { id: 'own', label: t('trainer.clockOwn') },
              { id: 'class', label: t('trainer.clockClass') },
            ]}
          />
        ) : (
          <p className="class-quiet">{t(hasSimulation ? 'years.selfPaced' : 'designs.selfPaced')}</p>
        )}
        <ApiErrorNotice problem={problem ?? catalog.problem} />
        <ActionButton type="submit" kind="primary">
          {t('trainer.make')}
        </ActionButton>
      </Form>
    </SectionCard>
  );
}
