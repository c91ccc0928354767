import { useEffect, useId, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { deskRoutes } from '#api';
import { MAX_TEXT_LENGTH } from '#classroom';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { useApiQuery } from '../../../platform/api/use-api-query.ts';
import { RadioGroupField } from '../../../shell/controls/choice.tsx';
import { InputField } from '../../../shell/controls/field.tsx';
import { readText } from '../../../shell/controls/form.tsx';
import { ApiFormDialog } from '../controls/form-controls.tsx';
import { useInstructorApi } from '../data/instructor-api.ts';
import { describeGradeChoice, listMemberGrades } from './history-text.ts';

/** Removes a trainee or a team from a lab, quiz or exam, and asks what happens to their grades. */
export function RemoveSeatDialog(props: {
  readonly seat: { readonly id: string; readonly name: string; readonly members?: unknown };
  /** Describes what is removed outside a course. */
  readonly body: string;
  /** In a course, the trainee stays and all of their attempts at the activity are removed. */
  readonly isInCourse: boolean;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['grading', 'class', 'teams']);
  const api = useInstructorApi();
  const { id } = props.seat;
  // The ID keeps an earlier dialog's grade from being shown.
  const { data, problem } = useApiQuery(['removal', id, useId()], () =>
    api(deskRoutes.previewRemoval({ id })),
  );
  const choice = data && describeGradeChoice(data);
  const isRemoving = useRef(false);
  // The closing dialog returns the focus to the trainee's row, which is about to disappear.
  useEffect(
    () => () => {
      if (isRemoving.current)
        queueMicrotask(() => document.getElementById('main')?.focus({ preventScroll: true }));
    },
    [],
  );
  const remove = async (form: FormData) => {
    const reason = readText(form, 'reason')?.trim() || undefined;
    const grade = form.get('grade') === 'void' ? 'void' : 'keep';
    isRemoving.current = true;
    const response = await api(deskRoutes.remove({ id, query: { grade, reason } }));
    isRemoving.current = response.ok;
    return response;
  };
  return (
    <ApiFormDialog
      title={t(props.isInCourse ? 'remove.title' : 'class:desk.removeTitle', { name: props.seat.name })}
      submitLabel={t('class:desk.remove')}
      isSubmitDisabled={data === undefined}
      onSubmit={remove}
      onClose={props.onClose}
    >
      <p className="app-text">
        {props.seat.members ? (
          t('teams:remove.body')
        ) : (
          <>
            {props.isInCourse ? t('remove.body') : props.body} {data?.canKeepGrade && t('remove.startsAgain')}
          </>
        )}{' '}
        {t('remove.undo')}
      </p>
      {data?.members && (
        <ul className="app-text">
          {listMemberGrades(data).map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      )}
      <ApiErrorNotice problem={problem} />
      {choice && <RadioGroupField name="grade" label={choice.label} options={choice.options} />}
      <InputField label={t('remove.reason')} name="reason" maxLength={MAX_TEXT_LENGTH} autoComplete="off" />
    </ApiFormDialog>
  );
}
