import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { findManagedNode } from '#session';
import { MessageBox } from '#ui';
import { ConfirmationBox } from '../../shared/confirmation-box.tsx';
import type { ManagerDialogProps } from '../dialog-props.ts';
import type { DialogRequest } from '../model/dialog-request.ts';
import { AddNodeWizard, CreateClusterWizard } from '../wizards/create-cluster-wizard.tsx';
import { QuorumWizard } from '../wizards/quorum-wizard.tsx';
import { RoleWizard } from '../wizards/role-wizard.tsx';
import { ValidateWizard } from '../wizards/validate-wizard.tsx';
import { ChoiceDialog, ConnectDialog } from './choice-dialogs.tsx';
import { PropertiesSheet } from './property-sheets.tsx';
import { RemoteDesktop } from './remote-desktop.tsx';
import { DependencyReport, ValidationReportDialog } from './reports.tsx';

/** The dialogs that read or change the configuration of a running cluster. */
function needsConnection(request: DialogRequest): boolean {
  if (request.kind === 'choose') return request.choice.kind !== 'forceStart';
  if (request.kind === 'confirm') return request.question !== 'clearQuarantine';
  return ['addNode', 'quorum', 'role', 'dependencies', 'properties'].includes(request.kind);
}

export function ManagerDialog({
  request,
  ...props
}: ManagerDialogProps & { request: DialogRequest }): ReactNode {
  const { t } = useTranslation('consoles-failover');
  const title = t('page.overview');
  if (needsConnection(request) && findManagedNode(props.world) === undefined)
    return (
      <MessageBox kind="error" title={title} onAnswer={props.onClose}>
        {t('problem.disconnected')}
      </MessageBox>
    );
  switch (request.kind) {
    case 'validate':
      return <ValidateWizard {...props} nodes={request.nodes} next={request.next} />;
    case 'create':
      return <CreateClusterWizard {...props} nodes={request.nodes} />;
    case 'addNode':
      return <AddNodeWizard {...props} nodes={request.nodes} />;
    case 'quorum':
      return <QuorumWizard {...props} />;
    case 'role':
      return <RoleWizard {...props} />;
    case 'connect':
      return <ConnectDialog {...props} />;
    case 'choose':
      return <ChoiceDialog {...props} choice={request.choice} />;
    case 'remoteDesktop':
      return <RemoteDesktop {...props} node={request.node} />;
    case 'report':
      return <ValidationReportDialog {...props} />;
    case 'dependencies':
      return <DependencyReport {...props} group={request.group} />;
    case 'properties':
      return <PropertiesSheet {...props} object={request.object} />;
    case 'notSimulated':
      return (
        <MessageBox kind="info" title={title} onAnswer={props.onClose}>
          {t(`notSimulated.${request.feature}`)}
        </MessageBox>
      );
    case 'confirm':
      return (
        <ConfirmationBox
          title={title}
          onClose={props.onClose}
          onConfirm={() => props.commands.run(request.task)}
        >
          {t(`question.${request.question}`, { name: request.name })}
        </ConfirmationBox>
      );
  }
}
