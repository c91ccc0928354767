import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, CommandResult, ExchangeVirtualServer, StorageGroup, World } from '#domain';
import { getLogPrefix, listAllowedDataDriveLetters, logsShareDatabaseDisk } from '#domain/selectors';
import { CheckBox, TextField } from '#ui';
import { CommandSheet, type Confirmation, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { getRejectionMessage, warningTexts } from '../shared/reason-text.ts';
import { buildCreateStorageGroupCommand } from './store-forms.ts';
import { RejectionOrWarnings } from './warning-notes.tsx';

export interface StorageGroupSheetProps extends ConsoleDialogProps {
  readonly evs: ExchangeVirtualServer;
  /** The storage group to edit, or null to create one. */
  readonly group: StorageGroup | null;
  readonly world: World;
  readonly node: string;
}

/** Creates or edits a storage group, including its transaction log and system paths (L-5, E-4, A-37). */
export function StorageGroupSheet({
  evs,
  group,
  world,
  node,
  commands,
  onClose,
}: StorageGroupSheetProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const getDefaults = (name?: string) => {
    const { storageGroup, logPath, systemPath } = buildCreateStorageGroupCommand(world, evs, node, name);
    return { name: storageGroup, logPath, systemPath };
  };
  const wasCircular = group?.circularLogging === true;
  const { fields, change, bind, bindCheckBox } = useDraft(() => {
    const { name, logPath, systemPath } = group ?? getDefaults();
    return { name, logPath, systemPath, circularLogging: wasCircular };
  });
  // Renaming the group also updates its paths if they still have their defaults.
  const rename = (name: string) => {
    const previous = getDefaults(fields.name);
    const isDefault = fields.logPath === previous.logPath && fields.systemPath === previous.systemPath;
    change(isDefault ? getDefaults(name) : { name });
  };
  const names = { node, server: evs.name, storageGroup: fields.name };
  const paths = { logPath: fields.logPath.trim(), systemPath: fields.systemPath.trim() };
  const command: Command = {
    type: group === null ? 'createStorageGroup' : 'setStorageGroupPaths',
    ...names,
    ...paths,
  };
  const isChanged =
    group === null || group.logPath !== paths.logPath || group.systemPath !== paths.systemPath;
  const result = commands.query(command);
  const { circularLogging } = fields;
  const setCircular: Command = { type: 'setStorageGroupProperties', ...names, circularLogging };
  const content = (
    <div className="k-stack">
      <TextField
        label={t('group.name')}
        value={fields.name}
        onChange={rename}
        isReadOnly={group !== null}
        shouldFocus={group === null}
      />
      <TextField label={t('group.logPath')} {...bind('logPath')} />
      <TextField label={t('group.systemPath')} {...bind('systemPath')} />
      <TextField
        label={t('group.prefix')}
        labelPlacement="side"
        value={group === null ? `E0${evs.storageGroups.length}` : getLogPrefix(evs, group)}
        isReadOnly
      />
      <p className="k-note">{t('path.letters', { letters: formatDataDriveLetters(world, evs) })}</p>
      {group !== null && logsShareDatabaseDisk(group) ? <p className="k-note">{t('group.beside')}</p> : null}
      {group === null ? null : (
        <>
          <CheckBox {...bindCheckBox('circularLogging')}>{t('group.circular')}</CheckBox>
          <RejectionOrWarnings result={commands.query(setCircular)} />
        </>
      )}
      <RejectionOrWarnings result={result} isShown={isChanged} />
    </div>
  );
  return (
    <CommandSheet
      title={group === null ? t('group.new') : t('properties', { name: group.name })}
      width={32}
      tabs={[{ id: 'general', label: t('general'), content }]}
      validation="onSubmit"
      problem={isChanged ? getRejectionMessage(result) : ''}
      confirmation={group !== null && isChanged ? getMoveConfirmation(t, result) : undefined}
      commands={commands}
      changes={[...(circularLogging === wasCircular ? [] : [setCircular]), ...(isChanged ? [command] : [])]}
      onClose={onClose}
    />
  );
}

/** Returns the question to ask before database or log files are moved, if the engine warns about the move. */
export function getMoveConfirmation(
  t: TFunction<'consoles-esm'>,
  result: CommandResult,
): Confirmation | undefined {
  const warnings = warningTexts(result);
  return warnings.length === 0 ? undefined : { text: [...warnings, t('question.move')].join(' ') };
}

/** Formats the drive letters on which a virtual server can store data. */
export function formatDataDriveLetters(world: World, evs: ExchangeVirtualServer): string {
  return listAllowedDataDriveLetters(world, evs)
    .map((letter) => `${letter}:`)
    .join(' ');
}
