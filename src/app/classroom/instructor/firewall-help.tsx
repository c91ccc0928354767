import { useTranslation } from 'react-i18next';
import { CopyButton } from '../../shell/controls/copy-button.tsx';

const LOOPBACK = /^(?:localhost|127\.[\d.]+|\[::1\])$/;

/** Says what to ask of the firewall's administrator. The first trainee may be the instructor's own test. */
export function FirewallHelp({ joined }: { readonly joined: number }) {
  const { t } = useTranslation('class');
  if (joined > 1) return null;
  const { hostname, protocol, port: explicitPort } = location;
  const port = explicitPort || (protocol === 'https:' ? '443' : '80');
  const command = `New-NetFirewallRule -DisplayName "Cluster Room" -Direction Inbound -Protocol TCP -LocalPort ${port} -Action Allow`;
  return (
    <details className="class-firewall">
      <summary>{t('firewall.title')}</summary>
      {LOOPBACK.test(hostname) && <p>{t('firewall.loopback')}</p>}
      <p>{t('firewall.request', { port })}</p>
      <code>{command}</code>
      <CopyButton size="small" text={command}>
        {t('firewall.copy')}
      </CopyButton>
      <p>{t('firewall.network')}</p>
    </details>
  );
}
