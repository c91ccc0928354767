import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  type Adjustment,
  type AdjustmentRecord,
  type GradebookRow,
  MAX_ATTEMPT_LIMIT,
  MAX_TEXT_LENGTH,
} from '#classroom';
import { CheckboxField } from '../../../shell/controls/choice.tsx';
import { InputField } from '../../../shell/controls/field.tsx';
import { readNumber, readText } from '../../../shell/controls/form.tsx';
import { formatDateTime, type NamedActivity } from '../../trainee/activity-text.ts';
import { describeAdjustment, describeGradeWithoutOverride } from '../../trainee/grade-text.ts';
import { ApiFormDialog } from '../controls/form-controls.tsx';
import type { SendChange } from '../data/instructor-api.ts';
import { formatDateTimeInput } from '../exam/date-time-input.ts';
import { useHistory } from '../history/history-dialog.tsx';
import { describeChange, listFollowUps } from '../history/history-text.ts';
import { useAdjustments } from './use-adjustments.ts';

function readAdjustment(form: FormData): Adjustment {
  const until = readText(form, 'extendedUntil');
  return {
    override: readNumber(form, 'override'),
    isExcused: form.has('isExcused') || undefined,
    extendedUntil: until === undefined ? undefined : new Date(until).getTime(),
    extraAttempts: readNumber(form, 'extraAttempts') || undefined,
    isRealTimeExempt: form.has('isRealTimeExempt') || undefined,
    isAnswerHintAllowed: form.has('isAnswerHintAllowed') || undefined,
    reason: readText(form, 'reason')?.trim() || undefined,
  };
}

/** Edits the exceptions for one trainee in one activity, and lists the earlier changes. */
export function AdjustmentDialog(props: {
  readonly courseId: string;
  readonly row: GradebookRow;
  readonly activity: NamedActivity;
  readonly index: number;
  readonly send: SendChange;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['grading', 'courses', 'exam-session']);
  const { row, activity, index } = props;
  const history = row.grades[index]?.history ?? [];
  const current: Adjustment = history.at(-1) ?? {};
  const [hasOverride, setHasOverride] = useState(current.override !== undefined);
  const { onYourOwn, realTime, answerHint, attempts } = activity.settings;
  const [save, impactDialog] = useAdjustments(props.courseId, row, props.send);
  const isLab = activity.kind === 'lab';
  const hasLimit = !isLab || attempts !== undefined;
  return (
    <ApiFormDialog
      title={t('adjust.title', { name: row.name, activity: activity.name })}
      submitLabel={t('courses:save')}
      onSubmit={(form) => save([{ activity: activity.id, adjustment: readAdjustment(form) }])}
      onClose={props.onClose}
    >
      <InputField
        label={t('adjust.override')}
        hint={describeGradeWithoutOverride(row.cells[index] ?? null, row.grades[index])}
        name="override"
        type="number"
        min={0}
        max={100}
        step={0.1}
        defaultValue={current.override}
        onChange={(value) => setHasOverride(value !== '')}
      />
      <CheckboxField name="isExcused" defaultChecked={current.isExcused}>
        {t('adjust.excuse')}
      </CheckboxField>
      <InputField
        label={t('adjust.extension')}
        hint={t(isLab ? 'adjust.extensionHint' : 'exam-session:extension.hint')}
        name="extendedUntil"
        type="datetime-local"
        defaultValue={current.extendedUntil === undefined ? '' : formatDateTimeInput(current.extendedUntil)}
      />
      {(hasLimit || current.extraAttempts !== undefined) && (
        <InputField
          label={t('adjust.attempts')}
          {...(!isLab && { hint: t('exam-session:attempt.hint') })}
          name="extraAttempts"
          type="number"
          min={0}
          max={MAX_ATTEMPT_LIMIT}
          defaultValue={current.extraAttempts}
        />
      )}
      {(onYourOwn || realTime || current.isRealTimeExempt) && (
        <CheckboxField name="isRealTimeExempt" defaultChecked={current.isRealTimeExempt}>
          {t('adjust.realTime')}
        </CheckboxField>
      )}
      {(answerHint === false || current.isAnswerHintAllowed) && (
        <CheckboxField name="isAnswerHintAllowed" defaultChecked={current.isAnswerHintAllowed}>
          {t('adjust.answerHint')}
        </CheckboxField>
      )}
      <InputField
        label={t('adjust.reason')}
        hint={t('adjust.reasonHint')}
        name="reason"
        required={hasOverride}
        pattern=".*\S.*"
        maxLength={MAX_TEXT_LENGTH}
        autoComplete="off"
        defaultValue={current.reason}
      />
      <History history={history} trainee={row.id} activity={activity.id} />
      {impactDialog}
    </ApiFormDialog>
  );
}

/** Lists a trainee's adjustments in an activity, and any removals of their work in it. */
function History(props: {
  readonly history: readonly AdjustmentRecord[];
  readonly trainee: string;
  readonly activity: string;
}) {
  const { t } = useTranslation('grading');
  const removals = useHistory(props.activity).data?.history.filter(
    ({ trainee }) => trainee?.id === props.trainee,
  );
  const history: readonly (Pick<AdjustmentRecord, 'at' | 'by' | 'reason'> & { text: string })[] = [
    ...props.history.map((one) => ({ ...one, text: describeAdjustment(one) })),
    ...(removals ?? []).flatMap((one) => [{ ...one, text: describeChange(one) }, ...listFollowUps(one)]),
  ].toSorted((a, b) => a.at - b.at);
  if (history.length === 0) return null;
  return (
    <section className="adjustment-history" aria-label={t('adjust.history')}>
      <h3>{t('adjust.history')}</h3>
      <ol>
        {history.toReversed().map((record, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: entries have no ID, and their list has no state
          <li key={index}>
            {record.text}
            {record.reason !== undefined && <> ({record.reason})</>}
            <small className="class-quiet">
              {formatDateTime(record.at)} · {record.by}
            </small>
          </li>
        ))}
      </ol>
    </section>
  );
}
