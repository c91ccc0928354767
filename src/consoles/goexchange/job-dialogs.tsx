import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, MaintenanceScript } from '#domain';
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
import { DAY_MS } from '#kernel/time';
import { NumberField, RadioGroup, Select, TextField } from '#ui';
import { CommandDialog } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { ValidationMessages } from '../shared/license-page.tsx';
import { formatDateAndTime, formatTimeOfDay } from './formatters.ts';
import type { GoExchangeDialogProps } from './menus.ts';

/** Creates a job that runs a script on one or all stores of the designated virtual server (GX-5). */
export function NewJobDialog(
  props: GoExchangeDialogProps & { readonly onCreated: (job: string) => void },
): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  const { world, computer, commands, onClose } = props;
  const { fields, bind } = useDraft<{ name: string; script: MaintenanceScript; storeId: string }>(() => ({
    name: t('job.proposed', { number: (computer.goexchange?.jobs.length ?? 0) + 1 }),
    script: 'preventive',
    storeId: 'all',
  }));
  const { name, script, storeId } = fields;
  const stores = listJobStoreNames(findDesignatedEvs(world, computer), { script }).map((only) => ({
    id: `${only.storageGroup}\\${only.store}`,
    label: only.store,
    only,
  }));
  const chosen = stores.find(({ id }) => id === storeId);
  const work = { script, ...(chosen === undefined ? {} : { only: chosen.only }) };
  const { takesMs, users } = estimateMaintenanceImpact(world, computer, work);
  const job = name.trim();
  const command: Command = { type: 'createMaintenanceJob', node: computer.name, job, ...work };
  return (
    <CommandDialog
      title={t('job.title', { node: computer.name })}
      width={30}
      commands={commands}
      changes={[command]}
      onDone={() => props.onCreated(job)}
      onClose={onClose}
    >
      <div className="k-stack">
        <TextField label={t('job.name')} {...bind('name')} shouldFocus />
        <RadioGroup
          label={t('job.script')}
          {...bind('script')}
          options={maintenanceScriptIds.map((id) => ({
            id,
            label: t(`script.${id}`),
            description: t(`does.${id}`),
          }))}
        />
        <Select
          label={t('job.stores')}
          {...bind('storeId')}
          value={chosen?.id ?? 'all'}
          isDisabled={script === 'mta'}
          options={[{ id: 'all', label: t('job.allStores') }, ...stores]}
        />
        <p className="k-status" role="status">
          {t('job.cost', { duration: formatDuration(takesMs), users })}
        </p>
        <ValidationMessages result={commands.query(command)} />
      </div>
    </CommandDialog>
  );
}

/** Sets a job's start time, recurrence and deadline (GX-6). */
export function ScheduleJobDialog({
  world,
  computer,
  row,
  commands,
  onClose,
}: GoExchangeDialogProps): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  const job = findMaintenanceJobByName(computer, row);
  const old = job?.plan;
  const { fields, bind } = useDraft({
    beginsAt: old === undefined ? '22:00' : formatTimeOfDay(world, old.nextAt),
    daysLater: old === undefined ? 0 : Math.ceil((old.nextAt - world.now) / DAY_MS) - 1,
    every: old === undefined ? ('month' as const) : (old.every ?? ('once' as const)),
    endsAt: old?.limitMs === undefined ? '' : formatTimeOfDay(world, old.nextAt + old.limitMs),
  });
  const { beginsAt, daysLater, every, endsAt } = fields;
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
  const result = commands.query(command);
  return (
    <CommandDialog
      title={t('plan.title', { job: row })}
      width={30}
      commands={commands}
      changes={[command]}
      onClose={onClose}
    >
      <div className="k-stack">
        <TextField label={t('plan.beginsAt')} {...bind('beginsAt')} shouldFocus />
        <NumberField label={t('plan.daysLater')} {...bind('daysLater')} min={0} max={365} />
        <Select
          label={t('plan.every')}
          {...bind('every')}
          options={(['once', ...repeatIntervals] as const).map((id) => ({ id, label: t(`every.${id}`) }))}
        />
        <TextField label={t('plan.endsAt')} description={t('plan.endsAtNote')} {...bind('endsAt')} />
        <p className="k-status" role="status">
          {result.ok
            ? t('plan.first', { from: formatDateAndTime(world, nextAt), to: formatDateAndTime(world, end) })
            : null}
        </p>
        <ValidationMessages result={result} />
      </div>
    </CommandDialog>
  );
}

/** Pads a time such as `6:00` to `06:00`. */
const normalizeTime = (typed: string): string => typed.trim().replace(/^\d:/, '0$&');
