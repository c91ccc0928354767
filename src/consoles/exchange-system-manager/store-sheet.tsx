import type { TFunction } from 'i18next';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, ExchangeVirtualServer, MessageStore, StorageGroup, World } from '#domain';
import {
  databaseMb,
  findDefaultPublicStoreServer,
  findLastBackupTime,
  getDismountReason,
  hasServerRole,
  isRecoveryGroup,
  listExchangeVirtualServers,
  listJobsByKind,
  logsShareDatabaseDisk,
  publicStoreOf,
} from '#domain/selectors';
import { currentLanguage, formatClock, formatDuration, formatNumber } from '#i18n';
import { CheckBox, Select, TextField } from '#ui';
import { formatDate } from '../shared/calendar.ts';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { findLastFullBackupTime } from './backup-times.ts';
import { useManagerFormatters } from './manager-labels.ts';
import { formatDataDriveLetters, getMoveConfirmation } from './storage-group-sheet.tsx';
import {
  buildCreateMailboxStoreCommand,
  buildCreatePublicStoreCommand,
  defaultDatabasePath,
  getStreamingFilePath,
} from './store-forms.ts';
import { RejectionOrWarnings } from './warning-notes.tsx';

export interface StoreSheetProps extends ConsoleDialogProps {
  readonly evs: ExchangeVirtualServer;
  readonly group: StorageGroup;
  /** The store to edit, or null to create one. */
  readonly store: MessageStore | null;
  readonly storeKind: MessageStore['storeKind'];
  readonly world: World;
  readonly node: string;
  /** Called after a store is created. The store is not mounted yet. */
  readonly onCreated: (name: string) => void;
}

/** Creates or edits a store on the General and Database tabs (L-7, E-4, A-37). */
export function StoreSheet(props: StoreSheetProps): ReactNode {
  const { evs, group, store, storeKind, world, node, commands, onCreated, onClose } = props;
  const { t } = useTranslation('consoles-esm');
  const savedServer =
    store === null ? evs.name : (findDefaultPublicStoreServer(world, evs, store)?.name ?? '');
  const savedOverwrite = store?.canBeOverwritten === true;
  const { fields, change, bind } = useDraft<StoreFields>(() => ({
    ...getInitialFields(props),
    publicServer: savedServer,
  }));
  const { publicServer, canBeOverwritten = savedOverwrite } = fields;
  // Renaming the store also updates its database path if that is still the default.
  const rename = (name: string) => {
    const isDefault = fields.database === defaultDatabasePath(group, fields.name);
    change({ name, database: isDefault ? defaultDatabasePath(group, name) : fields.database });
  };
  const name = fields.name.trim();
  const database = fields.database.trim();
  const names = { node, server: evs.name, storageGroup: group.name, store: name };
  const create = storeKind === 'public' ? 'createPublicStore' : 'createMailboxStore';
  const command: Command = { type: store === null ? create : 'setStorePath', ...names, database };
  const isChanged = store === null || store.database !== database;
  const result = commands.query(command);
  const changes: Command[] = [];
  if (store?.storeKind === 'mailbox' && publicServer !== savedServer)
    changes.push({ type: 'setDefaultPublicStore', ...names, publicServer });
  if (canBeOverwritten !== savedOverwrite)
    changes.push({ type: 'setStoreProperties', ...names, canBeOverwritten });
  if (isChanged) changes.push(command);
  const isRecovered = isRecoveryGroup(evs, group);
  const sharesDisk = store !== null && !isRecovered && logsShareDatabaseDisk(group);
  const generalPage = (
    <div className="k-stack">
      <TextField
        label={t('store.name')}
        value={fields.name}
        onChange={rename}
        isReadOnly={store !== null}
        shouldFocus={store === null}
      />
      <StoreDetails {...props} />
      {isRecovered ? (
        <p className="k-note">{t('recovery.noLogon')}</p>
      ) : (
        <PublicStoreOrReplicasField {...props} {...bind('publicServer')} />
      )}
    </div>
  );
  const databasePage = (
    <div className="k-stack">
      <TextField label={t('store.databasePath')} {...bind('database')} isReadOnly={isRecovered} />
      <TextField label={t('store.streamingPath')} value={getStreamingFilePath(database)} isReadOnly />
      {isRecovered ? null : (
        <>
          <p className="k-note">{t('path.letters', { letters: formatDataDriveLetters(world, evs) })}</p>
          <BackupTimes {...props} />
        </>
      )}
      {store === null ? null : (
        <CheckBox
          isChecked={canBeOverwritten}
          onChange={(isChecked) => change({ canBeOverwritten: isChecked })}
        >
          {t('store.overwrite')}
        </CheckBox>
      )}
      {sharesDisk ? <p className="k-note">{t('group.beside')}</p> : null}
      <RejectionOrWarnings result={result} isShown={isChanged} />
    </div>
  );
  const newTitle = storeKind === 'public' ? t('store.newPublic') : t('store.new');
  return (
    <CommandSheet
      title={store === null ? newTitle : t('properties', { name: store.name })}
      width={32}
      validation="onSubmit"
      problem={isChanged ? getRejectionMessage(result) : ''}
      confirmation={store !== null && isChanged ? getMoveConfirmation(t, result) : undefined}
      commands={commands}
      changes={changes}
      onDone={() => {
        onClose();
        if (store === null) onCreated(name);
      }}
      onClose={onClose}
      tabs={[
        { id: 'general', label: t('general'), content: generalPage },
        { id: 'database', label: t('store.database'), content: databasePage },
      ]}
    />
  );
}

interface StoreFields {
  readonly name: string;
  readonly database: string;
  /** The server that hosts a mailbox store's default public folder store (E-68). */
  readonly publicServer: string;
  /** Whether a restore can replace the database (D-36). Absent until edited, so that it follows the store. */
  readonly canBeOverwritten?: boolean;
}

function getInitialFields({ evs, group, store, storeKind, node }: StoreSheetProps) {
  if (store !== null) return { name: store.name, database: store.database };
  const buildCommand =
    storeKind === 'public' ? buildCreatePublicStoreCommand : buildCreateMailboxStoreCommand;
  const { store: name, database } = buildCommand(evs, group, node);
  return { name, database };
}

function StoreDetails({ world, evs, group, store }: StoreSheetProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const texts = useManagerFormatters();
  if (store === null) return <p className="k-note">{t('store.newNote')}</p>;
  const isMailbox = store.storeKind === 'mailbox' && !isRecoveryGroup(evs, group);
  const problem = getDismountReason(world, evs, { group, store });
  return (
    <>
      <TextField
        label={t('column.state')}
        labelPlacement="side"
        value={texts.storeState(problem)}
        isReadOnly
      />
      {isMailbox ? (
        <TextField
          label={t('column.mailboxes')}
          labelPlacement="side"
          value={formatNumber(store.mailboxes)}
          isReadOnly
        />
      ) : null}
      <TextField
        label={t('store.size')}
        labelPlacement="side"
        value={t('store.megabytes', {
          size: formatNumber(databaseMb(store)),
        })}
        isReadOnly
      />
    </>
  );
}

function BackupTimes({ world, evs, group, store }: StoreSheetProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  // Reading the event logs is too slow to repeat on every frame, so the time is read when the sheet opens.
  const [earlier] = useState(() =>
    store === null ? null : findLastFullBackupTime(world, evs, { group, store }),
  );
  if (store === null) return null;
  const times = {
    lastFull: findLastBackupTime(evs, { group, store }) ?? earlier,
    lastIncremental: findLastBackupTime(evs, { group, store }, 'incremental'),
  };
  const format = (at: number | null) =>
    at === null
      ? t('store.never')
      : `${formatDate(world.startsAtMs, at, currentLanguage().tag)} ${formatClock(world.startsAtMs + at)}`;
  return (['lastFull', 'lastIncremental'] as const).map((key) => (
    <TextField key={key} label={t(`store.${key}`)} value={format(times[key])} isReadOnly />
  ));
}

/** Selects a mailbox store's default public folder store, or shows a public folder store's replica status. */
function PublicStoreOrReplicasField({
  evs,
  store,
  world,
  value,
  onChange,
}: StoreSheetProps & { readonly value: string; readonly onChange: (server: string) => void }): ReactNode {
  const { t } = useTranslation('consoles-esm');
  if (store === null) return null;
  if (store.storeKind === 'public') {
    const hasReplicas = hasServerRole(world, evs, 'publicFolders');
    return (
      <TextField
        label={t('replicas.label')}
        labelPlacement="side"
        value={hasReplicas ? (describeReplicaMove(world, t) ?? t('replicas.here')) : t('replicas.none')}
        isReadOnly
      />
    );
  }
  return (
    <Select
      label={t('store.defaultPublic')}
      value={value}
      onChange={onChange}
      options={listExchangeVirtualServers(world).flatMap((server) => {
        const placed = publicStoreOf(server);
        return placed === undefined ? [] : [{ id: server.name, label: placed.store.name }];
      })}
    />
  );
}

/** Describes the replica move in progress, or returns null if there is none. */
function describeReplicaMove(world: World, t: TFunction<'consoles-esm'>): string | null {
  const job = listJobsByKind(world, 'moveReplicas').find(({ state }) => state === 'running');
  if (job === undefined) return null;
  const time = formatDuration(Math.max(0, job.endsAt - world.now));
  return t('replicas.moving', { server: job.payload.toServer, time });
}
