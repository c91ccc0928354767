import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import type { ActivityUpdate } from '#classroom';
import type { NamedActivity } from '../../trainee/activity-text.ts';
import type { FormOutcome } from '../controls/form-controls.tsx';
import { useImpactCheck } from '../impact/use-impact-check.tsx';
import type { CoursePageProps } from './course-page-props.ts';

export type UpdateActivity = (activity: NamedActivity, update: ActivityUpdate) => Promise<FormOutcome>;

/** Returns a function that starts, opens, closes or changes an activity, and the dialog that it may need. */
export function useActivityUpdate(
  { gradebook: { course }, send }: CoursePageProps,
  { isProjected = false } = {},
): readonly [UpdateActivity, ReactNode] {
  const { t } = useTranslation(['courses', 'class']);
  const [check, dialog] = useImpactCheck();
  const updateActivity: UpdateActivity = async ({ id, name, kind }, update) => {
    const { state } = update;
    const confirmKey = state === undefined ? 'impact.apply' : (`action.${state}` as const);
    const isConfirmed = await check({
      classId: course.id,
      change: { activities: { [id]: update } },
      title: t(`impact.title.${state ?? 'settings'}`, { name }),
      confirm: t(state === 'closed' ? `class:closing.confirm.${kind}` : confirmKey),
      note: state === 'closed' && t(kind === 'lab' ? 'activities.closeLabBody' : 'activities.closeBody'),
      isProjected,
    });
    return isConfirmed
      ? send(courseRoutes.updateActivity({ id: course.id, activity: id, body: update }))
      : null;
  };
  return [updateActivity, dialog];
}
