import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import { databaseMb, getDismountReason, isRecoveryGroup } from '#domain/selectors';
import { formatNumber } from '#i18n';
import { PropertySheet, TextField } from '#ui';
import { getRejectionMessage, warningTexts } from '../shared/reason-text.ts';
import { DatabasePage, useOverwriteSetting } from './database-page.tsx';
import { useManagerFormatters } from './manager-labels.ts';
import { MoveFilesConfirmation } from './move-files-confirmation.tsx';
import {
  type DefaultPublicStoreState,
  PublicStoreOrReplicasField,
  useDefaultPublicStore,
} from './public-store-or-replicas-field.tsx';
import {
  buildCreateMailboxStoreCommand,
  buildCreatePublicStoreCommand,
  defaultDatabasePath,
} from './store-forms.ts';
import type { StoreSheetProps } from './store-sheet-props.ts';
import { RejectionOrWarnings } from './warning-notes.tsx';

/** Creates or edits a store on the General and Database tabs (L-7, E-4, A-37). */
export function StoreSheet(props: StoreSheetProps): ReactNode {
  const { store, storeKind, commands, onCreated, onClose } = props;
  const { t } = useTranslation('consoles-esm');
  const { fields, setFields, rename } = useStoreFields(props);
  const publicStore = useDefaultPublicStore(props);
  const overwrite = useOverwriteSetting(props);
  const [isConfirming, setConfirming] = useState(false);
  const name = fields.name.trim();
  const database = fields.database.trim();
  const command = buildStoreCommand(props, name, database);
  const isChanged = store === null || store.database !== database;
  const verdict = commands.query(command);
  const newTitle = storeKind === 'public' ? t('store.newPublic') : t('store.new');
  const title = store === null ? newTitle : t('properties', { name: store.name });
  const applySettings = () => publicStore.apply() && overwrite.apply();
  const submit = () => {
    if (!applySettings() || !commands.submit(command).ok) return;
    onClose();
    if (store === null) onCreated(name);
  };
  const cancelMove = () => setConfirming(false);
  const ok = () => {
    if (!isChanged) applySettings() && onClose();
    else if (store !== null && warningTexts(verdict).length > 0) setConfirming(true);
    else submit();
  };
  return (
    <>
      <PropertySheet
        title={title}
        width={32}
        onOk={ok}
        onCancel={onClose}
        canOk={!isChanged || verdict.ok}
        blockedReason={getRejectionMessage(verdict)}
        tabs={[
          {
            id: 'general',
            label: t('general'),
            content: <GeneralPage {...props} rename={rename} publicStore={publicStore} name={fields.name} />,
          },
          {
            id: 'database',
            label: t('store.database'),
            content: (
              <DatabasePage
                {...props}
                database={fields.database}
                overwrite={overwrite}
                onChange={(path) => setFields({ ...fields, database: path })}
              >
                <RejectionOrWarnings verdict={verdict} isShown={isChanged} />
              </DatabasePage>
            ),
          },
        ]}
      />
      {isConfirming ? (
        <MoveFilesConfirmation title={title} verdict={verdict} onConfirm={submit} onClose={cancelMove} />
      ) : null}
    </>
  );
}

/** Builds the command that creates the store, or that moves an existing store's database. */
function buildStoreCommand(props: StoreSheetProps, name: string, database: string): Command {
  const { evs, group, store, storeKind, node } = props;
  const create = storeKind === 'public' ? 'createPublicStore' : 'createMailboxStore';
  const type = store === null ? create : 'setStorePath';
  return { type, node, server: evs.name, storageGroup: group.name, store: name, database };
}

interface GeneralPageProps extends StoreSheetProps {
  readonly name: string;
  readonly rename: (name: string) => void;
  readonly publicStore: DefaultPublicStoreState;
}

function GeneralPage({ name, rename, publicStore, ...props }: GeneralPageProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const isNew = props.store === null;
  return (
    <div className="k-stack">
      <TextField
        label={t('store.name')}
        value={name}
        onChange={rename}
        isReadOnly={!isNew}
        shouldFocus={isNew}
      />
      <StoreDetails {...props} />
      {isRecoveryGroup(props.evs, props.group) ? (
        <p className="k-note">{t('recovery.noLogon')}</p>
      ) : (
        <PublicStoreOrReplicasField {...props} chosen={publicStore} />
      )}
    </div>
  );
}

/** Holds the form state. Renaming the store also updates its database path if that is still the default. */
function useStoreFields(props: StoreSheetProps) {
  const { group } = props;
  const [fields, setFields] = useState(() => getInitialFields(props));
  const rename = (name: string) => {
    const isDefault = fields.database === defaultDatabasePath(group, fields.name);
    setFields({ name, database: isDefault ? defaultDatabasePath(group, name) : fields.database });
  };
  return { fields, setFields, rename };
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
