import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { BackupSchedule, ExchangeVirtualServer } from '#domain';
import { findBackupSchedule } from '#domain/selectors';
import { CheckBox, PropertySheet, TextField } from '#ui';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { WarningList } from '../shared/warning-list.tsx';
import { formatWeekday, weekdays } from './backup-formats.ts';
import { type BackupContext, combineVerdicts } from './backup-model.ts';
import { BackupOptions } from './backup-options.tsx';
import { type BackupDraft, buildServerNodes, listCheckedStores } from './backup-selection.ts';
import { RejectionMessage } from './rejection-message.tsx';
import { buildScheduleCommand, type ScheduleDraft, toScheduleDraft } from './schedule-model.ts';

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
  const [schedule, setSchedule] = useState(toScheduleDraft(existing));
  const [tab, setTab] = useState(draft.checkedIds.length === 0 ? 'details' : 'schedule');
  const name = schedule.name.trim();
  const selected = servers.filter((evs) => listCheckedStores(evs, draft).length > 0);
  const tasks = selected.map((evs) => buildScheduleCommand(computer.name, evs, draft, schedule));
  const verdict = combineVerdicts(tasks.map(commands.query));
  const getRejection = () => {
    if (tasks.length === 0) return t('schedule.noStores');
    if (schedule.days.length === 0) return t('schedule.noDays');
    return name === '' ? '' : getRejectionMessage(verdict);
  };
  const rejection = getRejection();
  const blocked = name === '' ? t('schedule.noName') : rejection;
  const replaced = selected.filter(
    (evs) => existing === undefined && findBackupSchedule(evs, name) !== undefined,
  );
  const save = () => {
    if (!tasks.every((task) => commands.submit(task).ok)) return;
    onClose();
    props.onSaved?.();
  };
  const timing = (
    <div className="bk-tab">
      <ScheduleFields
        schedule={schedule}
        onChange={setSchedule}
        node={computer.name}
        isNew={existing === undefined}
      />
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
        verdict={verdict}
      />
      <RejectionMessage text={rejection} />
    </div>
  );
  return (
    <PropertySheet
      title={t('schedule.title')}
      width={42}
      tabs={[
        { id: 'schedule', label: t('schedule.timing'), content: timing },
        { id: 'details', label: t('schedule.details'), content: details },
      ]}
      selectedTab={tab}
      onSelectTab={setTab}
      canOk={blocked === ''}
      blockedReason={blocked}
      onOk={save}
      onCancel={onClose}
    />
  );
}

interface ScheduleFieldsProps {
  readonly schedule: ScheduleDraft;
  readonly onChange: (schedule: ScheduleDraft) => void;
  readonly node: string;
  readonly isNew: boolean;
}

function ScheduleFields({ schedule, onChange, node, isNew }: ScheduleFieldsProps): ReactNode {
  const { t } = useTranslation('consoles-backup');
  const { days } = schedule;
  return (
    <>
      <TextField
        label={t('schedule.name')}
        labelPlacement="side"
        value={schedule.name}
        isReadOnly={!isNew}
        shouldFocus={isNew}
        onChange={(name) => onChange({ ...schedule, name })}
      />
      <TextField
        label={t('schedule.time')}
        labelPlacement="side"
        description={t('schedule.timeHint')}
        value={schedule.time}
        onChange={(time) => onChange({ ...schedule, time })}
      />
      <fieldset className="k-ticks">
        <legend>{t('schedule.days')}</legend>
        <div className="bk-days">
          {weekdays.map((day) => (
            <CheckBox
              key={day}
              isChecked={days.includes(day)}
              onChange={(isChecked) =>
                onChange({
                  ...schedule,
                  days: isChecked ? [...days, day] : days.filter((one) => one !== day),
                })
              }
            >
              {formatWeekday(day, 'long')}
            </CheckBox>
          ))}
        </div>
      </fieldset>
      <div className="k-component">
        <CheckBox
          isChecked={schedule.followsServer}
          onChange={(followsServer) => onChange({ ...schedule, followsServer })}
        >
          {t('schedule.follows')}
        </CheckBox>
        <p className="k-note">{t('schedule.followsHint', { node })}</p>
      </div>
    </>
  );
}
