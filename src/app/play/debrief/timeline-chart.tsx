import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { downtimeKindMessageKey } from '#content';
import type { World } from '#domain';
import { formatDuration, formatNumber, translate } from '#i18n';
import { MINUTE_MS } from '#kernel';
import {
  laneSymbols,
  listPhases,
  type Outage,
  type TimelineLaneId,
  type TimelineMark,
  type TimelineNote,
} from './timeline-model.ts';
import { axisTicks, placeLabels, TIMELINE_HEIGHTS, thinMarks } from './timeline-scale.ts';
import { formatRunTime } from './timeline-text.ts';

const TICK_GAP_REM = 7.5;
const LABEL_REM = 0.8125;

/** The conversions between the run's time, text and pixels. */
interface Scale {
  readonly width: number;
  readonly remPx: number;
  readonly timeToX: (time: number) => number;
  readonly textWidth: (text: string) => number;
}

/** The chart behind the timeline slider. Hidden from screen readers, which read the slider's text instead. */
export function TimelineChart(props: {
  readonly world: World;
  /** The selected time, or null if the chart has no cursor. */
  readonly at: number | null;
  readonly lanes: readonly TimelineLaneId[];
  readonly marks: readonly TimelineMark[];
  readonly notes: readonly TimelineNote[];
  /** The affected users over time, in the run and in the reference solution. Null hides that part. */
  readonly band: { readonly own: readonly Outage[]; readonly reference: readonly Outage[] } | null;
  readonly range: readonly [number, number];
  readonly width: number;
  readonly formatMark: (mark: TimelineMark) => string;
}) {
  const { world, at, lanes, band, range, width } = props;
  const [fromMs, toMs] = range;
  const { remPx, textWidth } = useTextMetrics();
  const timeToX = (time: number) => ((time - fromMs) / Math.max(1, toMs - fromMs)) * width;
  const scale = { width, remPx, timeToX, textWidth };
  const isInRange = (time: number) => time >= fromMs && time <= toMs;
  const marks = thinMarks(
    props.marks.filter(({ event, lane }) => lanes.includes(lane) && isInRange(event.at)),
    timeToX,
  );
  const notes = props.notes.filter((note) => isInRange(note.at));
  const labels = placeLabels(marks, timeToX, width, props.formatMark, textWidth, notes);
  const ticks = axisTicks(range, width, TICK_GAP_REM * remPx, world.startsAtMs);
  const lanesTop = band === null ? 0 : (TIMELINE_HEIGHTS.band + TIMELINE_HEIGHTS.phases) * remPx;
  const topOf = (row: number) => lanesTop + row * TIMELINE_HEIGHTS.lane * remPx;
  const bottom = topOf(lanes.length);
  const markPx = TIMELINE_HEIGHTS.mark * remPx;
  const drawMark = (lane: TimelineLaneId, time: number) =>
    `M${timeToX(time)} ${topOf(lanes.indexOf(lane)) + 2} v${markPx}`;
  const cursorX = at !== null && isInRange(at) ? timeToX(at) : null;
  return (
    <div className="timeline-picture" aria-hidden="true">
      <svg width={width} height={bottom} className="timeline-svg">
        {lanes.map((lane, row) => (
          <g key={lane}>
            {row % 2 === 0 && (
              <rect y={topOf(row)} width={width} height={topOf(1) - topOf(0)} className="timeline-lane" />
            )}
            <text x={1} y={topOf(row) + markPx} className="timeline-symbol">
              {laneSymbols[lane]}
            </text>
          </g>
        ))}
        <path d={ticks.map((tick) => `M${timeToX(tick)} 0 V${bottom}`).join(' ')} className="timeline-tick" />
        <path d={`M0 ${bottom} H${width}`} className="timeline-rule" />
        {band !== null && <OutageBand {...band} scale={scale} />}
        {marks.map(({ lane, event, tone }) => (
          <path
            key={`${lane} ${event.id}`}
            d={drawMark(lane, event.at)}
            className="timeline-mark"
            data-tone={tone}
            data-refused={event.type === 'command.refused'}
            data-past={at === null || event.at <= at}
          />
        ))}
        {[...new Map(notes.map((note) => [drawMark(note.lane, note.at), note.tone]))].map(([path, tone]) => (
          <path key={path} d={path} className="timeline-mark" data-tone={tone} data-past />
        ))}
        {cursorX !== null && <path d={`M${cursorX} 0 V${bottom}`} className="timeline-cursor" />}
      </svg>
      {band !== null && <Phases periods={band.own} scale={scale} />}
      {labels.map((label) => (
        <span
          key={label.key}
          className="timeline-label"
          data-side={label.side}
          data-tone={label.tone}
          style={{
            left: label.xPx,
            top: topOf(lanes.indexOf(label.lane)) + 2 + markPx + label.row * TIMELINE_HEIGHTS.label * remPx,
            maxWidth: label.widthPx,
          }}
        >
          {label.text}
        </span>
      ))}
      <AxisLabels world={world} ticks={ticks} top={bottom} scale={scale} />
    </div>
  );
}

/** Labels the time axis, omitting ticks that are too close to either edge. */
function AxisLabels(props: {
  readonly world: World;
  readonly ticks: readonly number[];
  readonly top: number;
  readonly scale: Scale;
}) {
  const { world, ticks, top } = props;
  const { timeToX, textWidth, width } = props.scale;
  const hasSeconds = (ticks[1] ?? Number.POSITIVE_INFINITY) - (ticks[0] ?? 0) < MINUTE_MS;
  return ticks.map((tick) => {
    const text = formatRunTime(world, tick, hasSeconds);
    const left = timeToX(tick);
    return (
      Math.min(left, width - left) > textWidth(text) / 2 && (
        <span key={tick} className="timeline-time" style={{ left, top }}>
          {text}
        </span>
      )
    );
  });
}

/** Plots the number of affected users over time, with the reference solution as an outline. */
function OutageBand(props: {
  readonly own: readonly Outage[];
  readonly reference: readonly Outage[];
  readonly scale: Scale;
}) {
  const { t } = useTranslation('debrief');
  const { own, reference } = props;
  const { timeToX, width, remPx } = props.scale;
  const all = [...own, ...reference];
  const maxUsers = Math.max(1, ...all.map(({ users, counted = users }) => counted));
  const isWeighted = all.every(({ users }) => users < maxUsers) && all.length > 0;
  const [top, base] = [1.3 * remPx, TIMELINE_HEIGHTS.band * remPx];
  const draw = (periods: readonly Outage[]) =>
    periods
      .map(({ fromMs, toMs, users, counted = users }, index) => {
        const start = periods[index - 1]?.toMs === fromMs ? '' : `M${timeToX(fromMs)} ${base}`;
        const end = periods[index + 1]?.fromMs === toMs ? '' : `V${base}`;
        return `${start} V${base - (counted / maxUsers) * (base - top)} H${timeToX(toMs)} ${end}`;
      })
      .join(' ');
  return (
    <g>
      <path d={`M0 ${base} H${width}`} className="timeline-rule" />
      <path d={`M0 ${top} H${width}`} className="timeline-tick" />
      <path d={draw(own)} className="timeline-outage" />
      <path d={draw(reference)} className="timeline-reference" />
      <text x={6} y={top - 5} className="timeline-users">
        {t(isWeighted ? 'timeline.weightedScale' : 'timeline.scale', {
          users: formatNumber(maxUsers, 0),
          count: maxUsers,
        })}
      </text>
    </g>
  );
}

/** Divides the outages into their phases, and names each phase if there is room. */
function Phases({ periods, scale }: { readonly periods: readonly Outage[]; readonly scale: Scale }) {
  return listPhases(periods).map(({ fromMs, toMs, kind }) => {
    const left = Math.max(0, scale.timeToX(fromMs));
    const width = Math.min(scale.width, scale.timeToX(toMs)) - left;
    const name = translate(kind === 'manual' ? 'debrief:ledger.manual' : downtimeKindMessageKey(kind), {});
    const text = [`${name} · ${formatDuration(toMs - fromMs)}`, name].find(
      (one) => scale.textWidth(one) <= width,
    );
    return (
      width > 0 && (
        <span
          key={fromMs}
          className="timeline-phase"
          data-kind={kind}
          style={{ left, width, top: `${TIMELINE_HEIGHTS.band}rem` }}
        >
          {text}
        </span>
      )
    );
  });
}

/** Returns the size of a rem and a function that measures a label, so that labels that do not fit can be omitted. */
function useTextMetrics(): Pick<Scale, 'remPx' | 'textWidth'> {
  const root = getComputedStyle(document.documentElement);
  const remPx = Number.parseFloat(root.fontSize);
  const font = root.getPropertyValue('--s-font');
  return useMemo(() => {
    const context = document.createElement('canvas').getContext('2d');
    const size = remPx * LABEL_REM;
    if (context !== null) context.font = `${size}px ${font}`;
    // Add a margin in case the font has not loaded yet.
    const textWidth = (text: string) =>
      (context === null ? text.length * size * 0.6 : context.measureText(text).width * 1.04) + 14;
    return { remPx, textWidth };
  }, [remPx, font]);
}
