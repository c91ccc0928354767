import { type ReactNode, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ScoreReport, World } from '#domain';
import { eventsSinceRunStart } from '#domain/selectors';
import { formatDuration, formatNumber, formatPercent } from '#i18n';
import { ms } from '#kernel';
import { listEncounteredVariants, type Session } from '#session';
import { activateSession, closeAndArchiveRun, getResumeRoute } from '../game/active-game.ts';
import { getLocalizedLevelText } from '../game/level-text.ts';
import { createRandomSeed } from '../game/random-seed.ts';
import { formatSimulatedClock } from '../play/clock-text.ts';
import { hrefOf } from '../routes/route.ts';
import { navigate } from '../routes/use-route.ts';
import { useServices } from '../services/services.ts';
import { downloadJson } from '../shell/download.ts';
import { ErrorBoundary } from '../shell/error-boundary.tsx';
import { useLevelTitle } from '../shell/level-title.ts';
import { MedalBadge } from '../shell/medal-badge.tsx';
import { NextLevelCard } from '../shell/next-level-card.tsx';
import { USER_MS_PER_MINUTE } from '../shell/user-minutes.ts';
import { AvoidableDowntimeCard } from './avoidable-downtime.tsx';
import { DowntimeCauseTable } from './downtime-cause-table.tsx';
import { createEventFormatter, type EventFormatter } from './event-formatter.ts';
import { DebriefEventList } from './event-log.tsx';
import { LazyReadingList } from './lazy-reading-list.tsx';
import { ShareResultCard } from './share-result.tsx';
import { WorldSnapshotView } from './snapshot-views.tsx';
import { DebriefTimeline } from './timeline.tsx';
import { listUnrepairedFaultEvents } from './unrepaired-faults.ts';
import { useBackgroundReplays } from './use-replays.ts';
import { VariantSummaryCard } from './variant-summary.tsx';
import './debrief.css';

/**
 * Shows a run's result, timeline, state at the selected time, and downtime causes. When showing another
 * person's run, pass a link to the previous page as `back`.
 */
export function DebriefView({ session, back }: { readonly session: Session; readonly back?: ReactNode }) {
  const { t, i18n } = useTranslation('debrief');
  // The run may still be in progress, so take a snapshot when the debrief opens.
  const [{ report, world }] = useState(() => ({ report: session.report(), world: session.frame().world }));
  const { at, setAt, timeline, seekAndScroll } = useSelectedTime(world);
  const text = getLocalizedLevelText(session.level, i18n.language, world);
  const titleOf = (id: string) => text?.objectives[id]?.title ?? id;
  const formatEvent = createEventFormatter(session.log(), session.frame().world.events, titleOf);
  const variants = listEncounteredVariants(session.level, world);
  const { search, reference } = useBackgroundReplays(session);
  return (
    <div className="app-screen debrief">
      <main className="debrief-main" id="main" tabIndex={-1}>
        <DebriefHeader session={session} report={report} at={at} back={back} />
        <ResultSummary report={report} />
        <VariantSummaryCard
          variants={variants}
          text={text}
          report={report}
          approaches={reference?.answers ?? null}
        />
        {report.outcome !== 'running' && <NextLevelCard after={{ levelId: session.level.id, report }} />}
        <MigrationNotice session={session} />
        {report.lostUserMs > 0 && (
          <AvoidableDowntimeCard search={search} session={session} world={world} onSeek={seekAndScroll} />
        )}
        <UnrepairedFaults world={world} formatEvent={formatEvent} />
        <section ref={timeline} className="app-card debrief-card" aria-labelledby="timeline-title">
          <DebriefTimeline
            world={world}
            at={at}
            onSeek={setAt}
            formatEvent={formatEvent}
            reference={reference}
            formatReferenceEvent={createEventFormatter(
              reference?.log ?? [],
              reference?.events ?? [],
              titleOf,
            )}
          />
        </section>
        {at >= (session.base?.world.now ?? 0) && (
          <ErrorBoundary name={t('moment.title')}>
            <WorldSnapshotView session={session} at={at} onSeek={setAt} />
          </ErrorBoundary>
        )}
        <div className="debrief-columns">
          <div className="app-card debrief-card">
            <h2>{t('ledger.title')}</h2>
            <DowntimeCauseTable session={session} world={world} report={report} />
          </div>
          <section className="app-card debrief-card" aria-labelledby="log-title">
            <h2 id="log-title">{t('log.title')}</h2>
            <DebriefEventList world={world} at={at} onSeek={setAt} formatEvent={formatEvent} />
          </section>
        </div>
        <div className="debrief-columns">
          <ObjectiveResults report={report} titleOf={titleOf} />
          <Lessons lines={text?.lessons ?? []} />
        </div>
        <LazyReadingList world={world} search={search} />
        {report.outcome !== 'running' && back === undefined && <ShareResultCard session={session} />}
      </main>
    </div>
  );
}

function DebriefHeader(props: {
  readonly session: Session;
  readonly report: ScoreReport;
  readonly at: number;
  readonly back: ReactNode;
}) {
  const { t } = useTranslation('debrief');
  const { session, report, at, back } = props;
  const title = useLevelTitle(session.level.id);
  return (
    <header className="app-page-header">
      <div>
        <p className="app-eyebrow">{title}</p>
        <h1>{t(`outcome.${report.outcome}`)}</h1>
      </div>
      <Actions session={session} at={at} isRunning={report.outcome === 'running'} back={back} />
    </header>
  );
}

/** Tracks the selected time. `seekAndScroll` also scrolls the timeline into view. */
function useSelectedTime(world: World) {
  const [at, setAt] = useState(() => firstFaultAt(world));
  const timeline = useRef<HTMLElement>(null);
  const seekAndScroll = (time: number) => {
    setAt(time);
    timeline.current?.scrollIntoView({ block: 'start' });
  };
  return { at, setAt, timeline, seekAndScroll };
}

/** Returns the time of the first fault, or the end of the run if there was none. */
const firstFaultAt = ({ events, now }: World): number =>
  eventsSinceRunStart(events).find(({ type }) => type === 'fault.struck')?.at ?? now;

/**
 * For a run that was migrated to newer rules, shows a notice with the earliest time that can be inspected.
 */
function MigrationNotice({ session: { base } }: { readonly session: Session }) {
  const { t } = useTranslation('debrief');
  if (base === null) return null;
  return (
    <p className="app-notice">
      {t('earlier.body', { time: formatSimulatedClock(base.world, base.world.now) })}
    </p>
  );
}

/** Lists the level's key lessons. */
function Lessons({ lines }: { readonly lines: readonly string[] }) {
  const { t } = useTranslation('debrief');
  if (lines.length === 0) return null;
  return (
    <section className="app-card debrief-card" aria-labelledby="lessons">
      <h2 id="lessons">{t('lessons.title')}</h2>
      <ul className="debrief-lessons">
        {lines.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    </section>
  );
}

/** Lists the faults that were still active when the run ended. */
function UnrepairedFaults({
  world,
  formatEvent,
}: {
  readonly world: World;
  readonly formatEvent: EventFormatter;
}) {
  const { t } = useTranslation('debrief');
  const faults = listUnrepairedFaultEvents(world);
  if (faults.length === 0) return null;
  return (
    <section className="app-card debrief-card" aria-labelledby="still-broken">
      <h2 id="still-broken">{t('broken.title')}</h2>
      <p className="app-text">{t('broken.body')}</p>
      <ul className="debrief-lessons">
        {faults.map((event) => (
          <li key={event.id}>{formatEvent(event)}</li>
        ))}
      </ul>
    </section>
  );
}

/** Lists the objectives with their completion times. */
function ObjectiveResults(props: {
  readonly report: ScoreReport;
  readonly titleOf: (objective: string) => string;
}) {
  const { t } = useTranslation('debrief');
  const { report, titleOf } = props;
  return (
    <section className="app-card debrief-card" aria-labelledby="objectives-done">
      <h2 id="objectives-done">{t('objectives.title')}</h2>
      <ol className="debrief-objectives">
        {report.objectives.map((objective) => (
          <li key={objective.id} data-met={objective.metAtMs !== null}>
            <span>{titleOf(objective.id)}</span>
            <span className="debrief-when">
              {objective.metAtMs === null
                ? t('objectives.open')
                : t('objectives.met', { duration: formatDuration(objective.metAtMs) })}
            </span>
          </li>
        ))}
      </ol>
    </section>
  );
}

function ResultSummary({ report }: { readonly report: ScoreReport }) {
  const { t } = useTranslation(['debrief', 'room']);
  const lost = formatNumber(report.lostUserMs / USER_MS_PER_MINUTE, 1);
  const band = report.slaBand === 0 ? t('room:play.noBand') : t('room:play.band', { band: report.slaBand });
  return (
    <section className="app-card debrief-card debrief-result" aria-label={t('debrief:result')}>
      <div className="debrief-medal">
        <MedalBadge medal={report.medal} size="large" />
        <p className="app-text">{medalText(report, t)}</p>
      </div>
      <dl className="debrief-figures">
        <Statistic label={t('debrief:figure.lost')} value={lost} />
        <Statistic
          label={t('debrief:figure.availability')}
          value={report.served ? `${formatPercent(report.availability, 3)} · ${band}` : '–'}
          note={t(report.served ? 'debrief:note.bands' : 'debrief:note.notServed')}
        />
        <Statistic
          label={t('debrief:figure.atRisk')}
          value={formatDuration(report.timeAtRiskMs)}
          note={t('debrief:note.atRisk')}
        />
        {report.served && (
          <Statistic
            label={t('debrief:figure.data')}
            value={t(report.dataLoss ? 'debrief:data.lost' : 'debrief:data.kept')}
          />
        )}
        <Statistic label={t('debrief:figure.duration')} value={formatDuration(report.endedAtMs)} />
        <Statistic label={t('debrief:figure.seed')} value={String(report.seed)} />
        {report.takenBack !== undefined && (
          <Statistic
            label={t('debrief:figure.takenBack')}
            value={formatNumber(report.takenBack)}
            note={t('debrief:note.takenBack')}
          />
        )}
      </dl>
    </section>
  );
}

function medalText(
  report: ScoreReport,
  t: ReturnType<typeof useTranslation<['debrief', 'room']>>['t'],
): string {
  if (report.outcome === 'running') return t('debrief:medal.running');
  if (report.outcome === 'lost') return t('debrief:medal.lost');
  if (report.floorUserMs === null) return t('debrief:medal.noFloor');
  if (report.dataLoss) return t('debrief:medal.dataLoss');
  const over = (report.lostUserMs - report.floorUserMs) / USER_MS_PER_MINUTE;
  // A difference that rounds to 0.0 counts as meeting par.
  const result = t(over < 0.05 ? 'debrief:medal.metPar' : 'debrief:medal.overPar', {
    floor: formatNumber(report.floorUserMs / USER_MS_PER_MINUTE, 1),
    over: formatNumber(over, 1),
  });
  return `${result} ${t('debrief:medal.aboutPar')}`;
}

function Statistic(props: { readonly label: string; readonly value: string; readonly note?: string }) {
  const { label, value } = props;
  return (
    <div className="debrief-figure">
      <dt>{label}</dt>
      <dd>{value}</dd>
      {props.note !== undefined && <dd className="debrief-note">{props.note}</dd>}
    </div>
  );
}

function Actions(props: {
  readonly session: Session;
  readonly at: number;
  readonly isRunning: boolean;
  readonly back: ReactNode;
}) {
  const { t } = useTranslation('debrief');
  const services = useServices();
  const { session, at, back } = props;
  const levelId = session.level.id;
  const retry = async (seed: number) => {
    await closeAndArchiveRun(services, levelId);
    navigate({ screen: 'play', levelId, seed });
  };
  const fork = async () => {
    await activateSession(services, session.fork(ms(at)));
    navigate({ screen: 'play', levelId, seed: session.seed });
  };
  return (
    <nav className="app-row" aria-label={t('actions.label')}>
      {back}
      {props.isRunning && back === undefined && (
        <a className="app-button" data-kind="primary" href={hrefOf(getResumeRoute(session))}>
          {t('actions.goOn')}
        </a>
      )}
      {at >= (session.base?.world.now ?? 0) && (
        <button type="button" className="app-button" onClick={() => void fork()}>
          {t('actions.fork')}
        </button>
      )}
      {back === undefined && (
        <>
          <button type="button" className="app-button" onClick={() => void retry(session.seed)}>
            {t('actions.sameSeed')}
          </button>
          <button type="button" className="app-button" onClick={() => void retry(createRandomSeed())}>
            {t('actions.newSeed')}
          </button>
        </>
      )}
      <button
        type="button"
        className="app-button"
        onClick={() => downloadJson(`${levelId}-${session.seed}.json`, session.save())}
      >
        {t('actions.export')}
      </button>
    </nav>
  );
}
