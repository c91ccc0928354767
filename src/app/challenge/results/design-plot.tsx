import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { ChallengeRules } from '#domain';
import { awardDesignMedal } from '#session';
import {
  formatDesignScores,
  formatDollars,
  formatDowntime,
  formatMinutes,
} from '../../shell/design-scores-text.ts';
import { useElementSize } from '../../shell/use-element-size.ts';
import { layOutPlot, type PlacedPoint, type PlotLayout, type PlotPoint } from './plot-layout.ts';
import '../../shell/data-table.css';
import './design-results.css';

/** The outline of each kind of point, centered on the origin. The current design shows behind any other point. */
const shapes: Readonly<Record<PlotPoint['kind'], string>> = {
  attempt: 'M-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0',
  current: 'M0-10 10 0 0 10-10 0Z',
  reference: 'M0-6.5 6 4.5H-6Z',
  trainee: 'M-5-5H5V5H-5Z',
};

/** The font size, in pixels, for which the shapes are drawn. */
const BASE_FONT_SIZE = 13;

interface DesignPlotProps {
  readonly goal: ChallengeRules;
  /** Attempts are joined by a line in this order. */
  readonly points: readonly PlotPoint[];
}

const meetsBrief = (goal: ChallengeRules, { scores }: PlotPoint): boolean =>
  awardDesignMedal(goal, scores) === 'gold';

/** Plots cost against expected downtime. Set `--design-plot-height` and the font size to scale it. */
export function DesignPlot({ goal, points }: DesignPlotProps) {
  const { t } = useTranslation('design-results');
  const canvas = useRef<HTMLDivElement>(null);
  const { width, height } = useElementSize(canvas);
  const fontSize = canvas.current
    ? Number.parseFloat(getComputedStyle(canvas.current).fontSize)
    : BASE_FONT_SIZE;
  const layout = width > 0 ? layOutPlot(goal, points, { width, height, fontSize }) : null;
  const summary = t('plot.summary', {
    budget: formatDollars(goal.budget),
    target: formatDowntime(goal.targetMinutes),
    met: points.filter((point) => meetsBrief(goal, point)).length,
    total: points.length,
  });
  const unbuilt = points.filter(({ scores }) => scores.downtimeMinutes === null).length;
  return (
    <div className="design-plot">
      <div ref={canvas} className="design-plot-canvas">
        <svg role="img" aria-label={summary} viewBox={`0 0 ${width} ${height}`}>
          {layout && <Axes layout={layout} fontSize={fontSize} />}
          {layout && <Points points={layout.points} fontSize={fontSize} />}
        </svg>
      </div>
      <ul className="design-plot-legend">
        {[...new Set(layout?.points.map(({ kind }) => kind))].map((kind) => (
          <li key={kind}>
            <svg viewBox="-10 -10 20 20" aria-hidden="true">
              <path d={shapes[kind]} data-kind={kind} />
            </svg>
            {t(`plot.kind.${kind}`)}
          </li>
        ))}
        {points.map(
          ({ id, label, shortLabel }) => shortLabel && <li key={id}>{`${shortLabel}: ${label}`}</li>,
        )}
        {layout?.points.some(({ isOffScale }) => isOffScale) && <li>{t('plot.offScale')}</li>}
        {unbuilt > 0 && <li>{t('plot.unbuilt', { count: unbuilt })}</li>}
      </ul>
      {points.length > 0 && <PointTable goal={goal} points={points} />}
    </div>
  );
}

function Axes({ layout, fontSize }: { readonly layout: PlotLayout; readonly fontSize: number }) {
  const { t } = useTranslation('design-results');
  const { area, goal } = layout;
  const [right, bottom] = [area.x + area.width, area.y + area.height];
  return (
    <>
      <rect className="design-plot-goal" {...goal} />
      <text className="design-plot-goal-label" x={area.x + fontSize / 2} y={bottom - fontSize / 2}>
        {t('plot.meets')}
      </text>
      <path className="design-plot-axis" d={`M${area.x} ${area.y}V${bottom}H${right}`} />
      <text y={fontSize}>{t('plot.downtimeAxis')}</text>
      <text x={right} y={bottom + 2.7 * fontSize} textAnchor="end">
        {t('cost')}
      </text>
      {layout.costTicks.map(({ value, at }, index) => (
        <text key={value} x={at} y={bottom + 1.4 * fontSize} textAnchor="middle" data-goal={index === 0}>
          {formatDollars(value)}
        </text>
      ))}
      {layout.downtimeTicks.map(({ value, at }, index) => (
        <text key={value} x={area.x - 6} y={at + fontSize / 3} textAnchor="end" data-goal={index === 0}>
          {formatMinutes(value)}
        </text>
      ))}
    </>
  );
}

function Points({
  points,
  fontSize,
}: {
  readonly points: readonly PlacedPoint[];
  readonly fontSize: number;
}) {
  const trail = points.filter(({ kind }) => kind === 'attempt' || kind === 'current');
  return (
    <>
      <polyline className="design-plot-trail" points={trail.map(({ x, y }) => `${x},${y}`).join(' ')} />
      {points.map(({ id, kind, x, y, label, scores, labelBox: box, isOffScale }) => (
        <g key={id}>
          <title>{`${label}: ${formatDesignScores(scores)}`}</title>
          {box && (
            <line
              className="design-plot-axis"
              x1={x}
              y1={y}
              x2={Math.min(box.x + box.width, Math.max(box.x, x))}
              y2={Math.min(box.y + box.height, Math.max(box.y, y))}
            />
          )}
          <path
            d={shapes[kind]}
            data-kind={kind}
            data-off-scale={isOffScale}
            transform={`translate(${x} ${y}) scale(${fontSize / BASE_FONT_SIZE})`}
          />
          {box && (
            <text
              className="design-plot-label"
              x={box.x + box.width <= x ? box.x + box.width : box.x}
              y={box.y + 0.92 * fontSize}
              textAnchor={box.x + box.width <= x ? 'end' : 'start'}
            >
              {box.text}
            </text>
          )}
        </g>
      ))}
    </>
  );
}

function PointTable({ goal, points }: DesignPlotProps) {
  const { t } = useTranslation('design-results');
  return (
    <details>
      <summary>{t('plot.table')}</summary>
      <table className="data-table">
        <thead>
          <tr>
            <th scope="col">{t('design')}</th>
            <th scope="col">{t('cost')}</th>
            <th scope="col">{t('downtime')}</th>
            <th scope="col">{t('plot.meets')}</th>
          </tr>
        </thead>
        <tbody>
          {points.map((point) => (
            <tr key={point.id}>
              <th scope="row">
                {point.label} <small>{t(`plot.kind.${point.kind}`)}</small>
              </th>
              <td>{formatDollars(point.scores.cost)}</td>
              <td>{formatDowntime(point.scores.downtimeMinutes)}</td>
              <td>{t(meetsBrief(goal, point) ? 'yes' : 'no')}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  );
}
