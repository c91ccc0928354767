import { type ReactNode, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { eventsSinceRunStart } from '#domain/selectors';
import { formatDuration } from '#i18n';
import { ms } from '#kernel';
import type { Session } from '#session';
import { activateSession, closeAndArchiveRun, getResumeRoute } from '../game/active-game.ts';
import { getLocalizedLevelText } from '../game/level-text.ts';
import { createRandomSeed } from '../game/random-seed.ts';
import { formatSimulatedClock } from '../play/clock-text.ts';
import { hrefOf } from '../routes/route.ts';
import { navigate } from '../routes/use-route.ts';
import { useServices } from '../services/services.ts';
import { downloadJson } from '../shell/download.ts';
import { ErrorBoundary } from '../shell/error-boundary.tsx';
import { useLevelTitleLookup } from '../shell/level-title.ts';
import { MedalBadge } from '../shell/medal-badge.tsx';
import { DowntimeCauseTable } from './downtime-cause-table.tsx';
import { createEventFormatter } from './event-formatter.ts';
import { DebriefEventList } from './event-log.tsx';
import { LazyReadingList } from './lazy-reading-list.tsx';
import { RunReview } from './run-review.tsx';
import { ShareResultCard } from './share-result.tsx';
import { WorldSnapshotView } from './snapshot-views.tsx';
import { DebriefTimeline } from './timeline.tsx';
import { useBackgroundReplays } from './use-replays.ts';
import './debrief.css';

interface DebriefViewProps {
  readonly session: Session;
  /** A link to the previous page, when showing another person's run. */
  readonly back?: ReactNode;
  /** Present for the trainee's own run in a class. */
  readonly classRun?: {
    /** The class status, shown below the heading. */
    readonly panel: ReactNode;
    /** The controls that replace the retry buttons. */
    readonly retry: ReactNode;
    readonly hasClusterView: boolean;
  };
}

/** Shows a run's result, timeline, state at the selected time, and downtime causes. */
export function DebriefView(props: DebriefViewProps) {
  const { session, back, classRun } = props;
  const { t, i18n } = useTranslation('debrief');
  // The run may still be in progress, so take a snapshot when the debrief opens.
  const [{ report, world }] = useState(() => ({ report: session.report(), world: session.frame().world }));
  const [at, setAt] = useState(() => firstFaultAt(world));
  const timeline = useRef<HTMLElement>(null);
  const seekAndScroll = (time: number) => {
    setAt(time);
    timeline.current?.scrollIntoView({ block: 'start' });
  };
  // A run that was migrated to newer rules can be inspected only from that point.
  const { base } = session;
  const { title, lang } = useLevelTitleLookup()(session.level.id);
  const text = getLocalizedLevelText(session.level, i18n.language, world);
  const titleOf = (id: string) => text?.objectives[id]?.title ?? id;
  const formatEvent = createEventFormatter(session.log(), session.frame().world.events, titleOf);
  const { search, reference } = useBackgroundReplays(session);
  return (
    <div className="app-screen debrief">
      <main className="debrief-main" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <div>
            <p className="app-eyebrow" lang={lang}>
              {title}
            </p>
            <div className="debrief-outcome">
              <h1>{t(`outcome.${report.outcome}`)}</h1>
              {report.outcome === 'won' && report.unfixedCauses !== undefined && (
                <MedalBadge medal={report.medal} />
              )}
            </div>
          </div>
          <Actions {...props} at={at} isRunning={report.outcome === 'running'} />
        </header>
        {classRun?.panel}
        <RunReview
          session={session}
          world={world}
          report={report}
          text={text}
          search={search}
          reference={reference}
          formatEvent={formatEvent}
          onSeek={seekAndScroll}
          isInClass={classRun !== undefined}
        />
        {base !== null && (
          <p className="app-notice">
            {t('earlier.body', { time: formatSimulatedClock(base.world, base.world.now) })}
          </p>
        )}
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
        {at >= (base?.world.now ?? 0) && (
          <ErrorBoundary name={t('moment.title')}>
            <WorldSnapshotView
              hasClusterView={classRun?.hasClusterView ?? true}
              session={session}
              at={at}
              onSeek={setAt}
            />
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
        <div className="debrief-pair">
          <section className="app-card debrief-card" aria-labelledby="objectives-done">
            <h2 id="objectives-done">{t('objectives.title')}</h2>
            <ol className="debrief-objectives">
              {report.objectives.map((objective) => (
                <li key={objective.id} data-met={objective.metAtMs !== null}>
                  <span lang={text?.lang}>{titleOf(objective.id)}</span>
                  <span className="debrief-when">
                    {objective.metAtMs === null
                      ? t('objectives.open')
                      : t('objectives.met', { duration: formatDuration(objective.metAtMs) })}
                  </span>
                </li>
              ))}
            </ol>
          </section>
          <LazyReadingList world={world} search={search} />
        </div>
        {report.outcome !== 'running' && back === undefined && <ShareResultCard session={session} />}
      </main>
    </div>
  );
}

/** Returns the time of the first fault, or the end of the run if there was none. */
const firstFaultAt = ({ events, now }: World): number =>
  eventsSinceRunStart(events).find(({ type }) => type === 'fault.struck')?.at ?? now;

function Actions(props: DebriefViewProps & { readonly at: number; readonly isRunning: boolean }) {
  const { t } = useTranslation('debrief');
  const services = useServices();
  const { session, at, back, classRun } = props;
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
      {classRun?.retry}
      {at >= (session.base?.world.now ?? 0) && (
        <button type="button" className="app-button" onClick={() => void fork()}>
          {t(classRun === undefined ? 'actions.fork' : 'actions.forkUngraded')}
        </button>
      )}
      {back === undefined && classRun === undefined && (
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
