import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Verdict } from '#domain';
import { GroupBox, IpAddressField } from '#ui';
import { IpAddressListEditor } from '../shared/address-list.tsx';
import { listStaticAddresses, type TcpipForm, withAddresses } from './tcpip-form.ts';

export interface IpSettingsTabProps {
  readonly form: TcpipForm;
  /** Returns the engine's verdict on the proposed settings. */
  readonly validate: (form: TcpipForm) => Verdict;
  readonly onChange: (form: TcpipForm) => void;
}

/** The IP Settings tab, which edits all of a connection's addresses and its default gateway. */
export function IpSettingsTab({ form, validate, onChange }: IpSettingsTabProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <div className="k-stack">
      <GroupBox label={t('network.ipSettings.addresses')}>
        <IpAddressListEditor
          label={t('network.ipSettings.list')}
          addresses={listStaticAddresses(form)}
          validate={(addresses) => validate(withAddresses(form, addresses))}
          onChange={(addresses) => onChange(withAddresses(form, addresses))}
          blocked={form.isAutomatic ? t('network.ipSettings.automatic') : undefined}
        />
      </GroupBox>
      <IpAddressField
        label={t('network.tcpip.gateway')}
        labelPlacement="side"
        value={form.isAutomatic ? '' : form.gateway}
        onChange={(gateway) => onChange({ ...form, gateway })}
        isDisabled={form.isAutomatic}
      />
    </div>
  );
}
