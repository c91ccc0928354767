import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExchangeVirtualServer, MailProtocol, World } from '#domain';
import { getEvsIpAddress, protocolSettings } from '#domain/selectors';
import { CheckBox, GroupBox, Select, TextField } from '#ui';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { HostHeadersButton } from '../shared/host-headers-button.tsx';
import { useManagerFormatters } from './manager-labels.ts';
import { SslSettingsPage } from './ssl-settings-page.tsx';
import { RejectionOrWarnings } from './warning-notes.tsx';

export interface ProtocolSheetProps extends ConsoleDialogProps {
  readonly evs: ExchangeVirtualServer;
  readonly protocol: MailProtocol;
  readonly world: World;
  readonly node: string;
}

/** The default log folder in Windows, which is on the node's local disk (E-73). */
const DEFAULT_LOG_DIRECTORY = 'C:\\WINDOWS\\System32\\LogFiles';

/** A protocol virtual server's properties: IP address, logging, SSL and host headers (E-73 to E-75, I-46). */
export function ProtocolSheet({
  evs,
  protocol,
  world,
  node,
  commands,
  onClose,
}: ProtocolSheetProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const texts = useManagerFormatters();
  const saved = getProtocolFields(evs, protocol);
  const { fields, change, bind, bindCheckBox } = useDraft(saved);
  const edits = getEdits(saved, fields);
  const command = { type: 'setProtocolProperties', node, server: evs.name, protocol, ...edits } as const;
  const result = commands.query(command);
  const general = (
    <div className="k-stack">
      <Select
        label={t('protocolSheet.address')}
        value={fields.unassigned ? 'all' : 'own'}
        onChange={(id) => change({ unassigned: id === 'all' })}
        options={[
          { id: 'all', label: t('binding.all') },
          { id: 'own', label: getEvsIpAddress(world, evs) },
        ]}
      />
      {protocol === 'smtp' ? (
        <GroupBox label={t('protocolSheet.log')}>
          <div className="k-stack">
            <CheckBox
              isChecked={fields.logDirectory !== null}
              onChange={(isOn) => change({ logDirectory: isOn ? DEFAULT_LOG_DIRECTORY : null })}
            >
              {t('protocolSheet.enable')}
            </CheckBox>
            <TextField
              label={t('protocolSheet.directory')}
              {...bind('logDirectory')}
              value={fields.logDirectory ?? ''}
              isDisabled={fields.logDirectory === null}
              description={t('protocolSheet.directoryNote', { path: `${evs.dataDirectory}\\Logs` })}
            />
          </div>
        </GroupBox>
      ) : null}
      <p className="k-note">{t('protocolSheet.next')}</p>
      {protocol === 'http' ? (
        <HostHeadersButton
          networkName={evs.name}
          hostHeaders={fields.hostHeaders}
          validate={(hostHeaders) => commands.query({ ...command, hostHeaders })}
          onChange={(hostHeaders) => change({ hostHeaders })}
        />
      ) : null}
      <RejectionOrWarnings result={result} isShown={'unassigned' in edits || 'logDirectory' in edits} />
    </div>
  );
  const httpTabs = [
    {
      id: 'access',
      label: t('protocolSheet.access'),
      content: (
        <SslSettingsPage
          evs={evs}
          world={world}
          requiresSsl={fields.requireSsl}
          onChange={(requireSsl) => change({ requireSsl })}
        >
          <RejectionOrWarnings result={result} isShown={'requireSsl' in edits} />
        </SslSettingsPage>
      ),
    },
    {
      id: 'settings',
      label: t('protocolSheet.settings'),
      content: (
        <div className="k-stack">
          <GroupBox label={t('protocolSheet.owa')}>
            <CheckBox {...bindCheckBox('formsAuthentication')}>{t('protocolSheet.forms')}</CheckBox>
          </GroupBox>
          <p className="k-note">{t('protocolSheet.formsNote')}</p>
          <RejectionOrWarnings result={result} isShown={'formsAuthentication' in edits} />
        </div>
      ),
    },
  ];
  return (
    <CommandSheet
      title={t('protocolSheet.title', { protocol: texts.protocol(protocol), server: evs.name })}
      width={30}
      hasApply
      commands={commands}
      changes={Object.keys(edits).length === 0 ? [] : [command]}
      onClose={onClose}
      tabs={[
        { id: 'general', label: t('general'), content: general },
        ...(protocol === 'http' ? httpTabs : []),
      ]}
    />
  );
}

type ProtocolFields = ReturnType<typeof getProtocolFields>;

/** Returns the saved settings. The log folder is null if logging is disabled. */
function getProtocolFields(evs: ExchangeVirtualServer, protocol: MailProtocol) {
  const saved = protocolSettings(evs, protocol);
  return {
    unassigned: saved.unassigned === true,
    hostHeaders: [...(saved.hostHeaders ?? [])],
    requireSsl: saved.requireSsl === true,
    formsAuthentication: saved.formsAuthentication === true,
    logDirectory: saved.logDirectory ?? null,
  };
}

/** Returns the fields that differ from the saved settings. */
function getEdits(saved: ProtocolFields, fields: ProtocolFields): Partial<ProtocolFields> {
  const { unassigned, hostHeaders, requireSsl, formsAuthentication } = fields;
  const logDirectory = fields.logDirectory?.trim() ?? null;
  return {
    ...(unassigned === saved.unassigned ? {} : { unassigned }),
    ...(hostHeaders.join() === saved.hostHeaders.join() ? {} : { hostHeaders }),
    ...(requireSsl === saved.requireSsl ? {} : { requireSsl }),
    ...(formsAuthentication === saved.formsAuthentication ? {} : { formsAuthentication }),
    ...(logDirectory === saved.logDirectory ? {} : { logDirectory }),
  };
}
