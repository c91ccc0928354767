import { useTranslation } from 'react-i18next';
import type { HostedExamResult } from '#exam';
import { PrintableCertificate } from '../exam/certificate.tsx';
import { hrefOf, type Route } from '../routes/route.ts';
import { QrCode } from '../shell/qr-code.tsx';

/** The certificate for a hosted exam. It includes a code and a link for verifying it with the server. */
export function HostedExamCertificate({
  result,
  back,
}: {
  readonly result: HostedExamResult;
  readonly back: Route;
}) {
  const { t } = useTranslation('exam');
  const { evidence, code } = result;
  const name = evidence.version === 2 ? evidence.held.candidate : '';
  const address = new URL(hrefOf({ screen: 'certificate', code }), document.baseURI).href;
  const footer = (
    <>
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
    </>
  );
  return <PrintableCertificate evidence={evidence} name={name} back={back} footer={footer} />;
}
