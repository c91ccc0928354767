import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClassSnapshot } from '#api';
import { getLabActivity } from '#classroom';
import { ApiErrorNotice } from '../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../platform/api/api-request.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { AdmissionControls } from './admission.tsx';
import { ClassDesigns } from './class-designs.ts';
import { ClassHeader } from './class-header.tsx';
import { ClassToolbar } from './class-toolbar.tsx';
import { DeskTable } from './desk-table.tsx';
import { HistoryButton } from './history/history-dialog.tsx';
import { UndeliveredGradesNotice } from './lms/undelivered-grades.tsx';
import { MoveMemberButton } from './teams/move-member-dialog.tsx';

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
  const { score } = getLabActivity(snapshot.class.settings);
  return (
    <div className="app-screen">
      <main className="app-page trainer trainer-wide" id="main" tabIndex={-1}>
        <ClassHeader snapshot={snapshot} />
        <ApiErrorNotice problem={problem} />
        {parent === undefined && <UndeliveredGradesNotice classId={snapshot.class.id} />}
        <ClassToolbar snapshot={snapshot} seats={seats} />
        {parent === undefined && (
          <AdmissionControls
            classId={snapshot.class.id}
            isLocked={snapshot.class.isLocked === true}
            seats={snapshot.desks}
          />
        )}
        {snapshot.desks.length === 0 ? (
          <Card as="p" className="class-empty">
            {t('desk.empty')}
          </Card>
        ) : (
          <DeskTable snapshot={snapshot} chosen={chosen} onChoose={setChosen} />
        )}
        {score === 'design' && <ClassDesigns snapshot={snapshot} nameOf={({ name }) => name} />}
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
