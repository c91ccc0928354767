import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { publicRoutes } from '#api';
import type { CertificateLookupResult } from '#exam';
import { selectTranslation } from '#i18n';
import type { Result } from '#kernel';
import { type ApiError, apiRequest } from '../../platform/api/api-request.ts';
import { formatApiError } from '../../platform/api/error-text.ts';
import { useDeletesExpired } from '../../platform/api/use-deletes-expired.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { InputField } from '../../shell/controls/field.tsx';
import { Form } from '../../shell/controls/form.tsx';
import './class.css';

/** A public page for checking whether this server issued a certificate and whether it is still valid. */
export function VerifyCertificateScreen({ code }: { readonly code: string | null }) {
  const { t } = useTranslation('class');
  const [found, setFound] = useState<Result<CertificateLookupResult, ApiError> | null>(null);
  useEffect(() => {
    setFound(null);
    if (code === null) return;
    let isActive = true;
    void apiRequest(publicRoutes.getCertificate({ code })).then((response) => isActive && setFound(response));
    return () => {
      isActive = false;
    };
  }, [code]);
  const submit = (form: FormData) => {
    const typed = String(form.get('code') ?? '');
    const next = typed.toLowerCase().replace(/[^a-z0-9]/g, '');
    if (next !== '') navigate({ screen: 'certificate', code: next });
  };
  return (
    <div className="app-screen">
      <Card as="main" className="class-join" id="main" tabIndex={-1}>
        <h1>{t('certificate.title')}</h1>
        <div role="status">{found !== null && <LookupResult found={found} />}</div>
        <Form key={code} onSubmit={submit}>
          <InputField
            label={t('certificate.code')}
            name="code"
            defaultValue={code ?? ''}
            autoComplete="off"
            required
            maxLength={40}
          />
          <ActionButton type="submit" kind="primary">
            {t('certificate.check')}
          </ActionButton>
        </Form>
        <p className="class-quiet">{t('certificate.honest')}</p>
      </Card>
    </div>
  );
}

function LookupResult({ found }: { readonly found: Result<CertificateLookupResult, ApiError> }) {
  const { t, i18n } = useTranslation('class');
  const { t: sessionText } = useTranslation('exam-session');
  const deletesExpired = useDeletesExpired();
  if (!found.ok)
    return (
      <p className="app-notice" data-kind="error">
        {formatApiError(found.error, t)}
      </p>
    );
  const { isChanged, isPassed, name, titles, finishedAt, points, keptUntil, center } = found.value;
  const date = (at: number) => new Date(at).toLocaleDateString(i18n.language, { dateStyle: 'long' });
  const facts = [
    ['name', name],
    ['exam', selectTranslation(titles, i18n.language) ?? ''],
    ['date', date(finishedAt)],
    ['result', t(isPassed ? 'certificate.passed' : 'certificate.failed', { points })],
  ] as const;
  return (
    <div className="class-form">
      <p className={isChanged ? 'app-notice' : 'app-notice class-valid'}>
        <strong>{t(isChanged ? 'certificate.changed' : 'certificate.valid')}</strong>
      </p>
      <dl className="class-facts">
        {facts.map(([fact, value]) => (
          <div key={fact}>
            <dt>{t(`certificate.${fact}`)}</dt>
            <dd>{value}</dd>
          </div>
        ))}
        {center !== undefined && (
          <div>
            <dt>{sessionText('certificates.center')}</dt>
            <dd>{center}</dd>
          </div>
        )}
      </dl>
      <p className="class-quiet">
        {deletesExpired
          ? t('certificate.kept', { date: date(keptUntil) })
          : t('certificate.keptUntilDeleted')}
      </p>
    </div>
  );
}
