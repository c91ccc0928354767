import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { BackupSchedule, ExchangeVirtualServer } from '#domain';
import { findBackupSchedule } from '#domain/selectors';
import { CheckBox, TextField } from '#ui';
import { CommandSheet } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { WarningList } from '../shared/warning-list.tsx';
import { formatWeekday, weekdayIndexes } from './backup-formats.ts';
import { type BackupContext, combineResults } from './backup-model.ts';
import { BackupOptions } from './backup-options.tsx';
import { type BackupDraft, buildServerNodes, listCheckedStores } from './backup-selection.ts';
import { RejectionMessage } from './rejection-message.tsx';
import { buildScheduleCommand, toScheduleDraft } from './schedule-model.ts';

export interface ScheduleDialogProps extends BackupContext {
  /** The servers that the user can select stores from. Each selected server gets its own scheduled backup. */
  readonly servers: readonly ExchangeVirtualServer[];
  readonly draft: BackupDraft;
  /** The scheduled backup to edit. If omitted, the dialog creates one. */
  readonly existing?: BackupSchedule;
  readonly onSaved?: () => void;
  readonly onClose: () => void;
}

/** The Scheduled Job Options dialog (D-11). */
export function ScheduleDialog(props: ScheduleDialogProps): ReactNode {
  const { world, computer, commands, servers, existing, onClose } = props;
  const { t } = useTranslation('consoles-backup');
  const [draft, setDraft] = useState(props.draft);
  const { fields: schedule, change, bind, bindCheckBox } = useDraft(toScheduleDraft(existing));
  const { days } = schedule;
  const isNew = existing === undefined;
  const name = schedule.name.trim();
  const selected = servers.filter((evs) => listCheckedStores(evs, draft).length > 0);
  const tasks = selected.map((evs) => buildScheduleCommand(computer.name, evs, draft, schedule));
  const result = combineResults(tasks.map(commands.query));
  const getRejection = () => {
    if (tasks.length === 0) return t('schedule.noStores');
    if (days.length === 0) return t('schedule.noDays');
    return name === '' ? '' : getRejectionMessage(result);
  };
  const rejection = getRejection();
  const replaced = selected.filter((evs) => isNew && findBackupSchedule(evs, name) !== undefined);
  const timing = (
    <div className="bk-tab">
      <TextField
        label={t('schedule.name')}
        labelPlacement="side"
        {...bind('name')}
        isReadOnly={!isNew}
        shouldFocus={isNew}
      />
      <TextField
        label={t('schedule.time')}
        labelPlacement="side"
        description={t('schedule.timeHint')}
        {...bind('time')}
      />
      <fieldset className="k-ticks">
        <legend>{t('schedule.days')}</legend>
        <div className="bk-days">
          {weekdayIndexes.map((day) => (
            <CheckBox
              key={day}
              isChecked={days.includes(day)}
              onChange={(isChecked) =>
                change({ days: isChecked ? [...days, day] : days.filter((one) => one !== day) })
              }
            >
              {formatWeekday(day, 'long')}
            </CheckBox>
          ))}
        </div>
      </fieldset>
      <div className="k-component">
        <CheckBox {...bindCheckBox('followsServer')}>{t('schedule.follows')}</CheckBox>
        <p className="k-note">{t('schedule.followsHint', { node: computer.name })}</p>
      </div>
      <WarningList texts={replaced.map((evs) => t('schedule.replaces', { name, server: evs.name }))} />
      <RejectionMessage text={rejection} />
    </div>
  );
  const details = (
    <div className="bk-tab">
      <BackupOptions
        nodes={buildServerNodes(t, world, servers)}
        draft={draft}
        onChange={setDraft}
        hasStores
        result={result}
      />
      <RejectionMessage text={rejection} />
    </div>
  );
  return (
    <CommandSheet
      title={t('schedule.title')}
      width={42}
      tabs={[
        { id: 'schedule', label: t('schedule.timing'), content: timing },
        { id: 'details', label: t('schedule.details'), content: details },
      ]}
      initialTab={props.draft.checkedIds.length === 0 ? 'details' : 'schedule'}
      commands={commands}
      changes={tasks}
      problem={name === '' ? t('schedule.noName') : rejection}
      onDone={() => {
        onClose();
        props.onSaved?.();
      }}
      onClose={onClose}
    />
  );
}
