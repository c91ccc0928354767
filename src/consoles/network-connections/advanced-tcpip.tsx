import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Verdict } from '#domain';
import { CheckBox, ListBox, PropertySheet, RadioGroup } from '#ui';
import { IpSettingsTab } from './ip-settings.tsx';
import { buildConfigureConnectionCommand, type TcpipForm } from './tcpip-form.ts';
import { WinsServerEditor } from './wins-servers.tsx';

export interface AdvancedTcpipDialogProps {
  readonly form: TcpipForm;
  /** Returns the engine's verdict on the proposed settings. */
  readonly validate: (form: TcpipForm) => Verdict;
  /** Returns the engine's verdict on a proposed WINS server address. */
  readonly validateWins: (server: string) => Verdict;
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
  const [draft, setDraft] = useState(form);
  return (
    <PropertySheet
      title={t('network.advanced.title')}
      onOk={() => onOk(draft)}
      onCancel={onCancel}
      tabs={[
        {
          id: 'ip',
          label: t('network.ipSettings.tab'),
          content: <IpSettingsTab form={draft} validate={validate} onChange={setDraft} />,
        },
        {
          id: 'dns',
          label: t('network.advanced.dns'),
          content: <DnsSettings form={draft} onChange={setDraft} />,
        },
        {
          id: 'wins',
          label: t('network.advanced.wins'),
          content: (
            <div className="k-stack">
              <WinsServerEditor
                servers={draft.wins}
                validate={validateWins}
                onChange={(wins) => setDraft({ ...draft, wins })}
              />
              <RadioGroup
                label={t('network.advanced.netbios')}
                value={draft.netbios ? 'on' : 'off'}
                onChange={(value) => setDraft({ ...draft, netbios: value === 'on' })}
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

function DnsSettings(props: {
  readonly form: TcpipForm;
  readonly onChange: (form: TcpipForm) => void;
}): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { form, onChange } = props;
  const servers = buildConfigureConnectionCommand(form, '', '').dns;
  return (
    <div className="k-stack">
      <p>{t('network.advanced.dnsIntro')}</p>
      <ListBox
        label={t('network.advanced.servers')}
        options={servers.map((server) => ({ id: server, label: server }))}
        selectedIds={[]}
        onSelect={() => {}}
        emptyText={t('network.advanced.noServers')}
        rows={3}
      />
      <CheckBox
        isChecked={form.registerInDns}
        onChange={(registerInDns) => onChange({ ...form, registerInDns })}
      >
        {t('network.advanced.register')}
      </CheckBox>
      <p className="k-note">{t('network.advanced.registerHelp')}</p>
    </div>
  );
}
