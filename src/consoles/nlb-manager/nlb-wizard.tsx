import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { Wizard } from '#ui';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { useCommandWizard } from '../shared/use-command-wizard.tsx';
import { ConnectPage, HostParametersPage } from './host-pages.tsx';
import {
  addHostWizardSpec,
  buildCreateNlbClusterCommand,
  initialNlbWizardState,
  type NlbWizardPageId,
  nlbClusterWizardSpec,
} from './nlb-form.ts';
import { ClusterAddressesPage, NlbParametersPage } from './parameters-page.tsx';
import { PortRuleListEditor } from './port-rules.tsx';

export interface NlbWizardProps extends ConsoleDialogProps {
  /** Whether to create a cluster with its first host or add a host to the existing cluster. */
  readonly kind: 'cluster' | 'host';
  readonly world: World;
}

/** NLB Manager's New Cluster or Add Host wizard. */
export function NlbWizard({ kind, world, commands, onClose }: NlbWizardProps): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const spec = kind === 'cluster' ? nlbClusterWizardSpec : addHostWizardSpec;
  const first: NlbWizardPageId = kind === 'cluster' ? 'parameters' : 'connect';
  const wizard = useCommandWizard(
    spec,
    () => initialNlbWizardState(world, first),
    () => 'host',
    commands,
  );
  const { draft } = wizard;
  const { fields, change } = draft;
  const contents: Readonly<Record<NlbWizardPageId, ReactNode>> = {
    parameters: <NlbParametersPage {...draft} />,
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
    connect: <ConnectPage world={world} {...draft} />,
    host: <HostParametersPage world={world} {...draft} />,
  };
  const pages = spec.getPages(fields).map((id) =>
    wizard.withValidation({
      id,
      title: t(`page.${id}`),
      subtitle: t(`pageSub.${id}`),
      content: contents[id],
    }),
  );
  return (
    <Wizard
      title={t(kind === 'cluster' ? 'wizard.newCluster' : 'wizard.addHost')}
      pages={pages}
      pageId={wizard.page}
      onPageChange={wizard.goTo}
      onFinish={() => wizard.submit() && onClose()}
      onCancel={onClose}
    />
  );
}
