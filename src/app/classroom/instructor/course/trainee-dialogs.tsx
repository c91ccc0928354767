import { useTranslation } from 'react-i18next';
import { courseRoutes, deskRoutes, historyRoutes } from '#api';
import {
  type GradebookRow,
  getWeight,
  MAX_DETAIL_LENGTH,
  MAX_TEXT_LENGTH,
  traineeDetailFields,
} from '#classroom';
import { CheckboxField, FieldGroup } from '../../../shell/controls/choice.tsx';
import { ConfirmDialog } from '../../../shell/controls/dialog.tsx';
import { InputField } from '../../../shell/controls/field.tsx';
import { readText } from '../../../shell/controls/form.tsx';
import { withNames } from '../../trainee/activity-text.ts';
import { ApiFormDialog, NameField } from '../controls/form-controls.tsx';
import { useInstructorQuery } from '../data/instructor-api.ts';
import type { CoursePageProps } from './course-page-props.ts';
import { isExcused, withExcusal } from './excusals.ts';
import { useAdjustments } from './use-adjustments.ts';

export interface TraineeDialogProps extends CoursePageProps {
  readonly row: GradebookRow;
  readonly onClose: () => void;
}

export function ExcuseDialog({ gradebook, row, send, onClose }: TraineeDialogProps) {
  const { t } = useTranslation(['courses', 'grading']);
  const graded = withNames(gradebook.activities)
    .map((activity, index) => ({ ...activity, grade: row.grades[index] }))
    .filter(({ grading }) => getWeight(grading) > 0);
  const [saveAdjustments, impactDialog] = useAdjustments(gradebook.course.id, row, send);
  // Only changes are sent, so saving again after an error continues where it stopped.
  const save = (form: FormData) => {
    const reason = readText(form, 'reason')?.trim() || undefined;
    return saveAdjustments(
      graded
        .filter(({ id, grade }) => form.has(id) !== isExcused(grade))
        .map(({ id, grade }) => ({ activity: id, adjustment: withExcusal(grade, form.has(id), reason) })),
    );
  };
  return (
    <ApiFormDialog
      title={t('people.excuseTitle', { name: row.name })}
      submitLabel={t('save')}
      size="wide"
      onSubmit={save}
      onClose={onClose}
    >
      <FieldGroup
        className="choice-list"
        label={t(graded.length > 0 ? 'people.excuseHint' : 'people.noneGraded')}
      >
        {graded.map(({ id, name, grade, settings: { day } }) => (
          <CheckboxField key={id} name={id} defaultChecked={isExcused(grade)}>
            {name} {day !== undefined && <small className="class-quiet">{t('facts.day', { day })}</small>}
          </CheckboxField>
        ))}
      </FieldGroup>
      <InputField
        label={t('grading:adjust.reason')}
        hint={t('people.reasonHint')}
        name="reason"
        maxLength={MAX_TEXT_LENGTH}
        autoComplete="off"
      />
      {impactDialog}
    </ApiFormDialog>
  );
}

export function RenameDialog({ row: { id, name }, send, onClose }: TraineeDialogProps) {
  const { t } = useTranslation('courses');
  return (
    <ApiFormDialog
      title={t('gradebook.rename')}
      submitLabel={t('save')}
      onSubmit={(form) => send(deskRoutes.rename({ id, body: { name: String(form.get('name')) } }))}
      onClose={onClose}
    >
      <NameField label={t('column.name')} hint={t('gradebook.renameHint')} name="name" defaultValue={name} />
    </ApiFormDialog>
  );
}

export function DetailsDialog({ gradebook, row, send, onClose }: TraineeDialogProps) {
  const { t } = useTranslation('courses');
  const save = (form: FormData) => {
    const [studentId, email] = traineeDetailFields.map((field) => String(form.get(field)).trim());
    return send(
      courseRoutes.updateRoster({
        id: gradebook.course.id,
        body: {
          names: [],
          details: [{ name: row.name, studentId, email }],
        },
      }),
    );
  };
  return (
    <ApiFormDialog title={row.name} submitLabel={t('save')} onSubmit={save} onClose={onClose}>
      <p className="class-quiet">{t('people.detailsHint')}</p>
      {traineeDetailFields.map((field) => (
        <InputField
          key={field}
          label={t(`column.${field}`)}
          name={field}
          maxLength={MAX_DETAIL_LENGTH}
          autoComplete="off"
          defaultValue={row[field]}
        />
      ))}
    </ApiFormDialog>
  );
}

export function RemoveDialog({ gradebook, row: { id, name }, send, onClose }: TraineeDialogProps) {
  const { t } = useTranslation(['courses', 'class']);
  const remove = async () => {
    onClose();
    await send(deskRoutes.remove({ id }));
    // The focused menu is removed along with its trainee.
    document.getElementById('main')?.focus();
  };
  return (
    <ConfirmDialog
      title={t('class:desk.removeTitle', { name })}
      body={t(gradebook.course.settings.course?.isLms ? 'gradebook.removeLmsBody' : 'gradebook.removeBody')}
      confirm={t('remove')}
      onConfirm={() => void remove()}
      onCancel={onClose}
    />
  );
}

export function EraseTraineeDialog({ gradebook, row: { id, name }, send, onClose }: TraineeDialogProps) {
  const { t } = useTranslation(['grading', 'roster', 'archive']);
  const courseId = gradebook.course.id;
  const { data } = useInstructorQuery(historyRoutes.listTrainees({ id: courseId }));
  const hasNamesake = data?.trainees.some((one) => one.id !== id && one.name === name) === true;
  const erase = async () => {
    onClose();
    await send(historyRoutes.eraseTrainee({ id: courseId, trainee: id }));
    // The focused menu is removed along with its trainee.
    document.getElementById('main')?.focus();
  };
  return (
    <ConfirmDialog
      title={t('erase.confirmTitle', { name })}
      body={[
        t('erase.confirmBody'),
        t('archive:snapshots.erased'),
        ...(hasNamesake ? [t('roster:erase.namesake')] : []),
      ].join(' ')}
      confirm={t('erase.confirm')}
      onConfirm={() => void erase()}
      onCancel={onClose}
    />
  );
}
