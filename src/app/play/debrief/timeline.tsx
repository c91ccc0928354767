import { type KeyboardEvent, type PointerEvent, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { listDetectedNodeFailures } from '#domain/selectors';
import { formatNumber } from '#i18n';
import { ToggleButton } from '../../shell/controls/button.tsx';
import { useElementSize } from '../../shell/use-element-size.ts';
import { formatSimulatedClock } from '../room/clock-text.ts';
import type { EventFormatter } from './event-formatter.ts';
import type { ReferenceTimeline } from './run-replays.ts';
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
  readonly reference: ReferenceTimeline | null;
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
  const onKeyDown = (event: KeyboardEvent) => {
    const steps = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1, PageUp: 10, PageDown: -10 }[
      event.key
    ];
    const ends = { Home: stops[0], End: stops.at(-1) }[event.key];
    const target = ends ?? (steps && getSliderStopStepsAway(stops, at, steps));
    if (target === undefined) return;
    event.preventDefault();
    seek(target);
  };
  const seekToPointer = (event: PointerEvent) => {
    const box = track.current?.getBoundingClientRect();
    if (box === undefined || box.width === 0) return;
    const share = Math.max(0, Math.min(1, (event.clientX - box.left) / box.width));
    seek(Math.round(range[0] + share * (range[1] - range[0])));
  };
  return (
    <div className="timeline">
      <div className="timeline-head">
        <h2 id="timeline-title">{t('timeline.title')}</h2>
        {canZoom && (
          <div className="app-row">
            {[true, false].map((zooms) => (
              <ToggleButton
                key={String(zooms)}
                size="small"
                isSelected={isZoomed === zooms}
                onPress={() => setIsZoomed(zooms)}
              >
                {t(zooms ? 'timeline.close' : 'timeline.whole')}
              </ToggleButton>
            ))}
          </div>
        )}
      </div>
      <div className="timeline-body">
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
        <div
          ref={track}
          className="timeline-track"
          role="slider"
          tabIndex={0}
          aria-labelledby="timeline-title"
          aria-valuemin={0}
          aria-valuemax={Math.round(world.now / 1000)}
          aria-valuenow={Math.round(at / 1000)}
          aria-valuetext={`${formatSimulatedClock(world, at)} ${description}`}
          onKeyDown={onKeyDown}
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
              at={at}
              marks={[...marks, ...referenceLaneMarks]}
              outages={outages}
              reference={reference?.outages ?? []}
              range={range}
              width={width}
              formatMark={formatMark}
            />
          )}
        </div>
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
