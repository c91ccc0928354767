import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ClassSnapshot, labRoutes } from '#api';
import type { InjectableFault, InstructorCommandBody } from '#classroom';
import { type FaultKind, type FaultTarget, faultSpecs } from '#domain';
import { canLoseMail } from '#domain/selectors';
import { t as anyText } from '#i18n';
import { MINUTE_MS, serializeCanonical } from '#kernel';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { useApiQuery } from '../../../platform/api/use-api-query.ts';
import { describeEffect } from '../../../sandbox/fault-labels.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { RadioGroupField } from '../../../shell/controls/choice.tsx';
import { DialogFormActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { InputField, SelectField } from '../../../shell/controls/field.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import { useInstructorApi } from '../data/instructor-api.ts';
import { faultTargetLabel } from '../lesson/command-labels.ts';

const MAX_NAMES = 12;
const POLL_MS = 3000;
const TIMINGS = ['now', 'at'] as const;

/** The sandbox's target group for each kind of target. A fault is listed under its first kind of target. */
const groupByTargetKind = {
  node: 'node',
  ownerOfEvs: 'node',
  ownerOfGroup: 'node',
  port: 'node',
  network: 'network',
  device: 'device',
  part: 'device',
  site: 'environment',
  disk: 'disk',
  resource: 'resource',
  evs: 'group',
  cluster: 'environment',
} as const satisfies Record<FaultTarget['kind'], string>;

const keyOf = ({ fault, target }: InjectableFault): string => serializeCanonical({ fault, target });

const formatFaultGroup = (kind: FaultKind): string =>
  anyText(`sandbox:target.${groupByTargetKind[faultSpecs[kind].hits[0]]}`);

/** Lets the instructor choose a fault, its target and its time, and shows its consequences. */
export function InjectFaultDialog(props: {
  readonly snapshot: ClassSnapshot;
  readonly seats: readonly string[];
  readonly recipientLabel: string;
  /** The error from the last attempt to inject a fault. */
  readonly problem: ApiError | null;
  readonly onInject: (body: Pick<InstructorCommandBody, 'at' | 'do'>) => void;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('class');
  const { listed, playing, problem } = usePossibleFaults(props.snapshot.class.id, props.seats);
  const [selected, setSelected] = useState<InjectableFault | undefined>();
  const [timing, setTiming] = useState<(typeof TIMINGS)[number]>('now');
  if (selected === undefined && listed?.[0] !== undefined) setSelected(listed[0]);
  // An update must never change the selection, so a fault that is no longer possible stays in the list.
  const current = selected && listed?.find((one) => keyOf(one) === keyOf(selected));
  const chosen = current ?? (selected && { ...selected, seats: 0 });
  const faults = current === undefined && chosen !== undefined ? [...(listed ?? []), chosen] : listed;
  const kinds = [...new Set(faults?.map(({ fault }) => fault))];
  const targets = faults?.filter(({ fault }) => fault === chosen?.fault) ?? [];
  const submit = (form: FormData) => {
    if (chosen === undefined) return;
    const minute = Number(form.get('minute') ?? 0);
    const isRepair = form.has('repair');
    const { fault, target } = chosen;
    props.onInject({
      at: timing === 'at' ? Math.round(minute * MINUTE_MS) : null,
      do: { type: isRepair ? 'healFault' : 'injectFault', fault, target },
    });
  };
  const all = props.seats.length === 0 ? props.snapshot.desks.length : props.seats.length;
  return (
    <ModalDialog title={t('inject.title')} onClose={props.onClose}>
      <Form onSubmit={submit}>
        <p className="class-quiet">{props.recipientLabel}</p>
        {faults === undefined && problem === null && <p role="status">{t('inject.loading')}</p>}
        <ApiErrorNotice problem={problem ?? props.problem} />
        {faults?.length === 0 && <p>{t('inject.nothing')}</p>}
        {chosen !== undefined && (
          <>
            <SelectField
              label={t('inject.kind')}
              hint={describeEffect([chosen])}
              // The dialog opens before the options have loaded, so it cannot focus this field itself.
              autoFocus
              value={chosen.fault}
              options={kinds.map((id) => ({
                id,
                label: anyText(`values:faultKind.${id}`),
                group: formatFaultGroup(id),
              }))}
              onChange={(id) => setSelected(faults?.find(({ fault }) => fault === id))}
            />
            <SelectField
              label={t('inject.target')}
              value={keyOf(chosen)}
              options={targets.map((one) => ({
                id: keyOf(one),
                label: faultTargetLabel(one.target, t),
                group: one.target.kind === 'part' ? one.target.part.split('/')[0] : undefined,
              }))}
              onChange={(key) => setSelected(targets.find((one) => keyOf(one) === key))}
            />
            <RadioGroupField
              label={t('inject.when')}
              options={TIMINGS.map((id) => ({ id, label: t(`inject.${id}`) }))}
              value={timing}
              onChange={setTiming}
            />
            {timing === 'at' && (
              <InputField
                label={t('inject.minute')}
                isInline
                name="minute"
                type="number"
                min={0}
                max={43_200}
                step="any"
                defaultValue={30}
                required
              />
            )}
            <Consequences fault={chosen} all={all} playing={timing === 'now' ? playing : null} />
          </>
        )}
        <DialogFormActions
          submitLabel={t('inject.go')}
          isSubmitDisabled={
            chosen === undefined || (timing === 'now' && Math.min(chosen.seats, playing.length) === 0)
          }
          onCancel={props.onClose}
        >
          {chosen !== undefined && faultSpecs[chosen.fault].heal !== undefined && (
            <ActionButton type="submit" name="repair" title={t('inject.repairHint')}>
              {t('inject.repair')}
            </ActionButton>
          )}
        </DialogFormActions>
      </Form>
    </ModalDialog>
  );
}

const formatNames = (names: readonly string[]): string =>
  (names.length > MAX_NAMES ? [...names.slice(0, MAX_NAMES), '…'] : names).join(', ');

const isDrive = (target: FaultTarget): boolean => target.kind === 'part' && /\/bay\d+$/i.test(target.part);

/** Says whom a fault affects and what it means for their grades. `playing` is null for a scheduled fault. */
function Consequences(props: {
  readonly fault: InjectableFault;
  readonly all: number;
  readonly playing: readonly string[] | null;
}) {
  const { t } = useTranslation('class');
  const { fault, target, seats, needsInstructor } = props.fault;
  const { all, playing } = props;
  return (
    <div role="status" className="fault-consequences">
      {playing === null ? (
        <p>{t('inject.everyAttempt')}</p>
      ) : (
        <>
          <p>{t('inject.possible', { count: Math.min(seats, playing.length), all })}</p>
          <p>
            {playing.length === 0
              ? t('inject.nobody')
              : t('inject.inProgress', { names: formatNames(playing) })}
          </p>
        </>
      )}
      <p className="class-quiet">
        {t('inject.grades')}{' '}
        {t(faultSpecs[fault].heal === undefined ? 'inject.isFinal' : 'inject.canWithdraw')}
      </p>
      {canLoseMail(fault) && <p className="app-notice">{t('inject.losesMail')}</p>}
      {fault === 'part' && isDrive(target) && <p className="app-notice">{t('inject.stopsRaidSet')}</p>}
      {needsInstructor && <p className="app-notice">{t('inject.needsInstructor')}</p>}
    </div>
  );
}

function usePossibleFaults(classId: string, seats: readonly string[]) {
  const api = useInstructorApi();
  const call = labRoutes.listFaults({ id: classId, body: { seats } });
  // The ID keeps an earlier dialog's list from being shown.
  const dialogId = useId();
  const { data, problem } = useApiQuery([call.url, dialogId], () => api(call), POLL_MS);
  return { listed: data?.faults, playing: data?.playing ?? [], problem };
}
