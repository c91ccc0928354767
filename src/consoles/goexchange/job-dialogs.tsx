import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, MaintenanceScript, RepeatInterval } from '#domain';
import {
  buildMaintenanceSchedule,
  estimateMaintenanceImpact,
  findDesignatedEvs,
  findMaintenanceJobByName,
  listJobStoreNames,
  maintenanceScriptIds,
  repeatIntervals,
} from '#domain/selectors';
import { formatDuration } from '#i18n';
import { Button, Dialog, NumberField, RadioGroup, Select, TextField } from '#ui';
import { ValidationMessages } from '../shared/license-page.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { formatDateAndTime, formatTimeOfDay } from './formatters.ts';
import type { GoExchangeDialogProps } from './menus.ts';

const DAY_MS = 86_400_000;

/** A form dialog that shows validation messages for `command` and submits it on OK. */
function CommandDialog({
  title,
  command,
  commands,
  onClose,
  onDone = onClose,
  children,
}: GoExchangeDialogProps & {
  readonly title: string;
  readonly command: Command;
  readonly onDone?: () => void;
  readonly children: ReactNode;
}): ReactNode {
  const { t } = useTranslation('ui');
  const verdict = commands.query(command);
  const buttons = (
    <>
      <Button type="submit" isDefault isDisabled={!verdict.ok} reason={getRejectionMessage(verdict)}>
        {t('button.ok')}
      </Button>
      <Button onPress={onClose}>{t('button.cancel')}</Button>
    </>
  );
  const send = () => {
    if (verdict.ok && commands.submit(command).ok) onDone();
  };
  return (
    <Dialog title={title} width={30} onClose={onClose} onSubmit={send} buttons={buttons}>
      <div className="k-stack">
        {children}
        <ValidationMessages verdict={verdict} />
      </div>
    </Dialog>
  );
}

/** Creates a job that runs a script on one or all stores of the designated virtual server (GX-5). */
export function NewJobDialog(
  props: GoExchangeDialogProps & { readonly onCreated: (job: string) => void },
): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  const { world, computer } = props;
  const [name, setName] = useState<string>(() =>
    t('job.proposed', { number: (computer.goexchange?.jobs.length ?? 0) + 1 }),
  );
  const [script, setScript] = useState<MaintenanceScript>('preventive');
  const [storeId, setStoreId] = useState('all');
  const stores = listJobStoreNames(findDesignatedEvs(world, computer), { script }).map((only) => ({
    id: `${only.storageGroup}\\${only.store}`,
    label: only.store,
    only,
  }));
  const chosen = stores.find(({ id }) => id === storeId);
  const work = { script, ...(chosen === undefined ? {} : { only: chosen.only }) };
  const { takesMs, users } = estimateMaintenanceImpact(world, computer, work);
  const job = name.trim();
  return (
    <CommandDialog
      {...props}
      title={t('job.title', { node: computer.name })}
      command={{ type: 'createMaintenanceJob', node: computer.name, job, ...work }}
      onDone={() => props.onCreated(job)}
    >
      <TextField label={t('job.name')} value={name} onChange={setName} shouldFocus />
      <RadioGroup
        label={t('job.script')}
        value={script}
        onChange={(id) => setScript(id as MaintenanceScript)}
        options={maintenanceScriptIds.map((id) => ({
          id,
          label: t(`script.${id}`),
          description: t(`does.${id}`),
        }))}
      />
      <Select
        label={t('job.stores')}
        value={chosen?.id ?? 'all'}
        onChange={setStoreId}
        isDisabled={script === 'mta'}
        options={[{ id: 'all', label: t('job.allStores') }, ...stores]}
      />
      <p className="k-status" role="status">
        {t('job.cost', { duration: formatDuration(takesMs), users })}
      </p>
    </CommandDialog>
  );
}

/** Sets a job's start time, recurrence and deadline (GX-6). */
export function ScheduleJobDialog(props: GoExchangeDialogProps): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  const { world, computer, row, commands } = props;
  const job = findMaintenanceJobByName(computer, row);
  const old = job?.plan;
  const [beginsAt, setBeginsAt] = useState(old === undefined ? '22:00' : formatTimeOfDay(world, old.nextAt));
  const [daysLater, setDaysLater] = useState(
    old === undefined ? 0 : Math.ceil((old.nextAt - world.now) / DAY_MS) - 1,
  );
  const [every, setEvery] = useState<RepeatInterval | 'once'>(
    old === undefined ? 'month' : (old.every ?? 'once'),
  );
  const [endsAt, setEndsAt] = useState(
    old?.limitMs === undefined ? '' : formatTimeOfDay(world, old.nextAt + old.limitMs),
  );
  if (job === undefined) return null;
  const command = {
    type: 'planMaintenanceJob',
    node: computer.name,
    job: row,
    beginsAt: normalizeTime(beginsAt),
    daysLater,
    ...(every === 'once' ? {} : { every }),
    ...(endsAt.trim() === '' ? {} : { endsAt: normalizeTime(endsAt) }),
  } as const;
  const { nextAt } = buildMaintenanceSchedule(world, command);
  const end = nextAt + estimateMaintenanceImpact(world, computer, job).takesMs;
  return (
    <CommandDialog {...props} title={t('plan.title', { job: row })} command={command}>
      <TextField label={t('plan.beginsAt')} value={beginsAt} onChange={setBeginsAt} shouldFocus />
      <NumberField label={t('plan.daysLater')} value={daysLater} onChange={setDaysLater} min={0} max={365} />
      <Select
        label={t('plan.every')}
        value={every}
        onChange={(id) => setEvery(id as RepeatInterval | 'once')}
        options={(['once', ...repeatIntervals] as const).map((id) => ({ id, label: t(`every.${id}`) }))}
      />
      <TextField
        label={t('plan.endsAt')}
        description={t('plan.endsAtNote')}
        value={endsAt}
        onChange={setEndsAt}
      />
      <p className="k-status" role="status">
        {commands.query(command).ok
          ? t('plan.first', { from: formatDateAndTime(world, nextAt), to: formatDateAndTime(world, end) })
          : null}
      </p>
    </CommandDialog>
  );
}

/** Pads a time such as `6:00` to `06:00`. */
const normalizeTime = (typed: string): string => typed.trim().replace(/^\d:/, '0$&');
