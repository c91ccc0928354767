import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandOf, ExchangeVirtualServer, MailProtocol, World } from '#domain';
import { getEvsIpAddress, protocolSettings } from '#domain/selectors';
import { CheckBox, GroupBox, PropertySheet, Select, TextField } from '#ui';
import { HostHeadersButton } from '../shared/host-headers-button.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { useManagerFormatters } from './manager-labels.ts';
import { SslSettingsPage } from './ssl-settings-page.tsx';
import { RejectionOrWarnings } from './warning-notes.tsx';

export interface ProtocolSheetProps {
  readonly evs: ExchangeVirtualServer;
  readonly protocol: MailProtocol;
  readonly world: World;
  readonly node: string;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** The default log folder in Windows, which is on the node's local disk (E-73). */
const DEFAULT_LOG_DIRECTORY = 'C:\\WINDOWS\\System32\\LogFiles';

/** A protocol virtual server's properties: IP address, logging, SSL and host headers (E-73 to E-75, I-46). */
export function ProtocolSheet(props: ProtocolSheetProps): ReactNode {
  const { evs, protocol, world, node, commands, onClose } = props;
  const { t } = useTranslation('consoles-esm');
  const texts = useManagerFormatters();
  const form = useProtocolForm(props);
  const { command, isAddressChanged, isSslChanged, isLogChanged } = form;
  const isChanged =
    isAddressChanged || isLogChanged || isSslChanged || form.areHostHeadersChanged || form.isFormsChanged;
  const verdict = commands.query(command);
  const apply = () => !isChanged || commands.submit(command).ok;
  const accessTab = {
    id: 'access',
    label: t('protocolSheet.access'),
    content: (
      <SslSettingsPage
        evs={evs}
        world={world}
        node={node}
        commands={commands}
        requiresSsl={form.requiresSsl}
        onChange={form.setRequiresSsl}
      >
        <RejectionOrWarnings verdict={verdict} isShown={isSslChanged} />
      </SslSettingsPage>
    ),
  };
  return (
    <PropertySheet
      title={t('protocolSheet.title', { protocol: texts.protocol(protocol), server: evs.name })}
      width={30}
      onOk={() => apply() && onClose()}
      onCancel={onClose}
      onApply={apply}
      canApply={isChanged}
      canOk={!isChanged || verdict.ok}
      blockedReason={getRejectionMessage(verdict)}
      tabs={[
        {
          id: 'general',
          label: t('general'),
          content: (
            <GeneralPage {...props} form={form}>
              <RejectionOrWarnings verdict={verdict} isShown={isAddressChanged || isLogChanged} />
            </GeneralPage>
          ),
        },
        ...(protocol === 'http'
          ? [
              accessTab,
              {
                id: 'settings',
                label: t('protocolSheet.settings'),
                content: (
                  <SettingsPage {...props} form={form}>
                    <RejectionOrWarnings verdict={verdict} isShown={form.isFormsChanged} />
                  </SettingsPage>
                ),
              },
            ]
          : []),
      ]}
    />
  );
}

/** Holds the sheet's unsaved values and builds a command that contains only the changed ones. */
function useProtocolForm({ evs, protocol, node }: ProtocolSheetProps) {
  const saved = protocolSettings(evs, protocol);
  const [unassigned, setUnassigned] = useState(saved.unassigned === true);
  const [requiresSsl, setRequiresSsl] = useState(saved.requireSsl === true);
  const [usesForms, setUsesForms] = useState(saved.formsAuthentication === true);
  const isFormsChanged = usesForms !== (saved.formsAuthentication === true);
  // The log folder is null if logging is disabled.
  const [log, setLog] = useState<string | null>(saved.logDirectory ?? null);
  const [hostHeaders, setHostHeaders] = useState(saved.hostHeaders ?? []);
  const areHostHeadersChanged = hostHeaders.join() !== (saved.hostHeaders ?? []).join();
  const isAddressChanged = unassigned !== (saved.unassigned === true);
  const isSslChanged = requiresSsl !== (saved.requireSsl === true);
  const isLogChanged = (log?.trim() ?? null) !== (saved.logDirectory ?? null);
  const command: CommandOf<'setProtocolProperties'> = {
    type: 'setProtocolProperties',
    node,
    server: evs.name,
    protocol,
    ...(isAddressChanged ? { unassigned } : {}),
    ...(areHostHeadersChanged ? { hostHeaders: [...hostHeaders] } : {}),
    ...(isSslChanged ? { requireSsl: requiresSsl } : {}),
    ...(isFormsChanged ? { formsAuthentication: usesForms } : {}),
    ...(isLogChanged ? { logDirectory: log?.trim() ?? null } : {}),
  };
  return {
    unassigned,
    setUnassigned,
    requiresSsl,
    setRequiresSsl,
    usesForms,
    setUsesForms,
    isFormsChanged,
    log,
    setLog,
    hostHeaders,
    setHostHeaders,
    areHostHeadersChanged,
    isAddressChanged,
    isSslChanged,
    isLogChanged,
    command,
  };
}

interface PageProps extends ProtocolSheetProps {
  readonly form: ReturnType<typeof useProtocolForm>;
  readonly children: ReactNode;
}

/** The HTTP virtual server's Settings tab (J-37). */
function SettingsPage({ form, children }: PageProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  return (
    <div className="k-stack">
      <GroupBox label={t('protocolSheet.owa')}>
        <CheckBox isChecked={form.usesForms} onChange={form.setUsesForms}>
          {t('protocolSheet.forms')}
        </CheckBox>
      </GroupBox>
      <p className="k-note">{t('protocolSheet.formsNote')}</p>
      {children}
    </div>
  );
}

function GeneralPage(props: PageProps): ReactNode {
  const { evs, protocol, world, commands, form, children } = props;
  const { unassigned, setUnassigned, log, setLog } = form;
  const { t } = useTranslation('consoles-esm');
  return (
    <div className="k-stack">
      <Select
        label={t('protocolSheet.address')}
        value={unassigned ? 'all' : 'own'}
        onChange={(id) => setUnassigned(id === 'all')}
        options={[
          { id: 'all', label: t('binding.all') },
          { id: 'own', label: getEvsIpAddress(world, evs) },
        ]}
      />
      {protocol === 'smtp' ? (
        <GroupBox label={t('protocolSheet.log')}>
          <div className="k-stack">
            <CheckBox isChecked={log !== null} onChange={(on) => setLog(on ? DEFAULT_LOG_DIRECTORY : null)}>
              {t('protocolSheet.enable')}
            </CheckBox>
            <TextField
              label={t('protocolSheet.directory')}
              value={log ?? ''}
              onChange={setLog}
              isDisabled={log === null}
              description={t('protocolSheet.directoryNote', { path: `${evs.dataDirectory}\\Logs` })}
            />
          </div>
        </GroupBox>
      ) : null}
      <p className="k-note">{t('protocolSheet.next')}</p>
      {protocol === 'http' ? (
        <HostHeadersButton
          networkName={evs.name}
          hostHeaders={form.hostHeaders}
          validate={(hostHeaders) => commands.query({ ...form.command, hostHeaders })}
          onChange={form.setHostHeaders}
        />
      ) : null}
      {children}
    </div>
  );
}
