import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { BoundAddress, Command, NlbCluster, NlbMode, NlbPortRule } from '#domain';
import { nlbMacAddress } from '#domain/selectors';
import { PropertySheet, TextField } from '#ui';
import { getRejectionMessage, warningTexts } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { WarningList } from '../shared/warning-list.tsx';
import { ClusterAddressesPage, OperationModeField } from './parameters-page.tsx';
import { PortRuleListEditor } from './port-rules.tsx';

export interface NlbClusterSheetProps {
  readonly nlb: NlbCluster;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** The NLB Cluster Properties sheet. It edits the operation mode, additional IP addresses and port rules. */
export function NlbClusterSheet({ nlb, commands, onClose }: NlbClusterSheetProps): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const before = nlb.moreAddresses ?? [];
  const [mode, setMode] = useState(nlb.mode);
  const [rules, setRules] = useState<readonly NlbPortRule[]>(nlb.rules);
  const [moreAddresses, setMoreAddresses] = useState<readonly BoundAddress[]>(before);
  // Saving also overwrites any host's mismatched rules with the cluster's rules (B-20).
  const mustSaveRules = rules !== nlb.rules || nlb.hosts.some((host) => host.rules !== undefined);
  const addressesWith = (more: readonly BoundAddress[]): Command => ({
    type: 'setNlbAddresses',
    moreAddresses: [...more],
  });
  const changes: readonly Command[] = [
    ...(JSON.stringify(moreAddresses) === JSON.stringify(before) ? [] : [addressesWith(moreAddresses)]),
    ...(mustSaveRules ? [{ type: 'setNlbPortRules' as const, rules: [...rules] }] : []),
    ...(mode === nlb.mode ? [] : [{ type: 'setNlbMode' as const, mode }]),
  ];
  const rejection = changes.map(commands.query).find(({ ok }) => !ok);
  const errorText = rejection === undefined ? undefined : getRejectionMessage(rejection);
  return (
    <PropertySheet
      title={t('properties.title', { nlb: nlb.name })}
      width={34}
      canOk={rejection === undefined}
      blockedReason={errorText}
      onOk={() => changes.every((command) => commands.submit(command).ok) && onClose()}
      onCancel={onClose}
      tabs={[
        {
          id: 'parameters',
          label: t('page.parameters'),
          content: <Parameters nlb={nlb} commands={commands} mode={mode} onModeChange={setMode} />,
        },
        {
          id: 'addresses',
          label: t('page.addresses'),
          content: (
            <ClusterAddressesPage
              first={{ address: nlb.address, mask: nlb.mask }}
              moreAddresses={moreAddresses}
              validate={(more) => commands.query(addressesWith(more))}
              onChange={setMoreAddresses}
            />
          ),
        },
        {
          id: 'rules',
          label: t('page.rules'),
          content: (
            <div className="k-stack">
              <PortRuleListEditor rules={rules} onChange={setRules} />
              <p className="k-verdict" role="status">
                {errorText}
              </p>
            </div>
          ),
        },
      ]}
    />
  );
}

interface ParametersProps extends Omit<NlbClusterSheetProps, 'onClose'> {
  readonly mode: NlbMode;
  readonly onModeChange: (mode: NlbMode) => void;
}

function Parameters({ nlb, commands, mode, onModeChange }: ParametersProps): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const facts = [
    [t('parameters.address'), nlb.address],
    [t('parameters.mask'), nlb.mask],
    [t('parameters.name'), nlb.name],
    [t('parameters.macAddress'), nlbMacAddress({ address: nlb.address, mode })],
  ] as const;
  return (
    <div className="k-stack">
      {facts.map(([name, value]) => (
        <TextField key={name} label={name} labelPlacement="side" value={value} isReadOnly />
      ))}
      <OperationModeField mode={mode} onChange={onModeChange} />
      <div role="status">
        <WarningList texts={warningTexts(commands.query({ type: 'setNlbMode', mode }))} />
      </div>
    </div>
  );
}
