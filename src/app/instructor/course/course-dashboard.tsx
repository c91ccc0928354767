import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { z } from 'zod/mini';
import { type CourseLab, type Gradebook, getExpiryTime, gradingRules, type LabState } from '#classroom';
import { ApiErrorNotice } from '../../api/api-error-notice.tsx';
import type { ApiError } from '../../api/api-request.ts';
import { useApiQuery } from '../../api/use-api-query.ts';
import { formatLabName } from '../../class/lab-result.tsx';
import { hrefOf } from '../../routes/route.ts';
import { downloadText } from '../../shell/download.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { AdmissionControls } from '../admission.tsx';
import { JoinDetailsHeader } from '../class-header.tsx';
import { ClassUnavailablePage } from '../class-unavailable-page.tsx';
import { useInstructorApi } from '../instructor-api.ts';
import { formatGradebookCsv } from './gradebook-csv.ts';
import { GradebookTable } from './gradebook-table.tsx';
import { RosterDialog } from './roster-dialog.tsx';

const POLL_MS = 2000;

/** Shows a course's PIN, the controls for its labs and its gradebook. */
export function CourseDashboard({ courseId }: { readonly courseId: string }) {
  const { t, i18n } = useTranslation('class');
  const api = useInstructorApi();
  const path = `courses/${courseId}`;
  const { data, problem, refresh } = useApiQuery(
    [path],
    () => api<Gradebook>('GET', path),
    z.custom<Gradebook>(),
    POLL_MS,
  );
  const [failure, setFailure] = useState<ApiError | null>(null);
  if (data === undefined && problem === null) return <LoadingScreen />;
  if (data === undefined || problem?.code === 'noClass') return <ClassUnavailablePage problem={problem} />;
  const send = async (...request: Parameters<typeof api>) => {
    const response = await api(...request);
    setFailure(response.ok ? null : response.error);
    await refresh();
  };
  const { course, labs, rows } = data;
  const date = new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium' }).format(getExpiryTime(course));
  return (
    <div className="app-screen">
      <main className="app-page trainer trainer-wide course-page" id="main" tabIndex={-1}>
        <JoinDetailsHeader
          title={course.settings.title}
          pin={course.pin}
          subject={t('trainer.kept', { date })}
          attendance={t('desk.seats', { count: rows.length })}
        />
        <ApiErrorNotice problem={problem ?? failure} />
        <AdmissionControls
          classId={course.id}
          isLocked={course.isLocked === true}
          lockedText={t('course.locked')}
          seats={[]}
        />
        <h2>{t('course.labs')}</h2>
        <p className="class-quiet">{t('course.labsHint')}</p>
        <ol className="course-labs">
          {labs.map((lab, index) => (
            <LabControls
              key={lab.id}
              lab={lab}
              name={formatLabName(lab, index)}
              onState={(state) => void send('POST', `${path}/labs/${lab.id}`, { state })}
            />
          ))}
        </ol>
        <h2 id="gradebook">{t('course.gradebook')}</h2>
        <GradebookTools gradebook={data} onRule={(rule) => void send('POST', `${path}/rule`, { rule })} />
        <GradebookTable gradebook={data} onRemove={(id) => void send('DELETE', `seats/${id}`)} />
        <p className="class-quiet">
          <a href={hrefOf({ screen: 'trainer', classId: null, view: 'desks' })}>{t('desk.back')}</a>
        </p>
      </main>
    </div>
  );
}

function LabControls(props: {
  readonly lab: CourseLab;
  readonly name: string;
  readonly onState: (state: LabState) => void;
}) {
  const { t } = useTranslation('class');
  const { lab, name } = props;
  const button = (state: LabState) => (
    <button
      type="button"
      className="app-button"
      data-size="small"
      aria-label={`${t(`course.action.${state}`)}: ${name}`}
      aria-disabled={lab.state === state}
      onClick={() => props.onState(state)}
    >
      {t(`course.action.${state}`)}
    </button>
  );
  return (
    <li className="app-card" data-state={lab.state}>
      <div>
        <strong>{name}</strong>
        <p className="class-quiet">{t(`course.state.${lab.state}`)}</p>
      </div>
      <div className="app-row">
        {button('current')}
        {button(lab.state === 'closed' ? 'open' : 'closed')}
        <a
          className="app-button"
          data-size="small"
          aria-label={`${t('course.dashboard')}: ${name}`}
          href={hrefOf({ screen: 'trainer', classId: lab.id, view: 'desks' })}
        >
          {t('course.dashboard')}
        </a>
      </div>
    </li>
  );
}

function GradebookTools(props: { readonly gradebook: Gradebook; readonly onRule: (rule: string) => void }) {
  const { t } = useTranslation('class');
  const { title, course } = props.gradebook.course.settings;
  const [isImporting, setImporting] = useState(false);
  return (
    <div className="class-tools">
      <button type="button" className="app-button" data-size="small" onClick={() => setImporting(true)}>
        {t('roster.title')}
      </button>
      {isImporting && <RosterDialog gradebook={props.gradebook} onClose={() => setImporting(false)} />}
      <label className="app-row">
        {t('course.rule')}
        <select
          className="app-select"
          value={course?.rule}
          onChange={({ target }) => props.onRule(target.value)}
        >
          {gradingRules.map((rule) => (
            <option key={rule} value={rule}>
              {t(`course.rules.${rule}`)}
            </option>
          ))}
        </select>
      </label>
      <button
        type="button"
        className="app-button"
        data-size="small"
        onClick={() => downloadText(`${title}.csv`, formatGradebookCsv(props.gradebook))}
      >
        {t('desk.csv')}
      </button>
    </div>
  );
}
