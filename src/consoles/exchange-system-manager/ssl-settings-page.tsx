import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExchangeVirtualServer, World } from '#domain';
import { listGroupPossibleOwners, nodesWithoutCertificate, rows } from '#domain/selectors';
import { CheckBox, GroupBox } from '#ui';

export interface SslSettingsPageProps {
  readonly evs: ExchangeVirtualServer;
  readonly world: World;
  readonly requiresSsl: boolean;
  readonly onChange: (requiresSsl: boolean) => void;
  readonly children: ReactNode;
}

/** The HTTP virtual server's Access tab, which can require SSL and shows which nodes have a certificate (E-75). */
export function SslSettingsPage(props: SslSettingsPageProps): ReactNode {
  const { evs, world, requiresSsl, onChange, children } = props;
  const { t } = useTranslation('consoles-esm');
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
          <p className="k-note">{t('protocolSheet.perNode')}</p>
        </div>
      </GroupBox>
      {children}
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
