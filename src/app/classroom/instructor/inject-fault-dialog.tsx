import { type FormEvent, useEffect, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { z } from 'zod/mini';
import type { InjectableFault, InstructorCommandBody } from '#classroom';
import { type FaultKind, type FaultTarget, faultSpecs } from '#domain';
import { t as anyText } from '#i18n';
import { ApiErrorNotice } from '../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../platform/api/api-request.ts';
import { type ResponseSchema, useApiQuery } from '../../platform/api/use-api-query.ts';
import { describeEffect } from '../../sandbox/fault-labels.ts';
import { ModalDialog } from '../../shell/confirm-dialog.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { faultTargetLabel } from './command-labels.ts';
import { useInstructorApi } from './instructor-api.ts';
import type { ClassSnapshot } from './use-class.ts';

const MS_PER_MINUTE = 60_000;

/** The sandbox's target group for each kind of target. A fault is listed under its first kind of target. */
const groupByTargetKind = {
  node: 'node',
  ownerOfEvs: 'node',
  ownerOfGroup: 'node',
  port: 'node',
  network: 'network',
  device: 'device',
  site: 'environment',
  disk: 'disk',
  resource: 'resource',
  evs: 'group',
  cluster: 'environment',
} as const satisfies Record<FaultTarget['kind'], string>;

const formatFaultGroup = (kind: FaultKind): string =>
  anyText(`sandbox:target.${groupByTargetKind[faultSpecs[kind].hits[0]]}`);

/** Lets the instructor choose a fault, its target and its time, and shows how many desks it applies to. */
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
  const { faults, problem } = usePossibleFaults(props.snapshot.class.id, props.seats);
  const [kind, setKind] = useState<FaultKind | null>(null);
  const [targetIndex, setTargetIndex] = useState(0);
  const [isLater, setLater] = useState(false);
  const kinds = [...new Set(faults?.map(({ fault }) => fault))];
  const shownKind = kind !== null && kinds.includes(kind) ? kind : kinds[0];
  const targets = faults?.filter(({ fault }) => fault === shownKind) ?? [];
  const chosen = targets[targetIndex] ?? targets[0];
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (chosen === undefined) return;
    const minute = Number(new FormData(event.currentTarget).get('minute') ?? 0);
    const isRepair = (event.nativeEvent as SubmitEvent).submitter?.dataset['action'] === 'repair';
    const { fault, target } = chosen;
    props.onInject({
      at: isLater ? Math.round(minute * MS_PER_MINUTE) : null,
      do: { type: isRepair ? 'healFault' : 'injectFault', fault, target },
    });
  };
  const all = props.seats.length === 0 ? props.snapshot.desks.length : props.seats.length;
  return (
    <ModalDialog title={t('inject.title')} onClose={props.onClose}>
      <form className="class-form" onSubmit={submit}>
        <p className="class-quiet">{props.recipientLabel}</p>
        {faults === undefined && problem === null && <p role="status">{t('inject.loading')}</p>}
        <ApiErrorNotice problem={problem ?? props.problem} />
        {faults?.length === 0 && <p>{t('inject.nothing')}</p>}
        {chosen !== undefined && (
          <>
            <Choice
              isFirst
              label={t('inject.kind')}
              value={kinds.indexOf(chosen.fault)}
              options={kinds.map((one) => anyText(`values:faultKind.${one}`))}
              groups={kinds.map(formatFaultGroup)}
              description={describeEffect([chosen])}
              onChange={(index) => {
                setKind(kinds[index] ?? null);
                setTargetIndex(0);
              }}
            />
            <Choice
              label={t('inject.target')}
              value={targets.indexOf(chosen)}
              options={targets.map(({ target }) => faultTargetLabel(target, t))}
              onChange={setTargetIndex}
            />
            <TimingFields isLater={isLater} onLater={setLater} />
            <p role="status">{t('inject.possible', { count: chosen.seats, all })}</p>
          </>
        )}
        <Actions fault={chosen?.fault} onCancel={props.onClose} />
      </form>
    </ModalDialog>
  );
}

/** Inject comes before Repair, because Enter activates the first submit button. */
function Actions(props: { readonly fault: FaultKind | undefined; readonly onCancel: () => void }) {
  const { t } = useTranslation('class');
  return (
    <div className="app-row app-dialog-actions">
      <ActionButton onPress={props.onCancel}>{anyText('app:shell.cancel')}</ActionButton>
      <ActionButton type="submit" kind="primary" isDisabled={props.fault === undefined}>
        {t('inject.go')}
      </ActionButton>
      {props.fault !== undefined && faultSpecs[props.fault].heal !== undefined && (
        <ActionButton type="submit" data-action="repair" title={t('inject.repairHint')}>
          {t('inject.repair')}
        </ActionButton>
      )}
    </div>
  );
}

/** A drop-down list whose value is the selected index. */
function Choice(props: {
  readonly label: string;
  /** Focuses the list on mount, because the dialog opens before the options have loaded. */
  readonly isFirst?: boolean;
  readonly value: number;
  readonly options: readonly string[];
  /** The heading under which each option is listed. */
  readonly groups?: readonly string[];
  /** Explains the selected option. */
  readonly description?: string;
  readonly onChange: (index: number) => void;
}) {
  const id = useId();
  const field = useRef<HTMLSelectElement>(null);
  const { isFirst = false, groups, description } = props;
  useEffect(() => {
    if (isFirst) field.current?.focus();
  }, [isFirst]);
  const options = props.options.map((text, index) => (
    <option key={text} value={index}>
      {text}
    </option>
  ));
  return (
    <>
      <label htmlFor={id}>{props.label}</label>
      <select
        id={id}
        ref={field}
        aria-describedby={description === undefined ? undefined : `${id}-description`}
        value={props.value}
        onChange={(event) => props.onChange(Number(event.target.value))}
      >
        {groups === undefined
          ? options
          : [...new Set(groups)].map((group) => (
              <optgroup key={group} label={group}>
                {options.filter((_, index) => groups[index] === group)}
              </optgroup>
            ))}
      </select>
      {description !== undefined && (
        <p className="class-quiet" id={`${id}-description`}>
          {description}
        </p>
      )}
    </>
  );
}

function TimingFields({
  isLater,
  onLater,
}: {
  readonly isLater: boolean;
  readonly onLater: (isLater: boolean) => void;
}) {
  const { t } = useTranslation('class');
  const choice = (later: boolean, text: string) => (
    <label className="class-choice">
      <input type="radio" name="when" checked={isLater === later} onChange={() => onLater(later)} /> {text}
    </label>
  );
  return (
    <fieldset>
      <legend>{t('inject.when')}</legend>
      {choice(false, t('inject.now'))}
      {choice(true, t('inject.at'))}
      {isLater && (
        <label className="class-choice">
          {t('inject.minute')}{' '}
          <input name="minute" type="number" min={0} max={43_200} step="any" defaultValue={30} required />
        </label>
      )}
    </fieldset>
  );
}

const faultListSchema = z.object({
  faults: z.array(
    z.object({
      fault: z.custom<FaultKind>((value) => typeof value === 'string'),
      target: z.custom<FaultTarget>((value) => typeof value === 'object' && value !== null),
      seats: z.number(),
    }),
  ),
}) satisfies ResponseSchema<{ readonly faults: readonly InjectableFault[] }>;

function usePossibleFaults(classId: string, seats: readonly string[]) {
  const api = useInstructorApi();
  const path = `classes/${classId}/faults`;
  // Never show a cached list, because replacing it could change the fault that the instructor has selected.
  const dialogId = useId();
  const { data, problem } = useApiQuery(
    [path, dialogId],
    () => api('POST', path, { seats }),
    faultListSchema,
  );
  return { faults: data?.faults, problem };
}
