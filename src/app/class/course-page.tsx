import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { z } from 'zod/mini';
import type { CourseLab, CourseProgress, GradebookCell } from '#classroom';
import { ApiErrorNotice } from '../api/api-error-notice.tsx';
import { type ApiError, apiRequest } from '../api/api-request.ts';
import { useApiQuery } from '../api/use-api-query.ts';
import { useServices } from '../services/services.ts';
import { ConfirmDialog } from '../shell/confirm-dialog.tsx';
import { LoadingScreen } from '../shell/loading-screen.tsx';
import { enterLab, followCourse, signOutOfCourse } from './course-access.ts';
import { formatLabName, formatPersonalCode, LabResult } from './lab-result.tsx';

const POLL_MS = 3000;

interface CoursePageProps {
  readonly pin: string;
  readonly token: string;
  /** Called when this browser no longer has access to the course. */
  readonly onSeatLost: () => void;
}

/** Shows a trainee which labs are open and how they did in each one. */
export function CoursePage({ pin, token, onSeatLost }: CoursePageProps) {
  const { t } = useTranslation('class');
  const { storage } = useServices();
  const query = useApiQuery(
    ['course', token],
    () => apiRequest<CourseProgress>('GET', 'course', { token }),
    z.custom<CourseProgress>(),
    POLL_MS,
  );
  const [problem, setProblem] = useState<ApiError | null>(null);
  const isRemoved = query.problem?.code === 'noSeat';
  useEffect(() => followCourse(storage, pin, pin), [storage, pin]);
  useEffect(() => {
    if (isRemoved) onSeatLost();
  }, [isRemoved, onSeatLost]);
  if (query.data === undefined && query.problem === null) return <LoadingScreen />;
  const { title = t('course.kind'), labs = [], trainee, rule } = query.data ?? {};
  return (
    <div className="app-screen">
      <main className="app-page course-page" id="main" tabIndex={-1}>
        <h1>{title}</h1>
        <ApiErrorNotice problem={query.problem ?? problem} />
        {rule !== undefined && <p className="class-quiet">{t(`course.ruleNote.${rule}`)}</p>}
        <ol className="course-labs">
          {labs.map((lab, index) => (
            <LabItem
              key={lab.id}
              lab={lab}
              index={index}
              cell={trainee?.cells[index] ?? null}
              onEnter={() => void enterLab(storage, token, lab.id).then(setProblem)}
            />
          ))}
        </ol>
        {query.data !== undefined && (
          <PersonalCode progress={query.data} pin={pin} onSignedOut={onSeatLost} />
        )}
      </main>
    </div>
  );
}

function LabItem(props: {
  readonly lab: CourseLab;
  readonly index: number;
  readonly cell: GradebookCell | null;
  readonly onEnter: () => void;
}) {
  const { t } = useTranslation('class');
  const { lab, index, cell } = props;
  const name = formatLabName(lab, index);
  return (
    <li className="app-card" data-state={lab.state}>
      <div>
        <strong>{name}</strong>
        <p className="class-quiet">{t(`course.state.${lab.state}`)}</p>
      </div>
      <div className="app-row">
        <LabResult cell={cell} />
        {lab.state !== 'closed' && (
          <button
            type="button"
            className="app-button"
            data-kind={lab.state === 'current' ? 'primary' : undefined}
            aria-label={`${t('course.enter')}: ${name}`}
            onClick={props.onEnter}
          >
            {t('course.enter')}
          </button>
        )}
      </div>
    </li>
  );
}

function PersonalCode(props: {
  readonly progress: CourseProgress;
  readonly pin: string;
  readonly onSignedOut: () => void;
}) {
  const { t } = useTranslation('class');
  const { storage } = useServices();
  const [isConfirming, setConfirming] = useState(false);
  const { trainee, labs } = props.progress;
  const code = formatPersonalCode(trainee.code);
  const labPins = labs.map(({ pin }) => pin);
  return (
    <section className="app-card class-form course-code" aria-labelledby="personal-code">
      <h2 id="personal-code">{t('course.yourCode')}</h2>
      <code>{code}</code>
      <p>{t('course.codeHint', { name: trainee.name, pin: props.pin })}</p>
      <button type="button" className="app-button" onClick={() => setConfirming(true)}>
        {t('course.signOut')}
      </button>
      {isConfirming && (
        <ConfirmDialog
          title={t('course.signOutTitle')}
          body={t('course.signOutBody', { code })}
          confirm={t('course.signOut')}
          onConfirm={() => void signOutOfCourse(storage, props.pin, labPins).then(props.onSignedOut)}
          onCancel={() => setConfirming(false)}
        />
      )}
    </section>
  );
}
