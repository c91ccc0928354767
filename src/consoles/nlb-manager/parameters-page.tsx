import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { BoundAddress, CommandResult, NlbMode } from '#domain';
import { GroupBox, IpAddressField, RadioGroup, TextField } from '#ui';
import { IpAddressListEditor } from '../shared/address-list.tsx';
import type { Draft } from '../shared/draft.ts';
import type { NlbFields } from './nlb-form.ts';

const modes = ['unicast', 'multicast', 'igmp'] as const satisfies readonly NlbMode[];

/** The Cluster Parameters page: cluster IP address, full Internet name and operation mode (B-18). */
export function NlbParametersPage({ fields, change, bind }: Draft<NlbFields>): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  return (
    <div className="k-stack">
      <GroupBox label={t('parameters.configuration')}>
        <div className="k-stack">
          <IpAddressField label={t('parameters.address')} labelPlacement="side" {...bind('address')} />
          <IpAddressField label={t('parameters.mask')} labelPlacement="side" {...bind('mask')} />
          <TextField label={t('parameters.name')} labelPlacement="side" {...bind('name')} />
        </div>
      </GroupBox>
      <OperationModeField mode={fields.mode} onChange={(mode) => change({ mode })} />
    </div>
  );
}

/** Selects the cluster operation mode (B-18). */
export function OperationModeField(props: {
  readonly mode: NlbMode;
  readonly onChange: (mode: NlbMode) => void;
}): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  return (
    <RadioGroup
      label={t('parameters.mode')}
      value={props.mode}
      onChange={props.onChange}
      options={modes.map((id) => ({ id, label: t(`mode.${id}`), description: t(`modeMeaning.${id}`) }))}
    />
  );
}

export interface ClusterAddressesPageProps {
  /** The primary cluster IP address, which is set on the Cluster Parameters page. */
  readonly first: BoundAddress;
  readonly moreAddresses: readonly BoundAddress[];
  readonly validate: (moreAddresses: readonly BoundAddress[]) => CommandResult;
  readonly onChange: (moreAddresses: readonly BoundAddress[]) => void;
}

/** The Cluster IP Addresses page, which edits the additional addresses that all NLB hosts share. */
export function ClusterAddressesPage({
  first,
  moreAddresses,
  validate,
  onChange,
}: ClusterAddressesPageProps): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  return (
    <IpAddressListEditor
      label={t('addresses.intro')}
      addresses={[first, ...moreAddresses]}
      validate={(addresses) => validate(addresses.slice(1))}
      onChange={(addresses) => onChange(addresses.slice(1))}
      firstBlocked={t('addresses.first')}
    />
  );
}
