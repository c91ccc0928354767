import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import { type ActivityUpdate, canPlayInTeams, getWeight, isAssigned } from '#classroom';
import { t as translate } from '#i18n';
import { hrefOf } from '../../../platform/routes/route.ts';
import { LinkButton } from '../../../shell/controls/button.tsx';
import type { MenuAction } from '../../../shell/controls/menu.tsx';
import { ActivityItem, RowButton } from '../../trainee/activity-item.tsx';
import { getActivityStage } from '../../trainee/activity-stage.ts';
import { describeOrderProblem, listSettingTexts, type NamedActivity } from '../../trainee/activity-text.ts';
import { MoreMenu } from '../controls/more-menu.tsx';
import { useImpactCheck } from '../impact/use-impact-check.tsx';
import { formatYearDesign } from '../results/year-results.ts';
import { ActivitySettingsDialog } from './activity-settings-dialog.tsx';
import type { CoursePageProps } from './course-page-props.ts';
import { ArrangeButtons } from './plan-editor.tsx';
import { TeamDialog } from './team-dialog.tsx';
import { useActivityUpdate } from './use-activity-update.ts';

interface RowProps extends CoursePageProps {
  readonly activity: NamedActivity;
  readonly index: number;
  /** Whether the class has reached this activity. Its most common actions are then outside the menu. */
  readonly isReached: boolean;
}

const hrefOfDashboard = ({ id, kind }: NamedActivity): string =>
  hrefOf({ screen: 'trainer', classId: id, view: kind === 'lab' ? 'desks' : 'exam' });

function listLinks(activity: NamedActivity): readonly MenuAction[] {
  const dashboard = { label: translate('courses:activities.dashboard'), href: hrefOfDashboard(activity) };
  const debrief = {
    label: translate('class:desk.debrief'),
    href: hrefOf({ screen: 'trainer', classId: activity.id, view: 'debrief' }),
  };
  return activity.kind === 'lab' ? [dashboard, debrief] : [dashboard];
}

/** An activity on the Teach page, with its status and its controls. */
export function ActivityRow({ isArranging, ...props }: RowProps & { readonly isArranging: boolean }) {
  const { t } = useTranslation('courses');
  const { gradebook, activity, index } = props;
  const { name, kind, state, settings, grading } = activity;
  const isLms = gradebook.course.settings.course?.isLms === true;
  const done = gradebook.rows.filter(({ grades }) => grades[index]?.percent != null).length;
  const asking = gradebook.rows.filter(({ cells }) => cells[index]?.isHandRaised).map((row) => row.name);
  const late = gradebook.rows.filter(({ cells }) => cells[index]?.lateWork).map((row) => row.name);
  const isReportDue = gradebook.rows.some(({ cells }) => cells[index]?.reportDueAt !== undefined);
  const facts = [
    isLms
      ? t(`ruleNote.lms.${kind === 'lab' ? grading.rule : 'exam'}`)
      : t(`state.${isReportDue ? 'reportDue' : getActivityStage(activity, Date.now())}`),
    ...listSettingTexts(settings),
    ...(activity.year ? [formatYearDesign(activity.year)] : []),
    ...(isAssigned(activity) && getWeight(grading) > 0
      ? [t('facts.graded', { done, all: gradebook.rows.length })]
      : []),
  ];
  const warning =
    late.length > 0
      ? t('facts.lateWork', { names: late.join(', ') })
      : describeOrderProblem(gradebook.activities[index - 1]?.settings, settings);
  return (
    <ActivityItem
      name={name}
      settings={settings}
      state={state}
      facts={facts}
      alert={asking.length > 0 ? t('facts.hands', { names: asking.join(', ') }) : warning}
    >
      {isArranging ? (
        <ArrangeControls {...props} />
      ) : (
        <>
          {(isLms || props.isReached || asking.length + late.length > 0) && (
            <LinkButton
              size="small"
              aria-label={`${t('activities.dashboard')}: ${name}`}
              href={hrefOfDashboard(activity)}
            >
              {t('activities.dashboard')}
            </LinkButton>
          )}
          {!isLms && <RunControls {...props} />}
        </>
      )}
    </ActivityItem>
  );
}

function RunControls(props: RowProps) {
  const { t } = useTranslation('courses');
  const { activity } = props;
  const { name, state } = activity;
  const [dialog, setDialog] = useState<'settings' | 'teams' | null>(null);
  const [updateActivity, impactDialog] = useActivityUpdate(props);
  const update = (change: ActivityUpdate) => updateActivity(activity, change);
  const canFormTeams = canPlayInTeams(activity) && activity.grading.openedAt === undefined;
  const toggled = state === 'closed' ? 'open' : 'closed';
  const toggle = () => void update({ state: toggled });
  return (
    <>
      {props.isReached && <RowButton label={t(`action.${toggled}`)} subject={name} onClick={toggle} />}
      <MoreMenu
        subject={name}
        actions={[
          { label: t('action.current'), onAction: () => void update({ state: 'current' }) },
          ...(canFormTeams
            ? [{ label: translate('teams:form.start'), onAction: () => setDialog('teams') }]
            : []),
          { label: t(`action.${toggled}`), onAction: toggle },
          { label: t('activities.settings'), onAction: () => setDialog('settings') },
          ...listLinks(activity),
          ...(activity.kind === 'lab'
            ? [
                {
                  label: t('tools.notes'),
                  href: hrefOf({ screen: 'trainer', classId: activity.id, view: 'notes' }),
                },
              ]
            : []),
        ]}
      />
      {dialog === 'settings' && (
        <ActivitySettingsDialog
          activity={activity}
          isInCourse
          onSave={(settings) => update({ settings })}
          onClose={() => setDialog(null)}
        />
      )}
      {dialog === 'teams' && (
        <TeamDialog activity={activity} onStart={update} onClose={() => setDialog(null)} />
      )}
      {impactDialog}
    </>
  );
}

function ArrangeControls(props: RowProps) {
  const { t } = useTranslation('courses');
  const {
    gradebook,
    activity: { id, name },
    index,
    send,
  } = props;
  const [check, dialog] = useImpactCheck();
  const remove = async () => {
    const isConfirmed = await check({
      classId: gradebook.course.id,
      change: { removed: [id] },
      title: t('activities.removeTitle', { name }),
      note: t('activities.removeBody'),
      confirm: t('remove'),
      alwaysAsks: true,
    });
    if (isConfirmed) await send(courseRoutes.removeActivity({ id: gradebook.course.id, activity: id }));
  };
  return (
    <>
      <ArrangeButtons
        name={name}
        index={index}
        count={gradebook.activities.length}
        onMove={(position) =>
          void send(
            courseRoutes.updateActivity({ id: gradebook.course.id, activity: id, body: { position } }),
          )
        }
        onRemove={() => void remove()}
      />
      {dialog}
    </>
  );
}
