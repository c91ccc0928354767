import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import {
  databaseMb,
  findDefaultPublicStoreServer,
  getDismountReason,
  isRecoveryGroup,
} from '#domain/selectors';
import { formatNumber } from '#i18n';
import { TextField } from '#ui';
import { CommandSheet } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { DatabasePage } from './database-page.tsx';
import { useManagerFormatters } from './manager-labels.ts';
import { PublicStoreOrReplicasField } from './public-store-or-replicas-field.tsx';
import { getMoveConfirmation } from './storage-group-sheet.tsx';
import {
  buildCreateMailboxStoreCommand,
  buildCreatePublicStoreCommand,
  defaultDatabasePath,
} from './store-forms.ts';
import type { StoreSheetProps } from './store-sheet-props.ts';
import { RejectionOrWarnings } from './warning-notes.tsx';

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
  const verdict = commands.query(command);
  const changes: Command[] = [];
  if (store?.storeKind === 'mailbox' && publicServer !== savedServer)
    changes.push({ type: 'setDefaultPublicStore', ...names, publicServer });
  if (canBeOverwritten !== savedOverwrite)
    changes.push({ type: 'setStoreProperties', ...names, canBeOverwritten });
  if (isChanged) changes.push(command);
  const general = (
    <div className="k-stack">
      <TextField
        label={t('store.name')}
        value={fields.name}
        onChange={rename}
        isReadOnly={store !== null}
        shouldFocus={store === null}
      />
      <StoreDetails {...props} />
      {isRecoveryGroup(evs, group) ? (
        <p className="k-note">{t('recovery.noLogon')}</p>
      ) : (
        <PublicStoreOrReplicasField {...props} {...bind('publicServer')} />
      )}
    </div>
  );
  const newTitle = storeKind === 'public' ? t('store.newPublic') : t('store.new');
  return (
    <CommandSheet
      title={store === null ? newTitle : t('properties', { name: store.name })}
      width={32}
      validation="onSubmit"
      problem={isChanged ? getRejectionMessage(verdict) : ''}
      confirmation={store !== null && isChanged ? getMoveConfirmation(t, verdict) : undefined}
      commands={commands}
      changes={changes}
      onDone={() => {
        onClose();
        if (store === null) onCreated(name);
      }}
      onClose={onClose}
      tabs={[
        { id: 'general', label: t('general'), content: general },
        {
          id: 'database',
          label: t('store.database'),
          content: (
            <DatabasePage
              {...props}
              database={fields.database}
              onChange={(path) => change({ database: path })}
              canBeOverwritten={canBeOverwritten}
              onOverwriteChange={(isChecked) => change({ canBeOverwritten: isChecked })}
            >
              <RejectionOrWarnings verdict={verdict} isShown={isChanged} />
            </DatabasePage>
          ),
        },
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
          size: formatNumber(store.filesMissing === true ? 0 : databaseMb(store)),
        })}
        isReadOnly
      />
    </>
  );
}
