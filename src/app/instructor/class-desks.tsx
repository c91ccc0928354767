import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Refused } from '../api/ask-server.ts';
import { errorText } from '../api/error-text.ts';
import { hrefOf } from '../routes/route.ts';
import { Admission } from './admission.tsx';
import { ClassHead } from './class-head.tsx';
import { ClassTools } from './class-tools.tsx';
import { DeskTable } from './desk-table.tsx';
import type { ClassNow } from './use-class.ts';

/** Shows the desk table and the controls for the selected desks or the whole class. */
export function ClassDesks({ now, problem }: { readonly now: ClassNow; readonly problem: Refused | null }) {
  const { t } = useTranslation('class');
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());
  const seats = now.desks.filter(({ id }) => chosen.has(id)).map(({ id }) => id);
  return (
    <div className="app-screen">
      <main className="app-page trainer trainer-wide" id="main" tabIndex={-1}>
        <ClassHead title={now.class.settings.title} pin={now.class.pin} seats={now.desks.length} />
        {problem !== null && (
          <p className="app-notice" data-kind="error" role="alert">
            {errorText(problem, t)}
          </p>
        )}
        <ClassTools now={now} seats={seats} />
        <Admission classId={now.class.id} isLocked={now.class.isLocked === true} seats={now.desks} />
        {now.desks.length === 0 ? (
          <p className="app-card class-empty">{t('desk.empty')}</p>
        ) : (
          <DeskTable now={now} chosen={chosen} onChoose={setChosen} />
        )}
        <p className="class-quiet">
          <a href={hrefOf({ screen: 'trainer', classId: null, view: 'desks' })}>{t('desk.back')}</a>
        </p>
      </main>
    </div>
  );
}
