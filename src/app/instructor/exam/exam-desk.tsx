import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CandidateRow, HeldOverview } from '#exam';
import { byState } from '#exam';
import { textsFor } from '#i18n';
import { errorText } from '../../api/error-text.ts';
import { hrefOf } from '../../routes/route.ts';
import { ConfirmDialog } from '../../shell/confirm-dialog.tsx';
import { Loading } from '../../shell/loading.tsx';
import { Admission } from '../admission.tsx';
import { ClassHead } from '../class-head.tsx';
import { NoClass } from '../no-class.tsx';
import { Appeals } from './appeals.tsx';
import { CandidateLine } from './candidate-line.tsx';
import { downloadExamResults } from './exam-results.ts';
import { ExtraDialog } from './extra-dialog.tsx';
import { ReviewRelease } from './review-release.tsx';
import { UnverifiedLabs } from './unverified-labs.tsx';
import { useExam } from './use-exam.ts';

const columns = ['name', 'state', 'done', 'left', 'extra', 'result', 'actions'] as const;

/** The instructor's page for an exam session, with the join details and the status of every candidate. */
export function ExamDesk({ classId }: { readonly classId: string }) {
  const { t } = useTranslation('class');
  const { now, problem, act } = useExam(classId);
  if (now === null && problem === null) return <Loading />;
  if (now === null || problem?.code === 'noClass') return <NoClass problem={problem} />;
  return (
    <div className="app-screen">
      <main className="app-page trainer trainer-wide" id="main" tabIndex={-1}>
        <ClassHead title={now.facts.title} pin={now.pin} seats={now.candidates.length} />
        {problem !== null && (
          <p className="app-notice" data-kind="error" role="alert">
            {errorText(problem, t)}
          </p>
        )}
        <Facts now={now} />
        {now.isReviewHeld && <ReviewRelease now={now} onRelease={() => act(`exams/${classId}/release`)} />}
        <Admission classId={classId} isLocked={now.isLocked} seats={now.candidates} />
        <UnverifiedLabs
          candidates={now.candidates}
          onDecide={(seat, body) => act(`candidates/${seat}/lab`, body)}
        />
        {now.candidates.length === 0 ? (
          <p className="app-card class-empty">{t('desk.empty')}</p>
        ) : (
          <Candidates now={now} act={act} />
        )}
        {now.appeals.length > 0 && <Appeals classId={classId} now={now} act={act} />}
        <p className="class-quiet">
          <a href={hrefOf({ screen: 'trainer', classId: null, view: 'desks' })}>{t('desk.back')}</a>
        </p>
      </main>
    </div>
  );
}

/** Shows the session's settings and the Export CSV button. */
function Facts({ now }: { readonly now: HeldOverview }) {
  const { t, i18n } = useTranslation('class');
  const { exam, from, until, password } = now.facts;
  const format = new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium', timeStyle: 'short' });
  return (
    <div className="class-tools">
      <p>
        <strong>{textsFor(exam.text, i18n.language)?.title}</strong> ·{' '}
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
  now,
  act,
}: {
  readonly now: HeldOverview;
  readonly act: ReturnType<typeof useExam>['act'];
}) {
  const { t } = useTranslation('class');
  const [asking, setAsking] = useState<{
    readonly what: 'extra' | 'remove';
    readonly of: CandidateRow;
  } | null>(null);
  const close = () => setAsking(null);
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
          {byState(now.candidates, now.clock).map((one) => (
            <CandidateLine
              key={one.id}
              one={one}
              clock={now.clock}
              onLate={() => act(`candidates/${one.id}/late`)}
              onExtra={() => setAsking({ what: 'extra', of: one })}
              onRemove={() => setAsking({ what: 'remove', of: one })}
            />
          ))}
        </tbody>
      </table>
      {asking?.what === 'extra' && (
        <ExtraDialog
          one={asking.of}
          onClose={close}
          onGive={(minutes) => {
            close();
            act(`candidates/${asking.of.id}/extra`, { minutes });
          }}
        />
      )}
      {asking?.what === 'remove' && (
        <ConfirmDialog
          title={t('desk.removeTitle', { name: asking.of.name })}
          body={t('exam.removeBody')}
          confirm={t('desk.remove')}
          onCancel={close}
          onConfirm={() => {
            close();
            act(`seats/${asking.of.id}`, undefined, 'DELETE');
          }}
        />
      )}
    </section>
  );
}
