import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { BoundAddress, Command, NlbCluster } from '#domain';
import { nlbMacAddress } from '#domain/selectors';
import { TextField } from '#ui';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { warningTexts } from '../shared/reason-text.ts';
import { getBlockedReason } from '../shared/submission.ts';
import { WarningList } from '../shared/warning-list.tsx';
import type { NlbFields } from './nlb-form.ts';
import { ClusterAddressesPage, OperationModeField } from './parameters-page.tsx';
import { PortRuleListEditor } from './port-rules.tsx';

export interface NlbClusterSheetProps extends ConsoleDialogProps {
  readonly nlb: NlbCluster;
}

/** The NLB Cluster Properties sheet. It edits the operation mode, additional IP addresses and port rules. */
export function NlbClusterSheet({ nlb, commands, onClose }: NlbClusterSheetProps): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const before = nlb.moreAddresses ?? [];
  const { fields, change } = useDraft<Pick<NlbFields, 'mode' | 'rules' | 'moreAddresses'>>({
    mode: nlb.mode,
    rules: nlb.rules,
    moreAddresses: before,
  });
  const { mode, rules, moreAddresses } = fields;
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
  const facts = [
    [t('parameters.address'), nlb.address],
    [t('parameters.mask'), nlb.mask],
    [t('parameters.name'), nlb.name],
    [t('parameters.macAddress'), nlbMacAddress({ address: nlb.address, mode })],
  ] as const;
  return (
    <CommandSheet
      title={t('properties.title', { nlb: nlb.name })}
      width={34}
      commands={commands}
      changes={changes}
      onClose={onClose}
      tabs={[
        {
          id: 'parameters',
          label: t('page.parameters'),
          content: (
            <div className="k-stack">
              {facts.map(([name, value]) => (
                <TextField key={name} label={name} labelPlacement="side" value={value} isReadOnly />
              ))}
              <OperationModeField mode={mode} onChange={(next) => change({ mode: next })} />
              <div role="status">
                <WarningList texts={warningTexts(commands.query({ type: 'setNlbMode', mode }))} />
              </div>
            </div>
          ),
        },
        {
          id: 'addresses',
          label: t('page.addresses'),
          content: (
            <ClusterAddressesPage
              first={{ address: nlb.address, mask: nlb.mask }}
              moreAddresses={moreAddresses}
              validate={(more) => commands.query(addressesWith(more))}
              onChange={(more) => change({ moreAddresses: more })}
            />
          ),
        },
        {
          id: 'rules',
          label: t('page.rules'),
          content: (
            <div className="k-stack">
              <PortRuleListEditor rules={rules} onChange={(next) => change({ rules: next })} />
              <p className="k-validation" role="status">
                {getBlockedReason({ commands, changes })}
              </p>
            </div>
          ),
        },
      ]}
    />
  );
}
