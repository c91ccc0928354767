import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type Gradebook, isAssigned, type PlannedActivity } from '#classroom';
import { ok } from '#kernel';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { useServices } from '../../../platform/services.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { withNames } from '../../trainee/activity-text.ts';
import { type SendChange, useInstructorQuery } from '../instructor-api.ts';
import { ActivityRow } from './activity-row.tsx';
import { AddActivityButtons } from './add-activity.tsx';
import { catalogSchema } from './instructor-schemas.ts';
import { withLocalLevel } from './upload-levels.ts';

interface SectionProps {
  readonly gradebook: Gradebook;
  readonly send: SendChange;
}

/** Lists a course's activities with the controls for running them, or for rearranging them. */
export function ActivitySection({ gradebook, send }: SectionProps) {
  const { t } = useTranslation('courses');
  const [isArranging, setArranging] = useState(false);
  const { course, activities } = gradebook;
  const named = withNames(activities);
  const isLms = course.settings.course?.isLms === true;
  const current = named.findIndex(({ state }) => state === 'current');
  const last =
    current >= 0 ? current : named.findLastIndex((one) => isAssigned(one) && !one.settings.optional);
  const next = named.slice(last + 1).find(({ settings }) => !settings.optional);
  return (
    <>
      <h2>{t('activities.title')}</h2>
      <p className="class-quiet">{t(isLms ? 'activities.lmsHint' : 'activities.hint')}</p>
      {!isLms && (
        <div className="class-tools">
          {next !== undefined && (
            <ActionButton
              kind="primary"
              onPress={() =>
                void send('POST', `courses/${course.id}/activities/${next.id}`, { state: 'current' })
              }
            >
              {t('activities.next', { name: next.name })}
            </ActionButton>
          )}
          <ActionButton size="small" onPress={() => setArranging(!isArranging)}>
            {t(isArranging ? 'activities.done' : 'activities.edit')}
          </ActionButton>
          {isArranging && <AddToCourse courseId={course.id} send={send} />}
        </div>
      )}
      <ol className="course-activities">
        {named.map((activity, index) => (
          <ActivityRow key={activity.id} {...{ gradebook, send, activity, index, isArranging }} />
        ))}
      </ol>
    </>
  );
}

function AddToCourse({ courseId, send }: { readonly courseId: string; readonly send: SendChange }) {
  const services = useServices();
  const { data: catalog, problem } = useInstructorQuery('catalog', catalogSchema);
  const add = async (activities: readonly PlannedActivity[]) => {
    for (const activity of activities) {
      const response = await send(
        'POST',
        `courses/${courseId}/activities`,
        await withLocalLevel(services, activity),
      );
      if (!response.ok) return response;
    }
    return ok(null);
  };
  return catalog === undefined ? (
    <ApiErrorNotice problem={problem} />
  ) : (
    <AddActivityButtons catalog={catalog} onAdd={add} />
  );
}
