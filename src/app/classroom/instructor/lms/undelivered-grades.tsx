import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { classRoutes } from '#api';
import type { UndeliveredGrades } from '#classroom';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { useChanges, useInstructorQuery } from '../data/instructor-api.ts';
import './undelivered-grades.css';

const POLL_MS = 4000;

/** Lists the grades of a course, class or exam session that its LMS has not received, if there are any. */
export function UndeliveredGradesNotice({ classId }: { readonly classId: string }) {
  const { t } = useTranslation('lti');
  const { data, refresh } = useInstructorQuery(classRoutes.listUndelivered({ id: classId }), POLL_MS);
  const [send, failure] = useChanges(refresh);
  const [hasResent, setResent] = useState(false);
  const titleId = useId();
  const grades = data?.grades ?? [];
  const resend = async () => setResent((await send(classRoutes.resendGrades({ id: classId }))).ok);
  if (grades.length === 0 && !hasResent) return null;
  return (
    <section className="app-notice undelivered-grades" aria-labelledby={titleId}>
      <h2 id={titleId} aria-live="polite">
        {grades.length === 0 ? t('delivery.complete') : t('delivery.title', { count: grades.length })}
      </h2>
      {grades.length > 0 && (
        <>
          <ProblemList grades={grades} />
          <ActionButton size="small" onPress={() => void resend()}>
            {t('delivery.resend')}
          </ActionButton>
          <p role="status">{hasResent && t('delivery.resending')}</p>
          <ApiErrorNotice problem={failure} />
        </>
      )}
    </section>
  );
}

/** Groups the grades by problem, because a whole class often has the same one. */
function ProblemList({ grades }: UndeliveredGrades) {
  const { t } = useTranslation('lti');
  const keyOf = ({ problem }: (typeof grades)[number]) => `${problem.kind} ${problem.detail}`;
  const problems = new Map(grades.map((grade) => [keyOf(grade), grade.problem]));
  return [...problems].map(([key, { kind, detail }]) => (
    <div key={key}>
      <p>
        {t(`delivery.problem.${kind}`)} <samp>{detail}</samp>
      </p>
      <ul>
        {grades
          .filter((grade) => keyOf(grade) === key)
          .map(({ seat, name, activity, points }) => (
            <li key={seat}>{t('delivery.grade', { name, activity, points })}</li>
          ))}
      </ul>
    </div>
  ));
}
