import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { deskRoutes } from '#api';
import type { Adjustment, GradebookRow } from '#classroom';
import { ok } from '#kernel';
import type { FormOutcome } from '../controls/form-controls.tsx';
import type { SendChange } from '../data/instructor-api.ts';
import { useImpactCheck } from '../impact/use-impact-check.tsx';

type SaveAdjustments = (
  changes: readonly { readonly activity: string; readonly adjustment: Adjustment }[],
) => Promise<FormOutcome>;

/** Returns a function that saves a trainee's adjustments, and the dialog that shows their effect first. */
export function useAdjustments(
  courseId: string,
  { id, name }: GradebookRow,
  send: SendChange,
): readonly [SaveAdjustments, ReactNode] {
  const { t } = useTranslation('courses');
  const [check, dialog] = useImpactCheck();
  const save: SaveAdjustments = async (changes) => {
    const isConfirmed = await check({
      classId: courseId,
      change: { adjustments: changes.map((one) => ({ ...one, trainee: id })) },
      title: t('impact.title.adjustments', { name }),
      confirm: t('impact.apply'),
    });
    if (!isConfirmed) return null;
    for (const { activity, adjustment } of changes) {
      const response = await send(deskRoutes.adjust({ id, activity, body: adjustment }));
      if (!response.ok) return response;
    }
    return ok(null);
  };
  return [save, dialog];
}
