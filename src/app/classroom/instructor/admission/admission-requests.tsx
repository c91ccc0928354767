import { useTranslation } from 'react-i18next';
import { admissionRoutes, type SeatRequest } from '#api';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { useChanges, useInstructorQuery } from '../data/instructor-api.ts';

const POLL_MS = 2000;

/** Lists the browsers that wait for the instructor's admission to a course, class or exam session. */
export function AdmissionRequests({ classId }: { readonly classId: string }) {
  const { t } = useTranslation('class');
  const { data, refresh } = useInstructorQuery(admissionRoutes.listRequests({ id: classId }), POLL_MS);
  const [send, failure] = useChanges(refresh);
  const requests = data?.requests ?? [];
  const uncontested = requests.filter(({ kind, isContested }) => kind === 'roster' && !isContested);
  const answer = async (answered: readonly SeatRequest[], isAdmitted: boolean) => {
    const ids = answered.map(({ id }) => id);
    await send(admissionRoutes.answerRequests({ id: classId, body: { ids, isAdmitted } }));
    // The focused button is removed along with its request.
    document.getElementById('main')?.focus({ preventScroll: true });
  };
  return (
    <div className="class-requests" aria-live="polite">
      <ApiErrorNotice problem={failure} />
      {requests.length > 0 && (
        <section className="app-notice" aria-label={t('admission.requests')}>
          <div className="class-request">
            <span>
              <strong>{t('admission.requests')}</strong> {t('admission.compare')}
            </span>
            {uncontested.length > 1 && (
              <ActionButton size="small" kind="primary" onPress={() => void answer(uncontested, true)}>
                {t('admission.admitRoster', { number: uncontested.length })}
              </ActionButton>
            )}
          </div>
          {requests.map((request) => (
            <div key={request.id} className="class-request">
              <span>
                {t(`admission.request.${request.kind}`, request)}
                {request.isContested && <strong> {t('admission.contested')}</strong>}
              </span>
              {([true, false] as const).map((isAdmitted) => (
                <ActionButton
                  key={String(isAdmitted)}
                  size="small"
                  onPress={() => void answer([request], isAdmitted)}
                >
                  {t(isAdmitted ? 'desk.letIn' : 'admission.deny')}
                  <span className="u-hidden"> {`${request.name} (${request.number})`}</span>
                </ActionButton>
              ))}
            </div>
          ))}
        </section>
      )}
    </div>
  );
}
