import { useTranslation } from 'react-i18next';
import { CopyButton } from '../../../shell/controls/copy-button.tsx';
import { isLoopbackUrl, useJoinAddress } from './use-join-address.ts';

/** Says why trainees might not reach the server. The first trainee may be the instructor's own test. */
export function FirewallHelp({ joined }: { readonly joined: number }) {
  const { t } = useTranslation('class');
  const { address, choices } = useJoinAddress();
  if (joined > 1 || address === null) return null;
  const { protocol, port: explicitPort } = new URL(address);
  const port = explicitPort || (protocol === 'https:' ? '443' : '80');
  const command = `New-NetFirewallRule -DisplayName "Cluster Room" -Direction Inbound -Protocol TCP -LocalPort ${port} -Action Allow`;
  return (
    <details className="class-firewall">
      <summary>{t('firewall.title')}</summary>
      {isLoopbackUrl(address) && <p>{t('firewall.loopback')}</p>}
      {choices[0]?.isVirtual && <p>{t('firewall.virtual', { adapter: choices[0].adapter })}</p>}
      {choices.length > 1 && <p>{t('firewall.adapters')}</p>}
      <p>{t('firewall.request', { port })}</p>
      <code>{command}</code>
      <CopyButton size="small" text={command}>
        {t('firewall.copy')}
      </CopyButton>
      <p>{t('firewall.network')}</p>
    </details>
  );
}
