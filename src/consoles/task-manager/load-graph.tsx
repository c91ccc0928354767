import type { ReactNode } from 'react';
import { GRAPH_HEIGHT, GRAPH_WIDTH, type GraphAxisRanges, graphPath } from './graph-shape.ts';
import type { GraphPoint } from './load-history.ts';

const COLUMNS = 10;
const ROWS = 5;
const SEGMENTS = 16;

export interface UsageGraphProps {
  /** A description of the graph for screen readers. */
  readonly text: string;
  readonly points: readonly GraphPoint[];
  readonly frame: GraphAxisRanges;
}

/** A usage history graph. Each grid column covers one tenth of the time span. */
export function UsageGraph({ text, points, frame }: UsageGraphProps): ReactNode {
  return (
    <svg
      className="tm-graph"
      role="img"
      aria-label={text}
      viewBox={`0 0 ${GRAPH_WIDTH} ${GRAPH_HEIGHT}`}
      preserveAspectRatio="none"
    >
      <path className="tm-grid" d={grid} />
      <path className="tm-line" d={graphPath(points, frame)} />
    </svg>
  );
}

export interface UsageMeterProps {
  readonly label: string;
  /** The usage, from 0 to 1. */
  readonly share: number;
  readonly valueText: string;
}

/** A segmented usage meter with its value underneath. */
export function UsageMeter({ label, share, valueText }: UsageMeterProps): ReactNode {
  const lit = Math.min(SEGMENTS, Math.ceil(share * SEGMENTS));
  return (
    <div
      className="tm-meter"
      role="meter"
      aria-label={label}
      aria-valuemin={0}
      aria-valuemax={100}
      aria-valuenow={Math.round(share * 100)}
      aria-valuetext={valueText}
    >
      <svg viewBox="0 0 40 64" preserveAspectRatio="none" aria-hidden="true">
        <path className="tm-lamp" d={segmentPath(lit, SEGMENTS)} />
        <path className="tm-lamp is-lit" d={segmentPath(0, lit)} />
      </svg>
      <span>{valueText}</span>
    </div>
  );
}

const grid = [
  ...Array.from({ length: COLUMNS - 1 }, (_, i) => `M${((i + 1) * GRAPH_WIDTH) / COLUMNS} 0V${GRAPH_HEIGHT}`),
  ...Array.from({ length: ROWS - 1 }, (_, i) => `M0 ${((i + 1) * GRAPH_HEIGHT) / ROWS}H${GRAPH_WIDTH}`),
].join('');

/** Builds the SVG path for a range of meter rows, counted from the bottom. Each row has two segments. */
function segmentPath(from: number, to: number): string {
  return Array.from({ length: to - from }, (_, i) => {
    const y = 64 - (from + i + 1) * 4 + 0.5;
    return `M0 ${y}h19v3h-19zM21 ${y}h19v3h-19z`;
  }).join('');
}
