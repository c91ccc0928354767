import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, ExchangeVirtualServer, World } from '#domain';
import { listGroupPossibleOwners, nodesWithoutCertificate, rows } from '#domain/selectors';
import { Button, CheckBox, GroupBox } from '#ui';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';

export interface SslSettingsPageProps {
  readonly evs: ExchangeVirtualServer;
  readonly world: World;
  readonly node: string;
  readonly commands: CommandRunner;
  readonly requiresSsl: boolean;
  readonly onChange: (requiresSsl: boolean) => void;
  readonly children: ReactNode;
}

/**
 * The HTTP virtual server's Access tab, which sets whether SSL is required, shows which nodes have a
 * certificate and can install one on this node (E-75).
 */
export function SslSettingsPage(props: SslSettingsPageProps): ReactNode {
  const { evs, world, node, commands, requiresSsl, onChange, children } = props;
  const { t } = useTranslation('consoles-esm');
  const [isConfirming, setConfirming] = useState(false);
  const command: Command = { type: 'installCertificate', node };
  const reason = getRejectionMessage(commands.query(command));
  return (
    <div className="k-stack">
      <GroupBox label={t('protocolSheet.secure')}>
        <CheckBox isChecked={requiresSsl} onChange={onChange}>
          {t('protocolSheet.requireSsl')}
        </CheckBox>
      </GroupBox>
      <GroupBox label={t('protocolSheet.certificates')}>
        <div className="k-stack">
          <ul className="k-summary">
            {listCertificateStatuses(world, evs).map(({ name, isMissing }) => (
              <li key={name}>
                {t(isMissing ? 'protocolSheet.hasNone' : 'protocolSheet.has', { node: name })}
              </li>
            ))}
          </ul>
          <div className="k-row">
            <Button isDisabled={reason !== ''} reason={reason} onPress={() => setConfirming(true)}>
              {t('protocolSheet.install', { node })}
            </Button>
          </div>
          <p className="k-note">{t('protocolSheet.perNode')}</p>
        </div>
      </GroupBox>
      {children}
      {isConfirming ? (
        <ConfirmationBox
          kind="question"
          title={t('title')}
          onConfirm={() => commands.submit(command)}
          onClose={() => setConfirming(false)}
        >
          {t('protocolSheet.ask', { node, domain: world.directory.domain })}
        </ConfirmationBox>
      ) : null}
    </div>
  );
}

/** Lists the server's possible owners and whether each is missing a Web site certificate. */
function listCertificateStatuses(world: World, evs: ExchangeVirtualServer) {
  const group = world.entities.group[evs.group];
  const owners = group === undefined ? [] : listGroupPossibleOwners(world, group);
  const missing = nodesWithoutCertificate(world, evs);
  return rows(world, 'node')
    .filter(({ id }) => owners.includes(id))
    .map((row) => ({ name: row.name, isMissing: missing.includes(row) }));
}
