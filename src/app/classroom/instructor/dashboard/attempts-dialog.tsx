import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { labRoutes } from '#api';
import type { DeskOverview } from '#classroom';
import { attemptStatus, isGradableAttempt } from '#classroom';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { hrefOf } from '../../../platform/routes/route.ts';
import { LinkButton } from '../../../shell/controls/button.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { DialogCloseActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { formatDateTime } from '../../trainee/activity-text.ts';
import { describePoints, formatPoints } from '../../trainee/grade-text.ts';
import { useInstructorQuery } from '../data/instructor-api.ts';
import { formatDiagnosis } from '../results/diagnosis-text.ts';
import { getResultFormat } from '../results/result-formats.ts';
import { formatWeaknesses } from '../results/weakness-text.ts';
import { getDeskRecord } from './desk-record.ts';

const POLL_MS = 3000;

/** The attempts at a dashboard's desk, as the gradebook has them. */
export function DeskAttemptsDialog(props: {
  readonly classId: string;
  readonly desk: DeskOverview;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['courses', 'grading']);
  const { data, problem } = useInstructorQuery(labRoutes.getResults({ id: props.classId }), POLL_MS);
  const desk = data?.desks.find(({ id }) => id === props.desk.id);
  const { attempts = [], graded, isPending } = desk ? getDeskRecord(desk) : {};
  return (
    <AttemptsDialog {...props} desk={{ ...props.desk, attempts }} graded={graded?.attempt ?? null}>
      <ApiErrorNotice problem={problem} />
      {isPending !== false && (
        <p role="status">{t(isPending ? 'grading:status.resultPending' : 'loading')}</p>
      )}
    </AttemptsDialog>
  );
}

/** Every attempt by one trainee, each with a link to its debrief. */
export function AttemptsDialog(props: {
  readonly classId: string;
  readonly desk: Pick<DeskOverview, 'id' | 'name' | 'attempt' | 'attempts'>;
  /** The number of the attempt that gives the grade. */
  readonly graded: number | null;
  /** Explains why the list is empty or incomplete. */
  readonly children?: ReactNode;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['class', 'courses', 'grading']);
  const { classId, desk, onClose } = props;
  return (
    <ModalDialog title={t('attempts.title', { name: desk.name })} onClose={onClose}>
      {props.children}
      <ul className="class-list">
        {desk.attempts.map((result) => {
          const { attempt, row, score, endedAt } = result;
          const facts = [
            endedAt && formatDateTime(endedAt),
            result.ungraded && t(`courses:ungraded.${result.ungraded}`),
            attempt === props.graded && t('courses:gradebook.graded'),
            result.laterPoints !== undefined &&
              t('grading:endedLater', { points: formatPoints(result.laterPoints) }),
            row?.helped && t('courses:gradebook.helped', { count: row.helped }),
          ].filter(Boolean);
          const diagnosis = formatDiagnosis(result);
          return (
            <Card as="li" key={attempt}>
              <div>
                <strong>
                  {t('attempts.number', { attempt })}: {t(`attempts.status.${attemptStatus(result, desk)}`)}
                  {score !== null && score.medal !== 'none' && `, ${t(`appeal.medal.${score.medal}`)}`}
                </strong>
                {score !== null && isGradableAttempt(result) && (
                  <p>{describePoints(score, result.hasSeenAnswer)}</p>
                )}
                <p className="class-quiet">{facts.join(' · ')}</p>
                {score !== null && row !== null && (
                  <p className="class-quiet">{getResultFormat(row).describe(row, result)}</p>
                )}
                {score !== null && row?.weaknesses && (
                  <p className="class-quiet">{formatWeaknesses(row.weaknesses)}</p>
                )}
                {diagnosis !== '' && (
                  <p className="class-quiet">{t('desk.diagnosis', { result: diagnosis })}</p>
                )}
              </div>
              <LinkButton
                size="small"
                href={hrefOf({ screen: 'trainer', classId, view: { seat: desk.id, isPast: true, attempt } })}
              >
                {t('attempts.debrief')}
                <span className="u-hidden"> {t('attempts.number', { attempt })}</span>
              </LinkButton>
            </Card>
          );
        })}
      </ul>
      <DialogCloseActions onClose={onClose} />
    </ModalDialog>
  );
}
