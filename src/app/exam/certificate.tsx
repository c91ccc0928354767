import { type ReactNode, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ExamEvidence, formatCertificateNumber } from '#exam';
import { selectTranslation } from '#i18n';
import { hrefOf, type Route } from '../routes/route.ts';
import { useExamPageContext } from './exam-page-context.ts';

/** A printable practice certificate for a passed exam. */
export function PrintableCertificate(props: {
  readonly evidence: ExamEvidence;
  readonly name: string;
  readonly back: Route;
  /** Controls that appear above the certificate and are not printed. */
  readonly tools?: ReactNode;
  /** Explains how the exam was administered and how to verify the certificate. */
  readonly footer: ReactNode;
}) {
  const { t, i18n } = useTranslation(['exam', 'app']);
  const { exam } = useExamPageContext();
  const { evidence, back, tools, footer } = props;
  const name = props.name.trim();
  const date = new Date(evidence.finishedAt).toLocaleDateString(i18n.language, { dateStyle: 'long' });
  return (
    <div className="app-screen">
      <main className="app-page exam" id="main" tabIndex={-1}>
        <div className="app-row certificate-tools">
          {tools}
          <button
            type="button"
            className="app-button"
            data-kind="primary"
            disabled={name === ''}
            onClick={() => window.print()}
          >
            {t('exam:certificate.print')}
          </button>
          <a className="app-button" data-kind="quiet" href={hrefOf(back)}>
            {t('exam:result.toResult')}
          </a>
        </div>
        <article className="certificate">
          <p>{t('app:shell.product')}</p>
          <h1>{t('exam:certificate.title')}</h1>
          <p className="certificate-name">{name === '' ? '…' : name}</p>
          <p>{t('exam:certificate.passed')}</p>
          <p className="certificate-exam">{selectTranslation(exam.text, i18n.language)?.title}</p>
          <p>
            {date} · {t('exam:result.points', { points: evidence.result.points })}
          </p>
          <footer>{footer}</footer>
        </article>
      </main>
    </div>
  );
}

/** The certificate for a self-administered exam. The candidate enters their own name. */
export function SelfIssuedCertificate({
  evidence,
  back,
}: {
  readonly evidence: ExamEvidence;
  readonly back: Route;
}) {
  const { t } = useTranslation('exam');
  const [name, setName] = useState('');
  const id = useId();
  const tools = (
    <>
      <label htmlFor={id}>{t('certificate.name')}</label>
      <input
        id={id}
        value={name}
        maxLength={60}
        autoComplete="name"
        onChange={({ target }) => setName(target.value)}
      />
    </>
  );
  const footer = (
    <>
      <p>{t('certificate.honest')}</p>
      <p>{t('certificate.number', { number: formatCertificateNumber(evidence) })}</p>
    </>
  );
  return <PrintableCertificate evidence={evidence} name={name} back={back} tools={tools} footer={footer} />;
}
