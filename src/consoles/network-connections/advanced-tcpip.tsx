import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandResult } from '#domain';
import { CheckBox, GroupBox, IpAddressField, ListBox, PropertySheet, RadioGroup } from '#ui';
import { IpAddressListEditor } from '../shared/address-list.tsx';
import { useDraft } from '../shared/draft.ts';
import {
  buildConfigureConnectionCommand,
  listStaticAddresses,
  type TcpipForm,
  withAddresses,
} from './tcpip-form.ts';
import { WinsServerEditor } from './wins-servers.tsx';

export interface AdvancedTcpipDialogProps {
  readonly form: TcpipForm;
  /** Asks the engine to validate the proposed settings. */
  readonly validate: (form: TcpipForm) => CommandResult;
  /** Asks the engine to validate a proposed WINS server address. */
  readonly validateWins: (server: string) => CommandResult;
  readonly onOk: (form: TcpipForm) => void;
  readonly onCancel: () => void;
}

/** The Advanced TCP/IP Settings dialog: IP addresses, DNS registration (W-32), WINS and NetBIOS (W-33). */
export function AdvancedTcpipDialog({
  form,
  validate,
  validateWins,
  onOk,
  onCancel,
}: AdvancedTcpipDialogProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { fields: draft, change, bind, bindCheckBox } = useDraft(form);
  const dnsServers = buildConfigureConnectionCommand(draft, '', '').dns;
  return (
    <PropertySheet
      title={t('network.advanced.title')}
      onOk={() => onOk(draft)}
      onCancel={onCancel}
      tabs={[
        {
          id: 'ip',
          label: t('network.ipSettings.tab'),
          content: (
            <div className="k-stack">
              <GroupBox label={t('network.ipSettings.addresses')}>
                <IpAddressListEditor
                  label={t('network.ipSettings.list')}
                  addresses={listStaticAddresses(draft)}
                  validate={(addresses) => validate(withAddresses(draft, addresses))}
                  onChange={(addresses) => change(withAddresses(draft, addresses))}
                  blocked={draft.isAutomatic ? t('network.ipSettings.automatic') : undefined}
                />
              </GroupBox>
              <IpAddressField
                label={t('network.tcpip.gateway')}
                labelPlacement="side"
                value={draft.isAutomatic ? '' : draft.gateway}
                onChange={(gateway) => change({ gateway })}
                isDisabled={draft.isAutomatic}
              />
            </div>
          ),
        },
        {
          id: 'dns',
          label: t('network.advanced.dns'),
          content: (
            <div className="k-stack">
              <p>{t('network.advanced.dnsIntro')}</p>
              <ListBox
                label={t('network.advanced.servers')}
                options={dnsServers.map((server) => ({ id: server, label: server }))}
                selectedIds={[]}
                onSelect={() => {}}
                emptyText={t('network.advanced.noServers')}
                rows={3}
              />
              <CheckBox {...bindCheckBox('registerInDns')}>{t('network.advanced.register')}</CheckBox>
              <p className="k-note">{t('network.advanced.registerHelp')}</p>
            </div>
          ),
        },
        {
          id: 'wins',
          label: t('network.advanced.wins'),
          content: (
            <div className="k-stack">
              <WinsServerEditor {...bind('wins')} validate={validateWins} />
              <RadioGroup
                label={t('network.advanced.netbios')}
                value={draft.netbios ? 'on' : 'off'}
                onChange={(value) => change({ netbios: value === 'on' })}
                options={[
                  { id: 'on', label: t('network.advanced.netbiosOn') },
                  { id: 'off', label: t('network.advanced.netbiosOff') },
                ]}
              />
            </div>
          ),
        },
      ]}
    />
  );
}
