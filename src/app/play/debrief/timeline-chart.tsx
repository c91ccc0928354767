import { useMemo } from 'react';
import type { World } from '#domain';
import { formatNumber } from '#i18n';
import { formatSimulatedClock } from '../room/clock-text.ts';
import { laneSymbols, type Outage, type TimelineMark, timelineLaneIds } from './timeline-model.ts';
import { axisTicks, laneY, placeLabels, TIMELINE_HEIGHTS, TIMELINE_PLOT_HEIGHT } from './timeline-scale.ts';

const TICK_GAP_PX = 110;
const MINUTE_MS = 60_000;

/** The chart behind the timeline slider. Hidden from screen readers, which read the slider's text instead. */
export function TimelineChart(props: {
  readonly world: World;
  readonly at: number;
  readonly marks: readonly TimelineMark[];
  readonly outages: readonly Outage[];
  /** The reference solution's outages, drawn as outlines. */
  readonly reference: readonly Outage[];
  readonly range: readonly [number, number];
  readonly width: number;
  readonly formatMark: (mark: TimelineMark) => string;
}) {
  const { world, at, marks, range, width } = props;
  const [fromMs, toMs] = range;
  const timeToX = (time: number) => ((time - fromMs) / Math.max(1, toMs - fromMs)) * width;
  const visibleMarks = marks.filter(({ event }) => event.at >= fromMs && event.at <= toMs);
  const ticks = axisTicks(range, width, TICK_GAP_PX, world.startsAtMs);
  const labels = placeLabels(visibleMarks, timeToX, width, props.formatMark, useTextWidth());
  const hasCursor = at >= fromMs && at <= toMs;
  const cursorX = timeToX(at);
  return (
    <div className="timeline-picture" aria-hidden="true">
      <svg width={width} height={TIMELINE_PLOT_HEIGHT + TIMELINE_HEIGHTS.axis} className="timeline-svg">
        <Lanes width={width} />
        {ticks.map((tick) => (
          <path
            key={tick}
            d={`M${timeToX(tick)} ${TIMELINE_HEIGHTS.flag} V${TIMELINE_PLOT_HEIGHT}`}
            className="timeline-tick"
          />
        ))}
        <OutageBand outages={props.outages} reference={props.reference} timeToX={timeToX} width={width} />
        {visibleMarks.map((mark) => (
          <path
            key={`${mark.lane} ${mark.event.id}`}
            d={`M${timeToX(mark.event.at)} ${laneY(mark.lane) - TIMELINE_HEIGHTS.mark / 2} v${TIMELINE_HEIGHTS.mark}`}
            className="timeline-mark"
            data-tone={mark.tone}
            data-refused={mark.event.type === 'command.refused'}
            data-past={mark.event.at <= at}
          />
        ))}
        {hasCursor && (
          <path
            d={`M${cursorX} ${TIMELINE_HEIGHTS.flag - 6} V${TIMELINE_PLOT_HEIGHT}`}
            className="timeline-cursor"
          />
        )}
      </svg>
      <MarkLabels labels={labels} />
      <AxisLabels world={world} ticks={ticks} timeToX={timeToX} width={width} />
      {hasCursor && (
        <span className="timeline-flag" style={{ left: Math.max(40, Math.min(width - 40, cursorX)) }}>
          {formatSimulatedClock(world, at)}
        </span>
      )}
    </div>
  );
}

/** Shades every other lane, so that a label and its mark visibly share a row. */
function Lanes({ width }: { readonly width: number }) {
  const { flag, lane: height } = TIMELINE_HEIGHTS;
  return timelineLaneIds.map((lane, index) => (
    <g key={lane}>
      {index % 2 === 0 && (
        <rect y={flag + index * height} width={width} height={height} className="timeline-lane" />
      )}
      <path d={`M0 ${laneY(lane)} H${width}`} className="timeline-rule" />
      <text x={4} y={laneY(lane) + 4} className="timeline-symbol">
        {laneSymbols[lane]}
      </text>
    </g>
  ));
}

function MarkLabels({ labels }: { readonly labels: ReturnType<typeof placeLabels> }) {
  return labels.map((label) => (
    <span
      key={label.key}
      className="timeline-label"
      data-side={label.side}
      style={{
        left: label.xPx,
        top: laneY(label.lane) - TIMELINE_HEIGHTS.mark / 2 - 19 - label.row * 17,
      }}
    >
      {label.text}
    </span>
  ));
}

/** Labels the time axis, omitting ticks that are too close to either edge. */
function AxisLabels(props: {
  readonly world: World;
  readonly ticks: readonly number[];
  readonly timeToX: (time: number) => number;
  readonly width: number;
}) {
  const { world, ticks, timeToX, width } = props;
  const hasSeconds = (ticks[1] ?? MINUTE_MS) - (ticks[0] ?? 0) < MINUTE_MS;
  return ticks
    .filter((tick) => timeToX(tick) > 30 && timeToX(tick) < width - 30)
    .map((tick) => (
      <span
        key={tick}
        className="timeline-time"
        style={{ left: timeToX(tick), top: TIMELINE_PLOT_HEIGHT + 4 }}
      >
        {hasSeconds ? formatSimulatedClock(world, tick) : formatSimulatedClock(world, tick).slice(0, 5)}
      </span>
    ));
}

/** Plots the number of affected users over time. */
function OutageBand(props: {
  readonly outages: readonly Outage[];
  readonly reference: readonly Outage[];
  readonly timeToX: (time: number) => number;
  readonly width: number;
}) {
  const { outages, reference, timeToX, width } = props;
  const maxUsers = Math.max(0, ...[...outages, ...reference].map((outage) => outage.users));
  const full = TIMELINE_HEIGHTS.band - 26;
  const boxOf = ({ fromMs, toMs, users }: Outage) => {
    const height = (users / maxUsers) * full;
    const x = timeToX(fromMs);
    return { x, y: TIMELINE_PLOT_HEIGHT - height, width: Math.max(1.5, timeToX(toMs) - x), height };
  };
  return (
    <g>
      <path d={`M0 ${TIMELINE_PLOT_HEIGHT} H${width}`} className="timeline-rule" />
      {mergeOutages(outages).map((outage) => (
        <rect key={outage.fromMs} {...boxOf(outage)} className="timeline-outage" />
      ))}
      {mergeOutages(reference).map((outage) => (
        <rect key={outage.fromMs} {...boxOf(outage)} className="timeline-reference" />
      ))}
      {maxUsers > 0 && (
        <>
          <path d={`M0 ${TIMELINE_PLOT_HEIGHT - full} H${width}`} className="timeline-most" />
          <text x={width - 6} y={TIMELINE_PLOT_HEIGHT - full - 5} className="timeline-users">
            {formatNumber(maxUsers)}
          </text>
        </>
      )}
    </g>
  );
}

/** Merges consecutive outages with the same user count. The ledger splits them by cause. */
function mergeOutages(outages: readonly Outage[]): readonly Outage[] {
  const merged: Outage[] = [];
  for (const outage of outages) {
    const last = merged.at(-1);
    if (last?.toMs === outage.fromMs && last.users === outage.users) {
      merged[merged.length - 1] = { ...last, toMs: outage.toMs };
    } else {
      merged.push(outage);
    }
  }
  return merged;
}

/** Returns a function that measures a label's width in pixels, so labels that do not fit can be omitted. */
function useTextWidth(): (text: string) => number {
  return useMemo(() => {
    const context = document.createElement('canvas').getContext('2d');
    const root = getComputedStyle(document.documentElement);
    const size = Number.parseFloat(root.fontSize) * LABEL_REM;
    if (context !== null) context.font = `${size}px ${root.getPropertyValue('--s-font')}`;
    // Add a margin in case the font has not loaded yet.
    return (text) =>
      (context === null ? text.length * size * 0.6 : context.measureText(text).width * 1.04) + 10;
  }, []);
}

const LABEL_REM = 0.8125;
