import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { Wizard, WizardError, type WizardPage } from '#ui';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { useWizardMachine } from '../shared/use-wizard-machine.ts';
import { ConnectPage, HostParametersPage } from './host-pages.tsx';
import {
  addHostWizardSpec,
  buildAddNlbHostCommand,
  buildCreateNlbClusterCommand,
  initialNlbWizardState,
  type NlbWizardPageId,
  nlbClusterWizardSpec,
} from './nlb-form.ts';
import { ClusterAddressesPage, NlbParametersPage } from './parameters-page.tsx';
import { PortRuleListEditor } from './port-rules.tsx';

export interface NlbWizardProps {
  /** Whether to create a cluster with its first host or add a host to the existing cluster. */
  readonly kind: 'cluster' | 'host';
  readonly world: World;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** NLB Manager's New Cluster or Add Host wizard. */
export function NlbWizard({ kind, world, commands, onClose }: NlbWizardProps): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const spec = kind === 'cluster' ? nlbClusterWizardSpec : addHostWizardSpec;
  const first: NlbWizardPageId = kind === 'cluster' ? 'parameters' : 'connect';
  const wizard = useWizardMachine(
    spec,
    () => initialNlbWizardState(world, first),
    () => 'host' as NlbWizardPageId,
    commands.query,
  );
  const { fields, change, gate } = wizard;
  const contents: Readonly<Record<NlbWizardPageId, ReactNode>> = {
    parameters: <NlbParametersPage fields={fields} change={change} />,
    addresses: (
      <ClusterAddressesPage
        first={{ address: fields.address, mask: fields.mask }}
        moreAddresses={fields.moreAddresses}
        validate={(moreAddresses) =>
          commands.query(buildCreateNlbClusterCommand({ ...fields, moreAddresses }))
        }
        onChange={(moreAddresses) => change({ moreAddresses })}
      />
    ),
    rules: <PortRuleListEditor rules={fields.rules} onChange={(rules) => change({ rules })} />,
    connect: <ConnectPage world={world} fields={fields} change={change} />,
    host: <HostParametersPage world={world} fields={fields} change={change} />,
  };
  const pages = spec.getPages(fields).map(
    (id): WizardPage => ({
      id,
      title: t(`page.${id}`),
      subtitle: t(`pageSub.${id}`),
      content: (
        <>
          {contents[id]}
          <WizardError reason={gate(id).nextDisabledReason} />
        </>
      ),
      ...gate(id),
    }),
  );
  const finish = () => {
    const command =
      kind === 'cluster' ? buildCreateNlbClusterCommand(fields) : buildAddNlbHostCommand(fields);
    if (commands.submit(command).ok) onClose();
  };
  return (
    <Wizard
      title={t(kind === 'cluster' ? 'wizard.newCluster' : 'wizard.addHost')}
      pages={pages}
      pageId={wizard.page}
      onPageChange={(page) => wizard.goTo(page as NlbWizardPageId)}
      onFinish={finish}
      onCancel={onClose}
    />
  );
}
