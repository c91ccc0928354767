import { type ModuleIndexEntry, moduleIndex } from 'virtual:learning-path';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { findModule } from '../../platform/progress/course-order.ts';
import type { ReviewSchedule } from '../../platform/progress/review-schedule.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { useNextStep } from '../../shell/continue-link.tsx';
import { SelectField } from '../../shell/controls/field.tsx';
import { formatModuleTitle } from '../../shell/module-title.ts';
import { QueueRow } from './queue-row.tsx';
import { StudyPage } from './study-page.tsx';
import type { StudyStores } from './study-stores.ts';

/** Shows the review queue of the selected module, which by default is the trainee's current one. */
export function ModuleQueueRow(props: {
  readonly schedule: ReviewSchedule;
  readonly linked?: ModuleIndexEntry;
}) {
  const { t } = useTranslation('practice');
  const current = useNextStep()?.module;
  const [selectedId, setSelectedId] = useState('');
  const module = findModule(selectedId) ?? props.linked ?? current ?? moduleIndex[0];
  if (module === undefined) return null;
  return (
    <QueueRow
      scope={module.id}
      name={formatModuleTitle(module)}
      schedule={props.schedule}
      isPrimary={props.linked !== undefined}
    >
      <SelectField
        className="practice-module"
        label={t('byModule')}
        value={module.id}
        options={moduleIndex.map((one) => ({ id: one.id, label: formatModuleTitle(one) }))}
        onChange={setSelectedId}
      />
    </QueueRow>
  );
}

/** The page that a module on the course map links to. */
export function ModulePracticePage(props: {
  readonly stores: StudyStores;
  readonly module: ModuleIndexEntry;
}) {
  const { t } = useTranslation('practice');
  const schedule = useStore(props.stores.schedule);
  return (
    <StudyPage title={t('title')}>
      <p className="app-text">{t('lead')}</p>
      <ul>
        <ModuleQueueRow key={props.module.id} schedule={schedule} linked={props.module} />
      </ul>
    </StudyPage>
  );
}
