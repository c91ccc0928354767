import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { findNodeByName } from '#domain/selectors';
import { MessageBox } from '#ui';
import type { ClusterDialogProps } from './cluster-dialog-props.ts';
import type { DialogRequest } from './dialog-request.ts';
import { type ClusterConnectionTarget, connectToCluster } from './model/connection.ts';
import { PropertiesDialog } from './properties/properties-dialog.tsx';
import { OpenConnectionDialog } from './views/open-connection-dialog.tsx';
import { RenameDialog } from './views/rename-dialog.tsx';
import { UpgradeSummary } from './views/upgrade-notices.tsx';
import { AddNodesWizard } from './wizards/add-nodes-wizard.tsx';
import { ApplicationWizard } from './wizards/application-wizard.tsx';
import { NewClusterWizard } from './wizards/new-cluster-wizard.tsx';
import { NewGroupWizard } from './wizards/new-group-wizard.tsx';
import { NewResourceWizard } from './wizards/new-resource-wizard.tsx';

export interface ClusterDialogsProps extends Omit<ClusterDialogProps, 'onClose'> {
  readonly dialog: DialogRequest | null;
  readonly setDialog: (dialog: DialogRequest | null) => void;
  readonly onConnected: (connection: ClusterConnectionTarget) => void;
}

/** Renders the open dialog, if any. */
export function ClusterDialogs(props: ClusterDialogsProps): ReactNode {
  const { dialog, setDialog, onConnected, ...rest } = props;
  const onClose = () => setDialog(null);
  const common = { ...rest, onClose };
  switch (dialog?.kind) {
    case 'openConnection':
      return (
        <OpenConnectionDialog
          {...common}
          onConnected={onConnected}
          onWizard={(kind) => setDialog({ kind })}
        />
      );
    case 'newCluster':
      return <NewClusterWizard {...common} onFinished={() => connectLocally(rest, onConnected, onClose)} />;
    case 'addNodes':
      return (
        <AddNodesWizard {...common} onFinished={() => connectLocallyOrByName(rest, onConnected, onClose)} />
      );
    case 'newGroup':
      return (
        <NewGroupWizard
          {...common}
          onCreated={(name) => setDialog({ kind: 'created', what: 'group', name })}
        />
      );
    case 'newResource':
      return (
        <NewResourceWizard
          {...common}
          group={dialog.group}
          onCreated={(name) => setDialog({ kind: 'created', what: 'resource', name })}
        />
      );
    case 'configureApplication':
      return (
        <ApplicationWizard
          {...common}
          group={dialog.group}
          onCreated={(name) => setDialog({ kind: 'created', what: 'virtualServer', name })}
        />
      );
    case 'rename':
      return <RenameDialog {...common} object={dialog.object} />;
    case 'properties':
      return <PropertiesDialog {...common} object={dialog.object} />;
    case 'question':
      return <ConfirmationBox {...common} dialog={dialog} />;
    case 'created':
      return <CreatedBox dialog={dialog} onClose={onClose} />;
    default:
      return null;
  }
}

type Connected = ClusterDialogsProps['onConnected'];
type ConnectionSource = Pick<ClusterDialogProps, 'session' | 'node'>;

function connectLocally(
  { session, node }: ConnectionSource,
  onConnected: Connected,
  onFailure: () => void,
): void {
  tryToConnect({ session, node }, '.', onConnected, onFailure);
}

/** Connects locally or else by cluster name, because Add Nodes can run on a computer outside the cluster. */
function connectLocallyOrByName(
  { session, node }: ConnectionSource,
  onConnected: Connected,
  onFailure: () => void,
): void {
  const name = session.frame().world.cluster?.name ?? '.';
  tryToConnect({ session, node }, '.', onConnected, () =>
    tryToConnect({ session, node }, name, onConnected, onFailure),
  );
}

function tryToConnect(
  { session, node }: ConnectionSource,
  name: string,
  onConnected: Connected,
  onFailure: () => void,
): void {
  const { world } = session.frame();
  const from = findNodeByName(world, node);
  const attempt = from === undefined ? null : connectToCluster(world, from, name);
  if (attempt?.ok) onConnected(attempt.connection);
  else onFailure();
}

function ConfirmationBox({
  dialog,
  world,
  commands,
  onClose,
}: ClusterDialogProps & { dialog: Extract<DialogRequest, { kind: 'question' }> }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const { question, warnings } = dialog;
  return (
    <MessageBox
      kind="warning"
      title={t('desktop.console.cluster-administrator')}
      buttons={['yes', 'no']}
      defaultButton="no"
      onAnswer={(answer) => {
        onClose();
        if (answer === 'yes') commands.submit(dialog.command);
      }}
    >
      {warnings.map((warning) => (
        <p key={warning}>{warning}</p>
      ))}
      {dialog.command.type === 'upgradeVirtualServer' ? (
        <UpgradeSummary world={world} command={dialog.command} />
      ) : null}
      {question === null ? null : (
        <p>{t(`question.${question.key}`, { name: question.name, others: question.others.join(', ') })}</p>
      )}
      {question === null ? <p>{t('question.goOn')}</p> : null}
    </MessageBox>
  );
}

function CreatedBox({
  dialog,
  onClose,
}: {
  dialog: Extract<DialogRequest, { kind: 'created' }>;
  onClose: () => void;
}): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <MessageBox kind="info" title={t('desktop.console.cluster-administrator')} onAnswer={onClose}>
      {t(`created.${dialog.what}`, { name: dialog.name })}
    </MessageBox>
  );
}
