import { type KeyboardEvent, type PointerEvent, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { DowntimeCauseRow, World } from '#domain';
import { listDetectedNodeFailures } from '#domain/selectors';
import { formatNumber } from '#i18n';
import type { ReferenceTimeline } from '../../game/history/run-replays.ts';
import { ToggleButton } from '../../shell/controls/button.tsx';
import { useElementSize } from '../../shell/use-element-size.ts';
import { formatSimulatedClock } from '../room/clock-text.ts';
import type { EventFormatter } from './event-formatter.ts';
import { TimelineChart } from './timeline-chart.tsx';
import {
  countAffectedUsersAt,
  createReferenceMarks,
  createTimelineMarks,
  findLatestMark,
  getIncidentTimeRange,
  getSliderStopStepsAway,
  laneSymbols,
  listMainLanes,
  listOutages,
  listSliderStops,
  sumOutages,
  type TimelineMark,
  type TimelineNote,
  timelineLaneIds,
  withManualRecoveries,
} from './timeline-model.ts';
import { TIMELINE_HEIGHTS } from './timeline-scale.ts';
import { describeOutages, formatRunTime } from './timeline-text.ts';
import './timeline.css';

/** The timeline opens zoomed if the incident takes up less than this share of the run. */
const MIN_LEGIBLE_SHARE = 0.25;
/** The margin at each end of the axis, which shows that an outage began or ended there. */
const MARGIN_SHARE = 0.02;

/** Shows the outages, faults and actions of a run. It is a slider, and selecting a time opens the replay. */
export function DebriefTimeline(props: {
  readonly world: World;
  readonly at: number;
  readonly onSeek: (at: number) => void;
  readonly isReplayOpen: boolean;
  readonly onToggleReplay: (isOpen: boolean) => void;
  /** Whether any users connected during the run. */
  readonly hasUsers: boolean;
  readonly notes: readonly TimelineNote[];
  /** The periods of recovery that the trainee started. */
  readonly manualRecoveries: readonly DowntimeCauseRow[];
  readonly formatEvent: EventFormatter;
  /** The reference run. Null until it has been computed, and while the trainee's run is in progress. */
  readonly reference: ReferenceTimeline | null;
  readonly formatReferenceEvent: EventFormatter;
}) {
  const { t } = useTranslation('debrief');
  const { world, at, formatEvent, reference, isReplayOpen, manualRecoveries } = props;
  const endMs = Math.max(1, world.now);
  const marks = useMemo(() => createTimelineMarks(world.events), [world]);
  const outages = useMemo(
    () => sumOutages(withManualRecoveries(listOutages(world), manualRecoveries)),
    [world, manualRecoveries],
  );
  const referenceOutages = useMemo(() => sumOutages(reference ? listOutages(reference) : []), [reference]);
  const stops = useMemo(() => listSliderStops(marks, endMs), [marks, endMs]);
  const incidentRange = useMemo(() => getIncidentTimeRange(outages, marks, endMs), [outages, marks, endMs]);
  const { range, canZoom, isZoomed, setIsZoomed } = useZoom(incidentRange, endMs, at);
  const [showsAllLanes, setShowsAllLanes] = useState(false);
  const hasBand = outages.length > 0;
  const lanes = showsAllLanes ? timelineLaneIds : listMainLanes([...marks, ...props.notes], hasBand);
  const { band, phases, lane: laneHeight, axis } = TIMELINE_HEIGHTS;
  const heights = [...(hasBand ? [band + phases] : []), ...lanes.map(() => laneHeight), axis];
  const rows = { gridTemplateRows: heights.map((height) => `${height}rem`).join(' ') };
  const track = useRef<HTMLDivElement>(null);
  const { width } = useElementSize(track);
  const formatMark = ({ event, lane }: TimelineMark) =>
    (lane === 'reference' ? props.formatReferenceEvent : formatEvent)(event);
  const referenceLaneMarks = useMemo(() => createReferenceMarks(reference?.events ?? []), [reference]);
  const last = findLatestMark(marks, at);
  const description = [
    last === undefined ? t('timeline.start') : formatMark(last),
    ...useUndetectedFailureNotes(world, at),
  ].join(' · ');
  // An ongoing outage is listed as ending with the run, but its users are still affected then.
  const countedAt = Object.keys(world.ledger.open).length > 0 ? Math.min(at, world.now - 1) : at;
  const affectedUsers = countAffectedUsersAt(outages, countedAt);
  const onKeyDown = (event: KeyboardEvent) => {
    const steps = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1, PageUp: 10, PageDown: -10 }[
      event.key
    ];
    const ends = { Home: stops[0], End: stops.at(-1), Enter: at }[event.key];
    const target = ends ?? (steps && getSliderStopStepsAway(stops, at, steps));
    if (target === undefined) return;
    event.preventDefault();
    props.onSeek(target);
    props.onToggleReplay(true);
  };
  const seekToPointer = (event: PointerEvent) => {
    const box = track.current?.getBoundingClientRect();
    if (box === undefined || box.width === 0) return;
    const share = Math.max(0, Math.min(1, (event.clientX - box.left) / box.width));
    const time = Math.round(range[0] + share * (range[1] - range[0]));
    props.onSeek(Math.max(0, Math.min(world.now, time)));
  };
  return (
    <div className="timeline">
      <div className="timeline-head">
        <h2 id="timeline-title">{t(props.hasUsers ? 'timeline.experience' : 'timeline.work')}</h2>
        <div className="app-row">
          {canZoom && (
            <ToggleButton size="small" isSelected={isZoomed} onPress={() => setIsZoomed(!isZoomed)}>
              {t('timeline.close')}
            </ToggleButton>
          )}
          <ToggleButton
            size="small"
            isSelected={showsAllLanes}
            onPress={() => setShowsAllLanes(!showsAllLanes)}
          >
            {t('timeline.allLanes')}
          </ToggleButton>
          <ToggleButton
            size="small"
            isSelected={isReplayOpen}
            onPress={() => props.onToggleReplay(!isReplayOpen)}
          >
            {t('timeline.replay')}
          </ToggleButton>
        </div>
      </div>
      <div className="timeline-body">
        <ul className="timeline-lanes" aria-hidden="true" style={rows}>
          {hasBand && (
            <li className="timeline-band-label">
              <div>
                <span>█</span> {t('timeline.band')}
              </div>
              <div data-lane="reference" hidden={world.goal.outcome === 'running'}>
                <span>┅</span> {t('timeline.lane.reference')}
              </div>
            </li>
          )}
          {lanes.map((lane) => (
            <li key={lane} data-lane={lane}>
              <span>{laneSymbols[lane]}</span> {t(`timeline.lane.${lane}`)}
            </li>
          ))}
        </ul>
        <div
          ref={track}
          className="timeline-track"
          style={rows}
          role="slider"
          tabIndex={0}
          aria-label={t('timeline.title')}
          aria-valuemin={0}
          aria-valuemax={Math.round(world.now / 1000)}
          aria-valuenow={Math.round(at / 1000)}
          aria-valuetext={`${formatRunTime(world, at)} ${description}`}
          onKeyDown={onKeyDown}
          // A swipe that scrolls the page also starts with a pointer event, but it ends without a click.
          onClick={() => props.onToggleReplay(true)}
          onPointerDown={(event) => {
            event.currentTarget.setPointerCapture(event.pointerId);
            seekToPointer(event);
          }}
          onPointerMove={(event) => {
            if (event.buttons > 0) seekToPointer(event);
          }}
        >
          {width > 0 && (
            <TimelineChart
              world={world}
              at={isReplayOpen ? at : null}
              lanes={lanes}
              notes={props.notes}
              marks={[...marks, ...referenceLaneMarks]}
              band={hasBand ? { own: outages, reference: referenceOutages } : null}
              range={range}
              width={width}
              formatMark={formatMark}
            />
          )}
        </div>
      </div>
      <p className="timeline-now" aria-live="off">
        {isReplayOpen ? (
          <>
            <strong>{formatRunTime(world, at)}</strong>{' '}
            {t('timeline.usersNow', { count: affectedUsers, users: formatNumber(affectedUsers) })} ·{' '}
            {description}
          </>
        ) : (
          <>
            {describeOutages(outages, props.hasUsers)}{' '}
            <span className="debrief-when">{t('timeline.select')}</span>
          </>
        )}
      </p>
      {isReplayOpen && <ResolvedCauses world={world} notes={props.notes} />}
    </div>
  );
}

/** Lists when each of several causes was resolved, because the chart omits the labels that would overlap. */
function ResolvedCauses({
  world,
  notes,
}: {
  readonly world: World;
  readonly notes: readonly TimelineNote[];
}) {
  const resolved = notes.filter(({ tone }) => tone === 'good').toSorted((a, b) => a.at - b.at);
  if (resolved.length < 2) return null;
  return (
    <p className="debrief-when">
      {resolved.map(({ at, text }) => `${formatRunTime(world, at)} ${text}`).join(' · ')}
    </p>
  );
}

/** Returns the visible time range. Selecting a time outside the incident shows the entire run. */
function useZoom(incident: readonly [number, number], endMs: number, at: number) {
  const share = (incident[1] - incident[0]) / endMs;
  const [isZoomed, setIsZoomed] = useState(share < MIN_LEGIBLE_SHARE);
  const [from, to] = isZoomed ? incident : [0, endMs];
  const margin = Math.ceil((to - from) * MARGIN_SHARE);
  const range = [Math.floor(from - margin), Math.ceil(to + margin)] as const;
  const [previousAt, setPreviousAt] = useState(at);
  if (at !== previousAt) {
    setPreviousAt(at);
    if (at < range[0] || at > range[1]) setIsZoomed(false);
  }
  return { range, canZoom: share < 1, isZoomed, setIsZoomed };
}

/** Describes the node failures that the cluster had not yet detected at the given time. */
function useUndetectedFailureNotes(world: World, at: number): readonly string[] {
  const { t } = useTranslation('debrief');
  return listDetectedNodeFailures(world.events)
    .filter(({ failedAt, noticedAt }) => failedAt <= at && at < noticedAt)
    .map(({ node, failedAt, noticedAt }) =>
      t('timeline.unnoticed', {
        node,
        time: formatSimulatedClock(world, noticedAt),
        seconds: formatNumber((noticedAt - failedAt) / 1000, 1),
      }),
    );
}
