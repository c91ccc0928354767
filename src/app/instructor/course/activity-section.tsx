import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ActivityUpdate, type Gradebook, isAssigned, type PlannedActivity } from '#classroom';
import { ok } from '#kernel';
import { ApiErrorNotice } from '../../api/api-error-notice.tsx';
import { ActivityItem, RowButton } from '../../class/activity-item.tsx';
import { listSettingTexts, type NamedActivity, withNames } from '../../class/activity-text.ts';
import { hrefOf } from '../../routes/route.ts';
import { useServices } from '../../services/services.ts';
import { ConfirmDialog } from '../../shell/confirm-dialog.tsx';
import { SmallButton } from '../form-controls.tsx';
import { type SendChange, useInstructorQuery } from '../instructor-api.ts';
import { ActivitySettingsDialog } from './activity-settings-dialog.tsx';
import { AddActivityButtons } from './add-activity.tsx';
import { catalogSchema } from './instructor-schemas.ts';
import { ArrangeButtons } from './plan-editor.tsx';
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
  const next = named[(current >= 0 ? current : named.findLastIndex(isAssigned)) + 1];
  return (
    <>
      <h2>{t('activities.title')}</h2>
      <p className="class-quiet">{t(isLms ? 'activities.lmsHint' : 'activities.hint')}</p>
      {!isLms && (
        <div className="class-tools">
          {next !== undefined && (
            <button
              type="button"
              className="app-button"
              data-kind="primary"
              onClick={() =>
                void send('POST', `courses/${course.id}/activities/${next.id}`, { state: 'current' })
              }
            >
              {t('activities.next', { name: next.name })}
            </button>
          )}
          <SmallButton
            label={t(isArranging ? 'activities.done' : 'activities.edit')}
            onClick={() => setArranging(!isArranging)}
          />
          {isArranging && <AddToCourse courseId={course.id} send={send} />}
        </div>
      )}
      <ol className="course-activities">
        {named.map((activity, index) => (
          <ActivityRow
            key={activity.id}
            {...{ gradebook, send, activity, index }}
            mode={isLms ? 'view' : isArranging ? 'arrange' : 'run'}
          />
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

function ActivityRow(
  props: SectionProps & {
    readonly activity: NamedActivity;
    readonly index: number;
    readonly mode: 'view' | 'arrange' | 'run';
  },
) {
  const { t } = useTranslation('courses');
  const {
    gradebook: { course, activities, rows },
    activity,
    index,
    mode,
    send,
  } = props;
  const { id, name, kind, state, settings, grading } = activity;
  const [dialog, setDialog] = useState<'settings' | 'remove' | 'close' | null>(null);
  const path = `courses/${course.id}/activities/${id}`;
  const update = (change: ActivityUpdate) => send('POST', path, change);
  const cells = rows.map((row) => row.cells[index]);
  const working = cells.filter((cell) => cell?.exam === 'running').length;
  const graded = t('facts.graded', {
    done: cells.filter((cell) => cell?.percent != null).length,
    all: rows.length,
  });
  const status =
    mode === 'view' ? t(`ruleNote.lms.${kind === 'lab' ? grading.rule : 'exam'}`) : t(`state.${state}`);
  const toggle = () =>
    state !== 'closed' && working > 0
      ? setDialog('close')
      : void update({ state: state === 'closed' ? 'open' : 'closed' });
  const confirm = (action: 'remove' | 'close', perform: () => Promise<unknown>) =>
    dialog === action && (
      <ConfirmDialog
        title={t(`activities.${action}Title`, { name })}
        body={t(`activities.${action}Body`, { working })}
        confirm={t(action === 'close' ? 'action.closed' : 'remove')}
        onConfirm={() => void perform().then(() => setDialog(null))}
        onCancel={() => setDialog(null)}
      />
    );
  return (
    <ActivityItem name={name} state={state} facts={[status, ...listSettingTexts(settings), graded]}>
      {mode === 'arrange' && (
        <ArrangeButtons
          name={name}
          index={index}
          count={activities.length}
          onMove={(position) => void update({ position })}
          onRemove={() => setDialog('remove')}
        />
      )}
      {mode === 'run' && (
        <>
          <RowButton
            label={t('action.current')}
            subject={name}
            onClick={() => void update({ state: 'current' })}
          />
          <RowButton
            label={t(state === 'closed' ? 'action.open' : 'action.closed')}
            subject={name}
            onClick={toggle}
          />
          <RowButton label={t('activities.settings')} subject={name} onClick={() => setDialog('settings')} />
        </>
      )}
      {mode !== 'arrange' && (
        <a
          className="app-button"
          data-size="small"
          aria-label={`${t('activities.dashboard')}: ${name}`}
          href={hrefOf({ screen: 'trainer', classId: id, view: kind === 'lab' ? 'desks' : 'exam' })}
        >
          {t('activities.dashboard')}
        </a>
      )}
      {dialog === 'settings' && (
        <ActivitySettingsDialog
          activity={activity}
          isInCourse
          onSave={(changed) => update({ settings: changed })}
          onClose={() => setDialog(null)}
        />
      )}
      {confirm('remove', () => send('DELETE', path))}
      {confirm('close', () => update({ state: 'closed' }))}
    </ActivityItem>
  );
}
