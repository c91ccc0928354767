import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import { type ClassRecord, type CoursePlan, MAX_DISPLAY_NAME_LENGTH } from '#classroom';
import { hrefOf } from '../../../platform/routes/route.ts';
import { navigate } from '../../../platform/routes/use-route.ts';
import { downloadText } from '../../../shell/download.ts';
import { ApiFormDialog, NameField } from '../controls/form-controls.tsx';
import type { SendChange } from '../data/instructor-api.ts';
import { RecordMenu } from '../retention/retention-controls.tsx';
import { NEW_COURSE_ROUTE, storeDraft } from './plan-draft.ts';
import { formatPlanFile } from './plan-file.ts';
import { ScormDialog } from './scorm-dialog.tsx';

/** The actions that apply to a whole course. */
export function CourseMenu({ course, send }: { readonly course: ClassRecord; readonly send: SendChange }) {
  const { t } = useTranslation('courses');
  const [isRenaming, setRenaming] = useState(false);
  const [isPackaging, setPackaging] = useState(false);
  const { id, settings } = course;
  const withPlan = (action: (plan: CoursePlan) => void) => async () => {
    const response = await send(courseRoutes.getPlan({ id }));
    if (response.ok) action(response.value);
  };
  const copy = (plan: CoursePlan) => {
    storeDraft({
      ...plan,
      title: t('tools.copyName', { title: plan.title }).slice(0, MAX_DISPLAY_NAME_LENGTH),
    });
    navigate(NEW_COURSE_ROUTE);
  };
  const printouts = [
    { label: t('tools.handouts'), href: hrefOf({ screen: 'trainer', classId: id, view: 'handout' }) },
    { label: t('tools.notes'), href: hrefOf({ screen: 'trainer', classId: id, view: 'notes' }) },
  ];
  const edits = [
    { label: t('tools.rename'), onAction: () => setRenaming(true) },
    { label: t('tools.copy'), onAction: withPlan(copy) },
    {
      label: t('plan.export'),
      onAction: withPlan((plan) => downloadText(`${plan.title}.yaml`, formatPlanFile(plan))),
    },
    { label: t('scorm.title'), onAction: () => setPackaging(true) },
  ];
  return (
    <>
      <RecordMenu
        record={course}
        send={send}
        actions={settings.course?.isLms ? printouts : [...printouts, ...edits]}
      />
      {isPackaging && <ScormDialog course={course} onClose={() => setPackaging(false)} />}
      {isRenaming && (
        <ApiFormDialog
          title={t('tools.rename')}
          submitLabel={t('save')}
          onSubmit={(form) => send(courseRoutes.update({ id, body: { title: String(form.get('title')) } }))}
          onClose={() => setRenaming(false)}
        >
          <NameField label={t('plan.name')} name="title" defaultValue={settings.title} />
        </ApiFormDialog>
      )}
    </>
  );
}
