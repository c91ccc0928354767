import { Suspense, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { eventsSinceRunStart } from '#domain/selectors';
import { ms } from '#kernel';
import { findManualRecoveries, getLevelActivity, type Moment } from '#session';
import { isLocalLevel } from '../../game/custom-levels/level-identity.ts';
import { getAnalysis, useBackgroundReplays } from '../../game/history/use-replays.ts';
import { getLocalizedLevelText } from '../../game/level-text.ts';
import { continueInSolo } from '../../game/solo-run.ts';
import { useServices } from '../../platform/services.ts';
import { Card } from '../../shell/controls/card.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { useChallengeViews } from '../challenge-views.ts';
import { offersFailureTest } from '../failure-test/availability.ts';
import { analyzeCase } from './case-analysis.ts';
import { formatCauseName } from './case-cards.tsx';
import { DebriefHeader } from './debrief-header.tsx';
import type { DebriefViewProps } from './debrief-props.ts';
import { DebriefSection, type DebriefSectionId, debriefSectionIds } from './debrief-section.tsx';
import { DowntimeCauseTable } from './downtime-cause-table.tsx';
import { createEventFormatter } from './event-formatter.ts';
import { FailureTestCard } from './failure-test-card.tsx';
import { findCostliestInjectedFault } from './injected-faults.ts';
import { LazyReadingList } from './lazy-reading-list.tsx';
import { FirstFindingCard, FixesCard } from './lead-card.tsx';
import { LessonSummary } from './lesson-summary.tsx';
import { OwnRunCard } from './own-run-card.tsx';
import { RecordCard } from './record-card.tsx';
import { RecoveryCard } from './recovery-card.tsx';
import { RecoveryMetricsCard } from './recovery-metrics-card.tsx';
import { ReplayCards } from './replay-cards.tsx';
import { ObjectivesCard, RunFigures } from './run-figures.tsx';
import { ActionCards, LessonCards } from './run-review.tsx';
import { RunbookCard } from './runbook-card.tsx';
import { ShareResultCard } from './share-result.tsx';
import { DebriefTimeline } from './timeline.tsx';
import { listInterruptions, listTimelineNotes } from './timeline-notes.ts';
import { useFindingHistory } from './use-finding-history.ts';
import { DowntimeCard, Verdict } from './verdict.tsx';
import { endedBeforeService } from './verdict-text.ts';
import './debrief.css';

export function DebriefView(props: DebriefViewProps) {
  const challenge = useChallengeViews();
  if (getLevelActivity(props.session.level).debrief !== 'design') return <LabDebrief {...props} />;
  return (
    <Suspense fallback={<LoadingScreen />}>
      <challenge.Debrief {...props} />
    </Suspense>
  );
}

/** Shows a run's first finding, timeline, lesson and verdict. The replay and the details open on request. */
function LabDebrief(props: DebriefViewProps) {
  const { session, mode, back, classRun } = props;
  const { t, i18n } = useTranslation('debrief');
  const services = useServices();
  const replays = useBackgroundReplays(session);
  // The run may still be in progress, so take a snapshot when the debrief opens.
  const [{ report, world }] = useState(() => ({ report: session.report(), world: session.frame().world }));
  const [at, setAt] = useState(() => firstFaultAt(world));
  // A run in progress has no verdict yet, so its details are all that there is to see.
  const isOver = report.outcome !== 'running';
  const [open, setOpen] = useState<readonly DebriefSectionId[]>(isOver ? [] : debriefSectionIds);
  const [isReplayOpen, setReplayOpen] = useState(!isOver);
  const toggle = (id: DebriefSectionId, isOpen: boolean) =>
    setOpen((ids) => [...ids.filter((one) => one !== id), ...(isOpen ? [id] : [])]);
  const section = (id: DebriefSectionId) => ({ id, isOpen: open.includes(id), onToggle: toggle });
  const showReplay = () => {
    flushSync(() => setReplayOpen(true));
    document.getElementById('debrief-timeline')?.scrollIntoView({ block: 'start' });
  };
  const showOnTimeline = (time: number) => {
    setAt(time);
    showReplay();
  };
  const toggleReplay = (isOpen: boolean) => (isOpen && !isReplayOpen ? showReplay() : setReplayOpen(isOpen));
  const isSolo = mode === 'solo';
  // A fork is stored as a solo run, so this browser must have its level.
  const canFork = useResolvedValue(async () => isSolo || isLocalLevel(services, session), session.level.hash);
  const retryFrom = ({ at, logLength }: Moment) => continueInSolo(services, session.fork(ms(at), logLength));
  const resumeFrom = (at: number) => retryFrom({ at, logLength: session.log().length });
  const text = useMemo(
    () => getLocalizedLevelText(session.level, i18n.language, world),
    [session, i18n.language, world],
  );
  const findings = useMemo(() => analyzeCase(session.level, world, text), [session, world, text]);
  const manualRecoveries = useMemo(
    () => [...findManualRecoveries(session, report.causes).keys()],
    [session, report],
  );
  const titleOf = (id: string) => text?.objectives[id]?.title ?? id;
  const formatEvent = createEventFormatter(session.log(), session.frame().world.events, titleOf);
  const review = { ...replays, session, world, report, text, findings, formatEvent, onSeek: showOnTimeline };
  const { reference } = replays;
  const nameCause = (id: string) => {
    const cause = world.goal.incident?.causes.find((one) => one.id === id);
    return cause === undefined ? id : formatCauseName(cause);
  };
  const run = { session, world, report, titleOf, nameCause };
  useFindingHistory(run, replays.search, isSolo && back === undefined);
  const { fixes = [], findings: all = [] } = getAnalysis(replays.search);
  const corrected = all.filter(({ rank }) => rank === 'corrected');
  const hasFinding = isOver
    ? report.medal !== 'gold' && report.assessment !== undefined
    : mode === 'watch' || mode === 'exam' || classRun?.isReview === true;
  const hasLeadCard = hasFinding || (isOver && fixes.length + corrected.length > 0);
  const scores = isOver && !endedBeforeService(report) && (
    <>
      <DowntimeCard report={report} horizonMs={session.level.horizonMs} />
      {report.realTime && report.assessment !== undefined && (
        <RecordCard session={session} report={report} showsRecord={back === undefined && canFork === true} />
      )}
    </>
  );
  return (
    <div className="app-screen debrief">
      <main className="debrief-main" id="main" tabIndex={-1}>
        <DebriefHeader
          session={session}
          report={report}
          back={back}
          classControls={classRun && <>{classRun.retry}</>}
          isWatched={mode === 'watch'}
        />
        {classRun?.panel}
        <div className="debrief-lead">
          {hasFinding ? (
            <FirstFindingCard
              run={run}
              search={replays.search}
              onShow={showOnTimeline}
              onRetry={canFork && back === undefined ? retryFrom : null}
              isGraded={!isSolo}
            />
          ) : (
            hasLeadCard && <FixesCard run={run} fixes={fixes} corrected={corrected} />
          )}
          <Card as="section" id="debrief-timeline" className="debrief-card" aria-labelledby="timeline-title">
            <DebriefTimeline
              world={world}
              at={at}
              onSeek={setAt}
              isReplayOpen={isReplayOpen}
              onToggleReplay={toggleReplay}
              hasUsers={report.served}
              manualRecoveries={manualRecoveries}
              notes={listTimelineNotes(
                findings,
                replays.search,
                listInterruptions(world, session.log()),
                findCostliestInjectedFault(review, report),
              )}
              formatEvent={formatEvent}
              reference={reference}
              formatReferenceEvent={createEventFormatter(
                reference?.log ?? [],
                reference?.events ?? [],
                titleOf,
              )}
            />
          </Card>
          {isReplayOpen && (
            <div className="debrief-section">
              <ReplayCards
                session={session}
                world={world}
                formatEvent={formatEvent}
                at={at}
                onSeek={setAt}
                onResume={canFork ? resumeFrom : null}
                classRun={classRun}
              />
            </div>
          )}
          {isOver && (
            <div className="debrief-summary">
              {report.onYourOwn ? (
                <OwnRunCard session={session} report={report} />
              ) : (
                <LessonSummary {...review} />
              )}
              <Verdict run={run} />
              {hasLeadCard && scores}
            </div>
          )}
          {scores && !hasLeadCard && <div className="debrief-scores">{scores}</div>}
        </div>
        {props.children}
        <div className="debrief-sections">
          <DebriefSection {...section('lessons')}>
            <LessonCards {...review} />
            <LazyReadingList world={world} levelId={session.level.id} search={replays.search} />
          </DebriefSection>
          <DebriefSection {...section('actions')}>
            <ActionCards {...review} run={run} canFork={canFork === true} />
          </DebriefSection>
          {offersFailureTest(session.level, world, mode) && (
            <DebriefSection {...section('failureTest')}>
              <FailureTestCard session={session} world={world} firstFaultAt={firstFaultAt(world)} />
            </DebriefSection>
          )}
          <DebriefSection {...section('figures')}>
            <RunFigures report={report} world={world} />
            {report.served && <RecoveryMetricsCard world={world} period="run" />}
            <RecoveryCard session={session} world={world} />
            <div className="debrief-columns">
              <Card className="debrief-card">
                <h2>{t('ledger.title')}</h2>
                <DowntimeCauseTable session={session} world={world} report={report} />
                {report.causes.some(({ kind }) => kind === 'diagnosis' || kind === 'repair') && (
                  <p className="debrief-when">{t('ledger.about')}</p>
                )}
                {hasWeightedDowntime(world) && <p className="debrief-when">{t('ledger.weights')}</p>}
              </Card>
              <ObjectivesCard report={report} titleOf={titleOf} lang={text?.lang} />
            </div>
            {isOver && <RunbookCard session={session} />}
            {isOver && back === undefined && <ShareResultCard session={session} mode={mode} />}
          </DebriefSection>
        </div>
      </main>
    </div>
  );
}

const hasWeightedDowntime = ({ ledger }: World): boolean =>
  [...ledger.entries, ...Object.values(ledger.open)].some(({ counted }) => counted !== undefined);

/** Returns the time of the first fault, or the end of the run if there was none. */
const firstFaultAt = ({ events, now }: World): number =>
  eventsSinceRunStart(events).find(({ type }) => type === 'fault.struck')?.at ?? now;
