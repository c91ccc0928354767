import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ClassSnapshot, labRoutes } from '#api';
import { getLabActivity } from '#classroom';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { hrefOf } from '../../../platform/routes/route.ts';
import { LinkButton } from '../../../shell/controls/button.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { formatDateTime } from '../../trainee/activity-text.ts';
import { AdmissionLock } from '../admission/admission-lock.tsx';
import { AdmissionRequests } from '../admission/admission-requests.tsx';
import { FirewallHelp } from '../admission/firewall-help.tsx';
import { ClassHeader } from '../controls/class-header.tsx';
import { useInstructorQuery } from '../data/instructor-api.ts';
import { ClassDesigns } from '../debrief/class-designs.ts';
import { HistoryButton } from '../history/history-dialog.tsx';
import { UndeliveredGradesNotice } from '../lms/undelivered-grades.tsx';
import { MoveMemberButton } from '../teams/move-member-dialog.tsx';
import { ClassToolbar } from './class-toolbar.tsx';
import { type ClosedDesk, describeClosedDesk, findPassedCutoff } from './closed-desk.ts';
import { DeskTable } from './desk-table.tsx';

const RESULTS_POLL_MS = 3000;

/** Shows the desk table and the controls for the selected desks or the whole class. */
export function ClassDashboard({
  snapshot,
  problem,
}: {
  readonly snapshot: ClassSnapshot;
  readonly problem: ApiError | null;
}) {
  const { t } = useTranslation('class');
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());
  const seats = snapshot.desks.filter(({ id }) => chosen.has(id)).map(({ id }) => id);
  const { parent } = snapshot.class.settings;
  const cutoff = findPassedCutoff(snapshot);
  const selection = { snapshot, chosen, onChoose: setChosen };
  return (
    <div className="app-screen">
      <main className="app-page trainer trainer-wide" id="main" tabIndex={-1}>
        <ClassHeader snapshot={snapshot} />
        <FirewallHelp joined={snapshot.desks.length} />
        <ApiErrorNotice problem={problem} />
        {parent === undefined && <UndeliveredGradesNotice classId={snapshot.class.id} />}
        <AdmissionRequests classId={parent?.courseId ?? snapshot.class.id} />
        <ClassToolbar snapshot={snapshot} seats={seats} />
        {parent === undefined && (
          <AdmissionLock classId={snapshot.class.id} isLocked={snapshot.class.isLocked === true} />
        )}
        {cutoff === undefined ? <Desks {...selection} /> : <GradedDesks {...selection} cutoff={cutoff} />}
        <div className="class-tools class-footer">
          <LinkButton
            size="small"
            href={hrefOf({
              screen: 'trainer',
              classId: parent?.courseId ?? null,
              view: parent ? 'course' : 'desks',
            })}
          >
            {t(parent ? 'course.overview' : 'desk.back')}
          </LinkButton>
          {snapshot.class.settings.teamSize !== undefined && <MoveMemberButton lab={snapshot.class} />}
          <HistoryButton classId={snapshot.class.id} />
        </div>
      </main>
    </div>
  );
}

interface DesksProps {
  readonly snapshot: ClassSnapshot;
  readonly chosen: ReadonlySet<string>;
  readonly onChoose: (chosen: ReadonlySet<string>) => void;
}

function Desks(props: DesksProps & { readonly closed?: ReadonlyMap<string, ClosedDesk> }) {
  const { t } = useTranslation('class');
  const { snapshot, closed } = props;
  const shown = { ...snapshot, desks: snapshot.desks.map((desk) => closed?.get(desk.id)?.shown ?? desk) };
  return (
    <>
      {snapshot.desks.length === 0 ? (
        <Card as="p" className="class-empty">
          {t(closed ? 'closed.empty' : 'desk.empty')}
        </Card>
      ) : (
        <DeskTable {...props} />
      )}
      {getLabActivity(snapshot.class.settings).score === 'design' && (
        <ClassDesigns snapshot={shown} nameOf={({ name }) => name} />
      )}
    </>
  );
}

/** The desks of a lab that is closed or due, as the gradebook has them. */
function GradedDesks({ cutoff, ...props }: DesksProps & { readonly cutoff: number }) {
  const { t } = useTranslation(['class', 'app']);
  const { id, settings } = props.snapshot.class;
  const { data, problem } = useInstructorQuery(labRoutes.getResults({ id }), RESULTS_POLL_MS);
  const { grading = {} } = settings;
  const closed = data?.desks.map((desk) => [desk.id, describeClosedDesk(desk, grading, data.clock)] as const);
  return (
    <>
      <p className="app-notice class-closed" role="status">
        <strong>
          {t(cutoff === grading.closedAt ? 'closed.closedAt' : 'closed.dueAt', {
            date: formatDateTime(cutoff),
          })}
        </strong>{' '}
        {t('closed.lead')}
      </p>
      {/* The page already reports a lost connection. */}
      <ApiErrorNotice problem={problem?.code === 'noServer' ? null : problem} />
      {data === undefined ? (
        problem === null && <p className="class-quiet">{t('app:shell.loading')}</p>
      ) : (
        <Desks {...props} snapshot={data} closed={new Map(closed)} />
      )}
    </>
  );
}
