import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { examRoutes } from '#api';
import { type CandidateRow, type ExamSessionOverview, isQuiz, sortCandidatesByUrgency } from '#exam';
import { selectTranslation } from '#i18n';
import { lazyView } from '#ui';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { hrefOf } from '../../../platform/routes/route.ts';
import { LinkButton } from '../../../shell/controls/button.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { LoadingScreen } from '../../../shell/loading-screen.tsx';
import { formatDateTime } from '../../trainee/activity-text.ts';
import { AdmissionLock } from '../admission/admission-lock.tsx';
import { AdmissionRequests } from '../admission/admission-requests.tsx';
import { FirewallHelp } from '../admission/firewall-help.tsx';
import { JoinDetailsHeader } from '../controls/class-header.tsx';
import { ClassUnavailablePage } from '../controls/class-unavailable-page.tsx';
import { HistoryButton } from '../history/history-dialog.tsx';
import { RemoveSeatDialog } from '../history/remove-seat-dialog.tsx';
import { UndeliveredGradesNotice } from '../lms/undelivered-grades.tsx';
import { AppealList } from './appeals.tsx';
import { CandidateTableRow } from './candidate-table-row.tsx';
import { hrefOfExamPage, useExamSubpage } from './exam-subpage.ts';
import { MINUTES_INPUT, RequestDialog } from './request-dialog.tsx';
import { ReviewStatus } from './review-release.tsx';
import { SessionControls } from './session-controls.tsx';
import { UnverifiedLabPrompts } from './unverified-labs.tsx';
import { type SessionAction, type SessionRequest, useExamSession } from './use-exam-session.ts';
import './exam-session.css';

const columns = ['name', 'state', 'done', 'left', 'extra', 'result', 'actions'] as const;

const ExamReports = lazyView(async () => (await import('./exam-reports.tsx')).ExamReports);

/** The instructor's page for an exam session, with the join details and the status of every candidate. */
export function ExamSessionDashboard({ classId }: { readonly classId: string }) {
  const { t } = useTranslation(['class', 'exam-session', 'assessment']);
  const { overview, problem, request, act } = useExamSession(classId);
  const page = useExamSubpage();
  if (overview === undefined && problem === null) return <LoadingScreen />;
  if (overview === undefined || problem?.code === 'noClass')
    return <ClassUnavailablePage problem={problem} />;
  const session = { classId, overview, request };
  if (page !== null)
    // Suspending above the SWR provider would discard its cache.
    return (
      <Suspense fallback={<LoadingScreen />}>
        <ExamReports {...session} page={page} />
      </Suspense>
    );
  const { facts, course, candidates } = overview;
  return (
    <div className="app-screen">
      <main className="app-page trainer trainer-wide" id="main" tabIndex={-1}>
        <JoinDetailsHeader
          title={facts.title}
          pin={course?.coursePin ?? overview.pin}
          subject={t(isQuiz(facts.exam) ? 'exam-session:quiz' : 'exam.kind')}
          attendance={t(course ? 'desk.seats' : 'desk.candidates', {
            count: candidates.filter(({ attempt = 1 }) => attempt === 1).length,
          })}
        />
        <FirewallHelp joined={candidates.length} />
        <ApiErrorNotice problem={problem} />
        {course === undefined && <UndeliveredGradesNotice classId={classId} />}
        <SessionDetails overview={overview} />
        <SessionControls {...session} act={act} />
        <ReviewStatus overview={overview} onRelease={() => act(examRoutes.releaseReview({ id: classId }))} />
        <AdmissionRequests classId={course?.courseId ?? classId} />
        <OpenExtensions overview={overview} />
        {course === undefined && <AdmissionLock classId={classId} isLocked={overview.isLocked} />}
        <UnverifiedLabPrompts
          candidates={candidates}
          onDecide={(seat, body) => act(examRoutes.decideLab({ id: seat, body }))}
        />
        {candidates.length === 0 ? (
          <Card as="p" className="class-empty">
            {t(course ? 'exam-session:course.empty' : 'desk.empty')}
          </Card>
        ) : (
          <Candidates {...session} act={act} />
        )}
        {overview.appeals.length > 0 && <AppealList classId={classId} overview={overview} act={act} />}
        {overview.session.announcements.length > 0 && <SentAnnouncements overview={overview} />}
        <div className="class-tools class-footer">
          <LinkButton
            size="small"
            href={hrefOf({
              screen: 'trainer',
              classId: course?.courseId ?? null,
              view: course ? 'course' : 'desks',
            })}
          >
            {t(course ? 'exam-session:course.back' : 'desk.back')}
          </LinkButton>
          <HistoryButton classId={classId} />
        </div>
      </main>
    </div>
  );
}

/** Shows the session's settings and whether it has closed. */
function SessionDetails({ overview }: { readonly overview: ExamSessionOverview }) {
  const { t, i18n } = useTranslation(['class', 'exam-session']);
  const { exam, from, until, password } = overview.facts;
  const { sharedExtraMinutes } = overview.session;
  const format = new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium', timeStyle: 'short' });
  const openText = overview.course
    ? t('exam-session:course.open')
    : t('exam.window', { from: format.format(from), until: format.format(until) });
  return (
    <p className="exam-session-details" role="status">
      <strong>{selectTranslation(exam.text, i18n.language)?.title}</strong> ·{' '}
      {overview.clock < until ? openText : t('exam-session:close.since', { time: format.format(until) })}
      {sharedExtraMinutes > 0 && ` · ${t('exam-session:extra.granted', { count: sharedExtraMinutes })}`}
      {password !== '' && (
        <>
          {' · '}
          {t('exam.password')}: <strong className="class-time">{password}</strong>
        </>
      )}
    </p>
  );
}

/** Lists the trainees who can still start because of an extension, and explains the effect on the review. */
function OpenExtensions({ overview }: { readonly overview: ExamSessionOverview }) {
  const { t } = useTranslation('exam-session');
  if (overview.extensions.length === 0) return null;
  const trainees = overview.extensions
    .map(({ name, until }) => t('extension.trainee', { name, time: formatDateTime(until) }))
    .join('; ');
  return (
    <div className="class-tools">
      <p className="app-notice">
        {t(overview.isReviewHeld ? 'extension.held' : 'extension.shown', { trainees })}
      </p>
    </div>
  );
}

function SentAnnouncements({ overview }: { readonly overview: ExamSessionOverview }) {
  const { t, i18n } = useTranslation('exam-session');
  return (
    <section className="exam-appeals" aria-labelledby="announcements">
      <h2 id="announcements">{t('announce.list')}</h2>
      <ul className="class-list">
        {overview.session.announcements.toReversed().map(({ id, at, text }) => (
          <Card as="li" key={id}>
            <span className="class-said">{text}</span>
            <span className="class-quiet">
              {new Date(at).toLocaleTimeString(i18n.language, { timeStyle: 'short' })}
            </span>
          </Card>
        ))}
      </ul>
    </section>
  );
}

function Candidates(props: {
  readonly classId: string;
  readonly overview: ExamSessionOverview;
  readonly request: SessionRequest;
  readonly act: SessionAction;
}) {
  const { t } = useTranslation(['class', 'exam-session']);
  const { classId, overview, request, act } = props;
  const [dialog, setDialog] = useState<{
    readonly what: 'extra' | 'remove';
    readonly of: CandidateRow;
  } | null>(null);
  const close = () => setDialog(null);
  return (
    <Card
      as="section"
      className="desk-scroll"
      aria-label={t('desk.seats', { count: overview.candidates.length })}
    >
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
          {sortCandidatesByUrgency(overview.candidates, overview.clock).map((one) => (
            <CandidateTableRow
              key={one.id}
              candidate={one}
              clock={overview.clock}
              isAssessment={overview.facts.exam.assessment !== undefined}
              paperHref={hrefOfExamPage(classId, { paper: one.id })}
              onLate={() => act(examRoutes.acceptLateWork({ id: one.id }))}
              onDeclineLate={() => act(examRoutes.declineLateWork({ id: one.id }))}
              onExtraTime={() => setDialog({ what: 'extra', of: one })}
              onRemove={() => setDialog({ what: 'remove', of: one })}
            />
          ))}
        </tbody>
      </table>
      {dialog?.what === 'extra' && (
        <RequestDialog
          title={t('exam.extraTitle', { name: dialog.of.name })}
          label={t('exam.extraMinutes')}
          hint={t('exam-session:extra.individual')}
          confirm={t('exam.giveExtra')}
          input={{ ...MINUTES_INPUT, defaultValue: dialog.of.now.extraMinutes || 15 }}
          onSend={(minutes) =>
            request(examRoutes.setExtraTime({ id: dialog.of.id, body: { minutes: Number(minutes) } }))
          }
          onClose={close}
        />
      )}
      {dialog?.what === 'remove' && (
        <RemoveSeatDialog
          seat={dialog.of}
          body={t('exam.removeBody')}
          isInCourse={overview.course !== undefined}
          onClose={close}
        />
      )}
    </Card>
  );
}
