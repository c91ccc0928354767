import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CandidateRow, ExamSessionOverview } from '#exam';
import { sortCandidatesByUrgency } from '#exam';
import { selectTranslation } from '#i18n';
import { formatApiError } from '../../api/error-text.ts';
import { hrefOf } from '../../routes/route.ts';
import { ConfirmDialog } from '../../shell/confirm-dialog.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { AdmissionControls } from '../admission.tsx';
import { JoinDetailsHeader } from '../class-header.tsx';
import { ClassUnavailablePage } from '../class-unavailable-page.tsx';
import { AppealList } from './appeals.tsx';
import { CandidateTableRow } from './candidate-table-row.tsx';
import { downloadExamResults } from './exam-results.ts';
import { ExtraTimeDialog } from './extra-time-dialog.tsx';
import { ReleaseAnswerReviewButton } from './review-release.tsx';
import { UnverifiedLabPrompts } from './unverified-labs.tsx';
import { useExamSession } from './use-exam-session.ts';

const columns = ['name', 'state', 'done', 'left', 'extra', 'result', 'actions'] as const;

/** The instructor's page for an exam session, with the join details and the status of every candidate. */
export function ExamSessionDashboard({ classId }: { readonly classId: string }) {
  const { t } = useTranslation('class');
  const { now, problem, act } = useExamSession(classId);
  if (now === null && problem === null) return <LoadingScreen />;
  if (now === null || problem?.code === 'noClass') return <ClassUnavailablePage problem={problem} />;
  return (
    <div className="app-screen">
      <main className="app-page trainer trainer-wide" id="main" tabIndex={-1}>
        <JoinDetailsHeader
          title={now.facts.title}
          pin={now.pin}
          subject={t('exam.kind')}
          attendance={t('desk.candidates', { count: now.candidates.length })}
        />
        {problem !== null && (
          <p className="app-notice" data-kind="error" role="alert">
            {formatApiError(problem, t)}
          </p>
        )}
        <SessionDetails overview={now} />
        {now.isReviewHeld && (
          <ReleaseAnswerReviewButton overview={now} onRelease={() => act(`exams/${classId}/release`)} />
        )}
        <AdmissionControls classId={classId} isLocked={now.isLocked} seats={now.candidates} />
        <UnverifiedLabPrompts
          candidates={now.candidates}
          onDecide={(seat, body) => act(`candidates/${seat}/lab`, body)}
        />
        {now.candidates.length === 0 ? (
          <p className="app-card class-empty">{t('desk.empty')}</p>
        ) : (
          <Candidates overview={now} act={act} />
        )}
        {now.appeals.length > 0 && <AppealList classId={classId} overview={now} act={act} />}
        <p className="class-quiet">
          <a href={hrefOf({ screen: 'trainer', classId: null, view: 'desks' })}>{t('desk.back')}</a>
        </p>
      </main>
    </div>
  );
}

/** Shows the session's settings and the Export CSV button. */
function SessionDetails({ overview: now }: { readonly overview: ExamSessionOverview }) {
  const { t, i18n } = useTranslation('class');
  const { exam, from, until, password } = now.facts;
  const format = new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium', timeStyle: 'short' });
  return (
    <div className="class-tools">
      <p>
        <strong>{selectTranslation(exam.text, i18n.language)?.title}</strong> ·{' '}
        {t('exam.window', { from: format.format(from), until: format.format(until) })}
        {password !== '' && (
          <>
            {' · '}
            {t('exam.password')}: <strong className="class-time">{password}</strong>
          </>
        )}
      </p>
      <span className="class-tools-end">
        <button
          type="button"
          className="app-button"
          data-kind="quiet"
          onClick={() => downloadExamResults(now, t)}
        >
          {t('desk.csv')}
        </button>
      </span>
    </div>
  );
}

function Candidates({
  overview: now,
  act,
}: {
  readonly overview: ExamSessionOverview;
  readonly act: ReturnType<typeof useExamSession>['act'];
}) {
  const { t } = useTranslation('class');
  const [dialog, setDialog] = useState<{
    readonly what: 'extra' | 'remove';
    readonly of: CandidateRow;
  } | null>(null);
  const close = () => setDialog(null);
  return (
    <section className="desk-scroll app-card" aria-label={t('desk.seats', { count: now.candidates.length })}>
      <table className="desk-table">
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {t(`exam.col.${column}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {sortCandidatesByUrgency(now.candidates, now.clock).map((one) => (
            <CandidateTableRow
              key={one.id}
              candidate={one}
              clock={now.clock}
              onLate={() => act(`candidates/${one.id}/late`)}
              onExtraTime={() => setDialog({ what: 'extra', of: one })}
              onRemove={() => setDialog({ what: 'remove', of: one })}
            />
          ))}
        </tbody>
      </table>
      {dialog?.what === 'extra' && (
        <ExtraTimeDialog
          candidate={dialog.of}
          onClose={close}
          onGrant={(minutes) => {
            close();
            act(`candidates/${dialog.of.id}/extra`, { minutes });
          }}
        />
      )}
      {dialog?.what === 'remove' && (
        <ConfirmDialog
          title={t('desk.removeTitle', { name: dialog.of.name })}
          body={t('exam.removeBody')}
          confirm={t('desk.remove')}
          onCancel={close}
          onConfirm={() => {
            close();
            act(`seats/${dialog.of.id}`, undefined, 'DELETE');
          }}
        />
      )}
    </section>
  );
}
