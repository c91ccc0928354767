import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { examRoutes } from '#api';
import { MAX_CENTER_NAME_LENGTH } from '#exam';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import { TextInput } from '../../../shell/controls/input.tsx';
import { HostedCertificateSheet } from '../../hosted-exam/hosted-exam-certificate.tsx';
import { useJoinAddress } from '../admission/use-join-address.ts';
import { useInstructorQuery } from '../data/instructor-api.ts';
import { ExamReportPage, type ExamReportProps } from './exam-report-page.tsx';
import type { SessionRequest } from './use-exam-session.ts';

const POLL_MS = 5000;

/** Shows the certificate of every candidate who passed. Each is printed on its own page. */
export function CertificatesPage({
  request,
  ...props
}: ExamReportProps & { readonly request: SessionRequest }) {
  const { t, i18n } = useTranslation('exam-session');
  const { classId, overview } = props;
  const { center } = overview.session;
  const { address } = useJoinAddress();
  const query = useInstructorQuery(examRoutes.listCertificates({ id: classId }), POLL_MS);
  return (
    <ExamReportPage {...props} title={t('certificates.title')} query={query}>
      {({ certificates }) => (
        <>
          <CertificateTools
            center={center}
            count={certificates.length}
            onSave={(name) => request(examRoutes.setCenter({ id: classId, body: { name } }))}
          />
          {address !== null &&
            certificates
              .toSorted((a, b) => a.name.localeCompare(b.name, i18n.language))
              .map((one) => (
                <HostedCertificateSheet
                  key={one.code}
                  {...one}
                  exam={overview.facts.exam}
                  center={center}
                  serverAddress={address}
                  heading="h2"
                />
              ))}
        </>
      )}
    </ExamReportPage>
  );
}

function CertificateTools(props: {
  readonly center: string;
  readonly count: number;
  readonly onSave: (center: string) => Promise<ApiError | null>;
}) {
  const { t } = useTranslation('exam-session');
  const { center, count } = props;
  const id = useId();
  const [name, setName] = useState(center);
  const [problem, setProblem] = useState<ApiError | null>(null);
  const save = async () => {
    const error = name.trim() === center ? null : await props.onSave(name.trim());
    setProblem(error);
    return error === null;
  };
  // Saves a name that was only typed, and waits until the certificates show it.
  const print = async () => (await save()) && requestAnimationFrame(() => window.print());
  return (
    <Form onSubmit={save}>
      <label htmlFor={id}>{t('certificates.center')}</label>
      <div className="app-row certificate-tools">
        <TextInput
          id={id}
          value={name}
          maxLength={MAX_CENTER_NAME_LENGTH}
          autoComplete="organization"
          aria-describedby={`${id}-hint`}
          onChange={setName}
        />
        <ActionButton type="submit">{t('certificates.save')}</ActionButton>
        <ActionButton kind="primary" isDisabled={count === 0} onPress={() => void print()}>
          {t('certificates.print')}
        </ActionButton>
      </div>
      <p className="class-quiet" id={`${id}-hint`} role="status">
        {t(center !== '' && name.trim() === center ? 'certificates.saved' : 'certificates.hint')}
      </p>
      <ApiErrorNotice problem={problem} />
      <p>{count === 0 ? t('certificates.none') : t('certificates.count', { count })}</p>
    </Form>
  );
}
