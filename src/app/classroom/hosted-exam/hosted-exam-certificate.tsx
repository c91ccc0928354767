import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import { hrefOf } from '../../platform/routes/route.ts';
import { QrCode } from '../../shell/qr-code.tsx';
import { CertificateSheet } from '../../study/exam/certificate.tsx';

/** The certificate for a hosted exam. It includes a code and a link for verifying it with the server. */
export function HostedCertificateSheet({
  code,
  serverAddress = document.baseURI,
  ...props
}: Omit<ComponentProps<typeof CertificateSheet>, 'children'> & {
  readonly code: string;
  readonly serverAddress?: string;
}) {
  const { t } = useTranslation('exam');
  const address = new URL(hrefOf({ screen: 'certificate', code }), serverAddress).href;
  return (
    <CertificateSheet {...props}>
      <p>{t('held.honest')}</p>
      <div className="certificate-check">
        <QrCode text={address} label={t('held.scan', { address })} />
        <p>
          <strong>{t('held.code', { code: code.replace(/.{4}(?=.)/g, '$&-') })}</strong>
          <br />
          {t('held.check')}
          <br />
          <a href={address}>{address}</a>
        </p>
      </div>
    </CertificateSheet>
  );
}
