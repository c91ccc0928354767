import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, ExchangeVirtualServer, StorageGroup, World } from '#domain';
import { getLogPrefix, listAllowedDataDriveLetters, logsShareDatabaseDisk } from '#domain/selectors';
import { PropertySheet, TextField } from '#ui';
import { getRejectionMessage, warningTexts } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { CircularLoggingField, useCircularLogging } from './circular-logging-field.tsx';
import { MoveFilesConfirmation } from './move-files-confirmation.tsx';
import { buildCreateStorageGroupCommand } from './store-forms.ts';
import { RejectionOrWarnings } from './warning-notes.tsx';

export interface StorageGroupSheetProps {
  readonly evs: ExchangeVirtualServer;
  /** The storage group to edit, or null to create one. */
  readonly group: StorageGroup | null;
  readonly world: World;
  readonly node: string;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** Creates or edits a storage group, including its transaction log and system paths (L-5, E-4, A-37). */
export function StorageGroupSheet(props: StorageGroupSheetProps): ReactNode {
  const { evs, group, node, commands, onClose } = props;
  const { t } = useTranslation('consoles-esm');
  const form = useGroupFields(props);
  const { fields } = form;
  const circular = useCircularLogging(evs, group, node, commands);
  const [isConfirming, setConfirming] = useState(false);
  const names = { node, server: evs.name, storageGroup: fields.name };
  const paths = { logPath: fields.logPath.trim(), systemPath: fields.systemPath.trim() };
  const command: Command = {
    type: group === null ? 'createStorageGroup' : 'setStorageGroupPaths',
    ...names,
    ...paths,
  };
  const isChanged =
    group === null || group.logPath !== paths.logPath || group.systemPath !== paths.systemPath;
  const verdict = commands.query(command);
  const canOk = !isChanged || verdict.ok;
  const title = group === null ? t('group.new') : t('properties', { name: group.name });
  const submit = () => circular.apply() && commands.submit(command).ok && onClose();
  const ok = () => {
    if (!isChanged) circular.apply() && onClose();
    else if (group !== null && warningTexts(verdict).length > 0) setConfirming(true);
    else submit();
  };
  return (
    <>
      <PropertySheet
        title={title}
        width={32}
        onOk={ok}
        onCancel={onClose}
        canOk={canOk}
        blockedReason={getRejectionMessage(verdict)}
        tabs={[
          {
            id: 'general',
            label: t('general'),
            content: (
              <GroupPage {...props} {...form}>
                {group === null ? null : <CircularLoggingField setting={circular} />}
                <RejectionOrWarnings verdict={verdict} isShown={isChanged} />
              </GroupPage>
            ),
          },
        ]}
      />
      {isConfirming ? (
        <MoveFilesConfirmation
          title={title}
          verdict={verdict}
          onConfirm={submit}
          onClose={() => setConfirming(false)}
        />
      ) : null}
    </>
  );
}

type GroupFields = Pick<StorageGroup, 'name' | 'logPath' | 'systemPath'>;

/** Holds the form state. Renaming the group also updates its paths if they still have their defaults. */
function useGroupFields({ evs, group, world, node }: Omit<StorageGroupSheetProps, 'commands' | 'onClose'>) {
  const [fields, setFields] = useState<GroupFields>(
    () => group ?? toGroup(buildCreateStorageGroupCommand(world, evs, node)),
  );
  const change = (patch: Partial<GroupFields>) => setFields({ ...fields, ...patch });
  const rename = (name: string) => {
    const previous = buildCreateStorageGroupCommand(world, evs, node, fields.name);
    const isDefault = fields.logPath === previous.logPath && fields.systemPath === previous.systemPath;
    change({ name, ...(isDefault ? toGroup(buildCreateStorageGroupCommand(world, evs, node, name)) : {}) });
  };
  return { fields, change, rename };
}

interface GroupPageProps extends Pick<StorageGroupSheetProps, 'evs' | 'group' | 'world'> {
  readonly fields: GroupFields;
  readonly rename: (name: string) => void;
  readonly change: (patch: Partial<GroupFields>) => void;
  readonly children: ReactNode;
}

function GroupPage({ evs, group, world, fields, rename, change, children }: GroupPageProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  return (
    <div className="k-stack">
      <TextField
        label={t('group.name')}
        value={fields.name}
        onChange={rename}
        isReadOnly={group !== null}
        shouldFocus={group === null}
      />
      <TextField
        label={t('group.logPath')}
        value={fields.logPath}
        onChange={(logPath) => change({ logPath })}
      />
      <TextField
        label={t('group.systemPath')}
        value={fields.systemPath}
        onChange={(systemPath) => change({ systemPath })}
      />
      <TextField
        label={t('group.prefix')}
        labelPlacement="side"
        value={group === null ? `E0${evs.storageGroups.length}` : getLogPrefix(evs, group)}
        isReadOnly
      />
      <p className="k-note">{t('path.letters', { letters: formatDataDriveLetters(world, evs) })}</p>
      {group !== null && logsShareDatabaseDisk(group) ? <p className="k-note">{t('group.beside')}</p> : null}
      {children}
    </div>
  );
}

const toGroup = (
  command: ReturnType<typeof buildCreateStorageGroupCommand>,
): Pick<StorageGroup, 'name' | 'logPath' | 'systemPath'> => ({
  name: command.storageGroup,
  logPath: command.logPath,
  systemPath: command.systemPath,
});

/** Formats the drive letters on which a virtual server can store data. */
export function formatDataDriveLetters(world: World, evs: ExchangeVirtualServer): string {
  return listAllowedDataDriveLetters(world, evs)
    .map((letter) => `${letter}:`)
    .join(' ');
}
