import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { findNodeByName } from '#domain/selectors';
import { MessageBox } from '#ui';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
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
  const { session, node, world, commands } = rest;
  const { t } = useTranslation('consoles-cluadmin');
  const title = t('desktop.console.cluster-administrator');
  const onClose = () => setDialog(null);
  const common = { ...rest, onClose };
  /** Connects to the first name that works, or closes the dialog if none does. */
  const connect = (...names: readonly string[]) => {
    const latest = session.frame().world;
    const from = findNodeByName(latest, node);
    const attempt = from && names.map((name) => connectToCluster(latest, from, name)).find(({ ok }) => ok);
    if (attempt?.ok) onConnected(attempt.connection);
    else onClose();
  };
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
      return <NewClusterWizard {...common} onFinished={() => connect('.')} />;
    case 'addNodes':
      // Add Nodes can run on a computer outside the cluster, which must connect by the cluster's name.
      return <AddNodesWizard {...common} onFinished={() => connect('.', world.cluster?.name ?? '.')} />;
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
    case 'question': {
      const { command, question, warnings } = dialog;
      return (
        <ConfirmationBox title={title} onConfirm={() => commands.submit(command)} onClose={onClose}>
          {warnings.map((warning) => (
            <p key={warning}>{warning}</p>
          ))}
          {command.type === 'upgradeVirtualServer' ? (
            <UpgradeSummary world={world} command={command} />
          ) : null}
          <p>
            {question === null
              ? t('question.goOn')
              : t(`question.${question.key}`, { name: question.name, others: question.others.join(', ') })}
          </p>
        </ConfirmationBox>
      );
    }
    case 'created':
      return (
        <MessageBox kind="info" title={title} onAnswer={onClose}>
          {t(`created.${dialog.what}`, { name: dialog.name })}
        </MessageBox>
      );
    default:
      return null;
  }
}
