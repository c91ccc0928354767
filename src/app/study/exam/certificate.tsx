import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type Exam, type ExamEvidence, formatCertificateNumber } from '#exam';
import { selectTranslation } from '#i18n';
import { hrefOf, type Route } from '../../platform/routes/route.ts';
import { readSessionValue, writeSessionValue } from '../../platform/store/session-value.ts';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { InputField } from '../../shell/controls/field.tsx';
import { useExamPageContext } from './exam-page-context.ts';

/** One practice certificate. It is printed on its own page. */
export function CertificateSheet(props: {
  readonly exam: Pick<Exam, 'text'>;
  readonly name: string;
  /** The name of the training center that administered the exam, if any. */
  readonly center?: string;
  readonly points: number;
  readonly finishedAt: number;
  readonly heading?: 'h1' | 'h2';
  /** Explains how the exam was administered and how to verify the certificate. */
  readonly children: ReactNode;
}) {
  const { t, i18n } = useTranslation(['exam', 'app']);
  const { exam, name, center = '', points, heading: Heading = 'h1' } = props;
  const date = new Date(props.finishedAt).toLocaleDateString(i18n.language, { dateStyle: 'long' });
  return (
    <article className="certificate">
      {center !== '' && <p className="certificate-center">{center}</p>}
      <p>{t('app:shell.product')}</p>
      <Heading>{t('exam:certificate.title')}</Heading>
      <p className="certificate-name">{name === '' ? '…' : name}</p>
      <p>{t('exam:certificate.passed')}</p>
      <p className="certificate-exam">{selectTranslation(exam.text, i18n.language)?.title}</p>
      <p>
        {date} · {t('exam:result.points', { points })}
      </p>
      <footer>{props.children}</footer>
    </article>
  );
}

/** Shows a candidate's certificate below its Print button. */
export function CertificatePage(props: {
  readonly back: Route;
  /** Controls that appear above the certificate and are not printed. */
  readonly tools?: ReactNode;
  readonly isIncomplete?: boolean;
  readonly children: ReactNode;
}) {
  const { t } = useTranslation('exam');
  return (
    <div className="app-screen">
      <main className="app-page exam" id="main" tabIndex={-1}>
        <div className="app-row certificate-tools">
          {props.tools}
          <ActionButton kind="primary" isDisabled={props.isIncomplete} onPress={() => window.print()}>
            {t('certificate.print')}
          </ActionButton>
          <LinkButton kind="quiet" href={hrefOf(props.back)}>
            {t('result.toResult')}
          </LinkButton>
        </div>
        {props.children}
      </main>
    </div>
  );
}

const NAME_KEY = 'certificate-name';

/** The certificate for a self-administered exam. The candidate enters their own name. */
export function SelfIssuedCertificate({
  evidence,
  back,
}: {
  readonly evidence: ExamEvidence;
  readonly back: Route;
}) {
  const { t } = useTranslation('exam');
  const { exam } = useExamPageContext();
  const [name, setName] = useState(() => String(readSessionValue(NAME_KEY) ?? ''));
  const changeName = (value: string) => {
    setName(value);
    writeSessionValue(NAME_KEY, value);
  };
  const tools = (
    <InputField
      label={t('certificate.name')}
      isInline
      value={name}
      maxLength={60}
      autoComplete="name"
      onChange={changeName}
    />
  );
  return (
    <CertificatePage back={back} tools={tools} isIncomplete={name.trim() === ''}>
      <CertificateSheet
        exam={exam}
        name={name.trim()}
        points={evidence.result.points}
        finishedAt={evidence.finishedAt}
      >
        <p>{t('certificate.honest')}</p>
        <p>{t('certificate.number', { number: formatCertificateNumber(evidence) })}</p>
      </CertificateSheet>
    </CertificatePage>
  );
}
