import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { describeStaticAddress } from '#content';
import type { ComputerNode } from '#domain';
import { translate } from '#i18n';
import { Button, ListBox, TextField, useRetainedState } from '#ui';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { AdapterProperties } from './adapter-properties.tsx';
import type { ConnectionRow } from './connection-list.ts';
import {
  buildConfigureConnectionCommand,
  createTcpipForm,
  differsFromAdapter,
  type TcpipForm,
} from './tcpip-form.ts';
import { TcpipProperties } from './tcpip-properties.tsx';

export interface ConnectionPropertiesProps extends ConsoleDialogProps {
  readonly computer: ComputerNode;
  readonly row: ConnectionRow;
}

const items = ['client', 'sharing', 'tcpip'] as const;

/** A connection's property sheet. OK submits all settings in a single command. */
export function ConnectionProperties(props: ConnectionPropertiesProps): ReactNode {
  const { computer, row, commands, onClose } = props;
  const { t } = useTranslation('consoles-windows');
  const [form, setForm] = useRetainedState<TcpipForm>('connection.form', () => createTcpipForm(row.nic));
  const [selected, setSelected] = useState<readonly string[]>(['tcpip']);
  const [isTcpip, setTcpip] = useRetainedState('connection.isTcpip', false);
  const commandFor = (settings: TcpipForm) =>
    buildConfigureConnectionCommand(settings, computer.name, row.adapter);
  const isChanged = differsFromAdapter(form, row.nic);
  const canOpen = selected.includes('tcpip');
  return (
    <>
      <CommandSheet
        title={t('network.properties.title', { name: row.nic.name })}
        validation="onSubmit"
        commands={commands}
        changes={isChanged ? [commandFor(form)] : []}
        onClose={onClose}
        tabs={[
          {
            id: 'general',
            label: t('network.properties.tab'),
            content: (
              <div className="k-stack">
                <AdapterField {...props} />
                <ListBox
                  label={t('network.properties.items')}
                  options={items.map((id) => ({ id, label: t(`network.properties.item.${id}`) }))}
                  selectedIds={selected}
                  onSelect={setSelected}
                  onOpen={(id) => id === 'tcpip' && setTcpip(true)}
                  rows={4}
                />
                <div className="k-end">
                  <Button isDisabled={!canOpen} onPress={() => setTcpip(true)}>
                    {t('network.properties.tcpipProperties')}
                  </Button>
                </div>
                <p className="k-note">
                  {form.isAutomatic
                    ? t('network.properties.summaryAutomatic')
                    : describeStaticAddress(form, translate)}
                  {isChanged ? ` ${t('network.properties.pending')}` : ''}
                </p>
              </div>
            ),
          },
        ]}
      />
      {isTcpip ? (
        <TcpipProperties
          form={form}
          validate={(settings) => commands.query(commandFor(settings))}
          onOk={(next) => {
            setForm(next);
            setTcpip(false);
          }}
          onCancel={() => setTcpip(false)}
        />
      ) : null}
    </>
  );
}

/** Names the connection's adapter and opens its properties. */
function AdapterField({ computer, row, commands }: ConnectionPropertiesProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const [isOpen, setOpen] = useState(false);
  const device = t(row.isTeam ? 'network.teamDevice' : 'network.device', { port: row.portLabel });
  return (
    <div className="k-pair">
      <TextField label={t('network.properties.connectUsing')} value={device} isReadOnly />
      <Button onPress={() => setOpen(true)}>{t('network.adapter.configure')}</Button>
      {isOpen ? (
        <AdapterProperties
          computer={computer}
          device={device}
          commands={commands}
          onClose={() => setOpen(false)}
        />
      ) : null}
    </div>
  );
}
