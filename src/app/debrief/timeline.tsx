import {
  type KeyboardEvent,
  type PointerEvent,
  type ReactNode,
  type RefObject,
  useMemo,
  useRef,
  useState,
} from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { listDetectedNodeFailures } from '#domain/selectors';
import { formatNumber } from '#i18n';
import { formatSimulatedClock } from '../play/clock-text.ts';
import { useElementSize } from '../shell/use-element-size.ts';
import type { EventFormatter } from './event-formatter.ts';
import type { ReferenceRun } from './replay-worker.ts';
import { TimelineChart } from './timeline-chart.tsx';
import {
  countAffectedUsersAt,
  createReferenceMarks,
  createTimelineMarks,
  findLatestMark,
  getIncidentTimeRange,
  getSliderStopStepsAway,
  laneSymbols,
  listOutages,
  listSliderStops,
  type TimelineMark,
  timelineLaneIds,
} from './timeline-model.ts';
import './timeline.css';

/** The run's timeline, with a slider that steps from event to event. */
export function DebriefTimeline(props: {
  readonly world: World;
  readonly at: number;
  readonly onSeek: (at: number) => void;
  readonly formatEvent: EventFormatter;
  /** The reference run. Null until it has been computed, and while the trainee's run is in progress. */
  readonly reference: ReferenceRun | null;
  readonly formatReferenceEvent: EventFormatter;
}) {
  const { t } = useTranslation('debrief');
  const { world, at, formatEvent, reference } = props;
  const endMs = Math.max(1, world.now);
  const marks = useMemo(() => createTimelineMarks(world.events), [world]);
  const outages = useMemo(() => listOutages(world), [world]);
  const stops = useMemo(() => listSliderStops(marks, endMs), [marks, endMs]);
  const incidentRange = useMemo(() => getIncidentTimeRange(outages, marks, endMs), [outages, marks, endMs]);
  const canZoom = incidentRange[1] - incidentRange[0] < endMs;
  const [isZoomed, setIsZoomed] = useState(canZoom);
  const range = isZoomed ? incidentRange : ([0, endMs] as const);
  const track = useRef<HTMLDivElement>(null);
  const { width } = useElementSize(track);
  const seek = (time: number) => {
    if (time < range[0] || time > range[1]) setIsZoomed(false);
    props.onSeek(time);
  };
  const formatMark = ({ event, lane }: TimelineMark) =>
    (lane === 'reference' ? props.formatReferenceEvent : formatEvent)(event);
  const referenceLaneMarks = useMemo(() => createReferenceMarks(reference?.events ?? []), [reference]);
  const last = findLatestMark(marks, at);
  const notes = useUndetectedFailureNotes(world, at);
  const description = [last === undefined ? t('timeline.start') : formatMark(last), ...notes].join(' · ');
  return (
    <div className="timeline">
      <div className="timeline-head">
        <h2 id="timeline-title">{t('timeline.title')}</h2>
        {canZoom && <Zoom isZoomed={isZoomed} onChange={setIsZoomed} />}
      </div>
      <div className="timeline-body">
        <LaneLegend />
        <Slider
          world={world}
          at={at}
          description={description}
          stops={stops}
          range={range}
          track={track}
          onSeek={seek}
        >
          {width > 0 && (
            <TimelineChart
              world={world}
              at={at}
              marks={[...marks, ...referenceLaneMarks]}
              outages={outages}
              reference={reference?.outages ?? []}
              range={range}
              width={width}
              formatMark={formatMark}
            />
          )}
        </Slider>
      </div>
      <p className="timeline-now" aria-live="off">
        <strong>{formatSimulatedClock(world, at)}</strong>{' '}
        {t('timeline.usersNow', { users: formatNumber(countAffectedUsersAt(outages, at)) })} · {description}
      </p>
    </div>
  );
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

function Zoom(props: { readonly isZoomed: boolean; readonly onChange: (isZoomed: boolean) => void }) {
  const { t } = useTranslation('debrief');
  const button = (isZoomed: boolean) => (
    <button
      type="button"
      className="app-button"
      data-size="small"
      aria-pressed={props.isZoomed === isZoomed}
      onClick={() => props.onChange(isZoomed)}
    >
      {t(isZoomed ? 'timeline.close' : 'timeline.whole')}
    </button>
  );
  return (
    <div className="app-row">
      {button(true)}
      {button(false)}
    </div>
  );
}

/** The lane legend. It appears beside the track, or above it on narrow screens. */
function LaneLegend() {
  const { t } = useTranslation('debrief');
  return (
    <ul className="timeline-lanes" aria-hidden="true">
      {timelineLaneIds.map((lane) => (
        <li key={lane} data-lane={lane}>
          <span>{laneSymbols[lane]}</span> {t(`timeline.lane.${lane}`)}
        </li>
      ))}
      <li className="timeline-band-label">
        <span>█</span> {t('timeline.band')}
      </li>
    </ul>
  );
}

function Slider(props: {
  readonly world: World;
  readonly at: number;
  readonly description: string;
  readonly stops: readonly number[];
  readonly range: readonly [number, number];
  readonly track: RefObject<HTMLDivElement | null>;
  readonly onSeek: (at: number) => void;
  readonly children: ReactNode;
}) {
  const { world, at, stops, range, track, onSeek } = props;
  const onKeyDown = (event: KeyboardEvent) => {
    const steps = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1, PageUp: 10, PageDown: -10 }[
      event.key
    ];
    const ends = { Home: stops[0], End: stops.at(-1) }[event.key];
    const target = ends ?? (steps && getSliderStopStepsAway(stops, at, steps));
    if (target === undefined) return;
    event.preventDefault();
    onSeek(target);
  };
  const seekToPointer = (event: PointerEvent) => {
    const box = track.current?.getBoundingClientRect();
    if (box === undefined || box.width === 0) return;
    const share = Math.max(0, Math.min(1, (event.clientX - box.left) / box.width));
    onSeek(Math.round(range[0] + share * (range[1] - range[0])));
  };
  return (
    <div
      ref={track}
      className="timeline-track"
      role="slider"
      tabIndex={0}
      aria-labelledby="timeline-title"
      aria-valuemin={0}
      aria-valuemax={Math.round(world.now / 1000)}
      aria-valuenow={Math.round(at / 1000)}
      aria-valuetext={`${formatSimulatedClock(world, at)} ${props.description}`}
      onKeyDown={onKeyDown}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        seekToPointer(event);
      }}
      onPointerMove={(event) => {
        if (event.buttons > 0) seekToPointer(event);
      }}
    >
      {props.children}
    </div>
  );
}
