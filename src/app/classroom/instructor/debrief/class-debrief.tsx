import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClassSnapshot } from '#api';
import {
  type DeskOverview,
  type DeskProgress,
  getCanceledCommandNumbers,
  getLevelStorageKey,
  rankDesks,
  withCompletedAttempt,
} from '#classroom';
import { formatNumber, selectTranslation } from '#i18n';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { hrefOf } from '../../../platform/routes/route.ts';
import { LinkButton } from '../../../shell/controls/button.tsx';
import { Card, SectionCard } from '../../../shell/controls/card.tsx';
import { CheckboxField } from '../../../shell/controls/choice.tsx';
import { USER_MS_PER_MINUTE } from '../../../shell/user-minutes.ts';
import { DashboardLink, TeachLink } from '../controls/back-links.tsx';
import { useObjectiveTitles } from '../data/objective-titles.ts';
import { listDebriefedDesks, type SeatRunSummary } from '../data/seat-runs.ts';
import { useInstructorCommandList } from '../data/use-instructor-commands.ts';
import { ReviewList } from '../findings/review-list.tsx';
import { describeInstructorCommand, formatCommandTime } from '../lesson/command-labels.ts';
import { formatDiagnosis } from '../results/diagnosis-text.ts';
import { ClassTimeAxis } from './class-time-axis.tsx';
import { OutageBar } from './outage-bar.tsx';
import { RunComparison } from './run-comparison.tsx';
import { useDebriefOptions } from './use-debrief-options.tsx';
import { useSeatRuns } from './use-seat-runs.ts';
import './class-timeline.css';

const COMMON_FINDINGS = 3;

/** Shows a class's most common findings, and all its runs on one timeline. The instructor can toggle ranking and names. */
export function ClassDebrief({ snapshot }: { readonly snapshot: ClassSnapshot }) {
  const { t } = useTranslation(['class', 'courses']);
  const { isRanked, isNamed, optionFields } = useDebriefOptions();
  const [compared, setCompared] = useState<readonly string[]>([]);
  const desks = listDebriefedDesks(snapshot.desks);
  const unverified = snapshot.desks.filter((desk) => withCompletedAttempt(desk).doubt !== null).length;
  const { runs, done, problem } = useSeatRuns(desks);
  const progress = new Map(desks.map(({ id, row }) => [id, row]));
  const titles = useObjectiveTitles(getLevelStorageKey(snapshot.class.settings));
  const endMs = Math.max(1, ...runs.map(({ endMs }) => endMs));
  const shown = isRanked ? rankDesks(desks).flatMap(({ id }) => runs.filter((run) => run.id === id)) : runs;
  const nameOf = (run: SeatRunSummary) =>
    isNamed ? run.name : t('debrief.desk', { number: runs.indexOf(run) + 1 });
  return (
    <div className="app-screen">
      <main className="app-page trainer trainer-wide" id="main" tabIndex={-1}>
        <ClassDebriefHeader snapshot={snapshot} />
        {desks.length === 0 && <p>{t('debrief.nobody')}</p>}
        {unverified > 0 && <p className="app-notice">{t('debrief.unverified', { count: unverified })}</p>}
        {done < desks.length && <p role="status">{t('debrief.reading', { done, all: desks.length })}</p>}
        <ApiErrorNotice problem={problem} />
        {optionFields}
        {desks.length > 0 && (
          <section className="course-page review-above" aria-labelledby="class-findings">
            <h2 id="class-findings">{t('courses:review.title')}</h2>
            <ReviewList id={snapshot.class.id} limit={COMMON_FINDINGS} showsNames={isNamed} />
          </section>
        )}
        <Card as="ul" className="class-timeline">
          {shown.map((run) => (
            <RunRow
              key={run.id}
              run={run}
              endMs={endMs}
              name={nameOf(run)}
              progress={progress.get(run.id) ?? null}
              titles={titles}
              isLatest={snapshot.desks.some(({ id, attempt }) => id === run.id && attempt === run.attempt)}
              classId={snapshot.class.id}
              isCompared={compared.includes(run.id)}
              // Selecting a third run deselects the first.
              onCompareChange={(isOn) =>
                setCompared([...compared.filter((id) => id !== run.id), ...(isOn ? [run.id] : [])].slice(-2))
              }
            />
          ))}
          {runs.length > 0 && <ClassTimeAxis endMs={endMs} />}
        </Card>
        {compared.length === 1 && <p role="status">{t('debrief.compareHint')}</p>}
        {compared.length === 2 && (
          <RunComparison
            key={compared.join()}
            runs={runs.filter(({ id }) => compared.includes(id))}
            nameOf={nameOf}
          />
        )}
        <div className="class-columns">
          <Diagnoses desks={desks} runs={shown} nameOf={nameOf} />
          <InjectedFaults classId={snapshot.class.id} endMs={endMs} />
        </div>
      </main>
    </div>
  );
}

export function ClassDebriefHeader({ snapshot }: { readonly snapshot: ClassSnapshot }) {
  const { t, i18n } = useTranslation('class');
  const { title, levelTitles, levelId } = snapshot.class.settings;
  const lab = selectTranslation(levelTitles, i18n.language) ?? levelId;
  return (
    <header className="app-page-header">
      <hgroup>
        <h1>{t('debrief.title', { title })}</h1>
        {lab !== title && <p>{lab}</p>}
      </hgroup>
      <div className="app-row">
        <DashboardLink classId={snapshot.class.id} />
        <TeachLink settings={snapshot.class.settings} />
      </div>
    </header>
  );
}

/** Lists the instructor's faults up to the latest time that any desk has reached. */
function InjectedFaults({ classId, endMs }: { readonly classId: string; readonly endMs: number }) {
  const { t } = useTranslation('class');
  const { data: commands = [], problem } = useInstructorCommandList(classId);
  const withdrawn = getCanceledCommandNumbers(commands);
  const faults = commands.filter(
    ({ do: command, at }) => command?.type === 'injectFault' && (at ?? 0) <= endMs,
  );
  if (faults.length === 0) return <ApiErrorNotice problem={problem} />;
  return (
    <SectionCard className="class-card" title={t('debrief.orders')}>
      <ul>
        {faults.map((order) => (
          <li key={order.n}>
            {describeInstructorCommand(order, t)}, {formatCommandTime(order, t)}
            {withdrawn.has(order.n) && ` (${t('plan.withdrawn')})`}
          </li>
        ))}
      </ul>
    </SectionCard>
  );
}

function RunRow(props: {
  readonly run: SeatRunSummary;
  readonly endMs: number;
  readonly name: string;
  readonly classId: string;
  readonly progress: DeskProgress | null;
  /** The objectives' titles, by ID. */
  readonly titles: Readonly<Record<string, string>>;
  /** Whether the run is its desk's current attempt. */
  readonly isLatest: boolean;
  readonly isCompared: boolean;
  readonly onCompareChange: (isOn: boolean) => void;
}) {
  const { t } = useTranslation('class');
  const { run, name, classId, progress } = props;
  return (
    <li>
      <strong>{name}</strong>
      <OutageBar run={run} endMs={props.endMs} name={name} />
      <span className="desk-number">
        {t('debrief.lost', { value: formatNumber(run.lostUserMs / USER_MS_PER_MINUTE) })}
        {progress?.outcome !== 'won' && (
          <small className="class-incomplete"> {t('debrief.incomplete')}</small>
        )}
      </span>
      <CheckboxField
        aria-label={t('debrief.compareOne', { name })}
        checked={props.isCompared}
        onChange={props.onCompareChange}
      >
        {t('debrief.compare')}
      </CheckboxField>
      <LinkButton
        size="small"
        href={hrefOf({
          screen: 'trainer',
          classId,
          view: { seat: run.id, isPast: true, ...(!props.isLatest && { attempt: run.attempt }) },
        })}
      >
        {t('debrief.whole')}
        <span className="u-hidden"> {name}</span>
      </LinkButton>
      {progress && <RunRemarks progress={progress} titles={props.titles} />}
    </li>
  );
}

/** Says where an unfinished run stopped and whether the instructor helped, which its downtime does not show. */
function RunRemarks(props: {
  readonly progress: DeskProgress;
  readonly titles: Readonly<Record<string, string>>;
}) {
  const { t } = useTranslation('class');
  const { outcome, objective, objectives, met, helped } = props.progress;
  const title = outcome === 'won' ? undefined : props.titles[objective ?? ''];
  if (title === undefined && helped === 0) return null;
  return (
    <small className="class-remarks">
      {title !== undefined && (
        <span className="class-incomplete">{t('debrief.stoppedAt', { title, met, all: objectives })}</span>
      )}
      {helped > 0 && t('debrief.helped', { count: helped })}
    </small>
  );
}

/** Lists the verified diagnosis of each trainee who has met the objectives of the case. */
function Diagnoses(props: {
  readonly desks: readonly DeskOverview[];
  readonly runs: readonly SeatRunSummary[];
  readonly nameOf: (run: SeatRunSummary) => string;
}) {
  const { t } = useTranslation('class');
  const texts = new Map(props.desks.map((desk) => [desk.id, formatDiagnosis(desk)]));
  const completed = props.runs.filter(({ id }) => texts.get(id));
  if (completed.length === 0) return null;
  return (
    <SectionCard className="class-card" title={t('debrief.diagnoses')}>
      <ul>
        {completed.map((run) => (
          <li key={run.id}>
            <strong>{props.nameOf(run)}</strong>: {texts.get(run.id)}
          </li>
        ))}
      </ul>
    </SectionCard>
  );
}
