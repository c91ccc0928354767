import { memo } from 'react';
import type { Highlight } from './chart-activity.ts';
import {
  type ChartLabels,
  estimateTextWidth,
  FONT_SIZE,
  LINE_HEIGHT,
  STATE_LINE_LENGTH,
  wrapText,
} from './chart-labels.ts';
import {
  type Arrow,
  type Diagram,
  isWithinState,
  type Point,
  SIDEBAR_WIDTH,
  type StateBox,
  type Statechart,
} from './statechart.ts';

export interface StatechartDiagramProps {
  readonly chart: Statechart;
  readonly view: 'outline' | 'compact' | 'detailed';
  readonly labels: ChartLabels;
  /** The path of the current state. */
  readonly current: string;
  readonly highlight: Highlight | null;
  /** The accessible name. */
  readonly label: string;
}

/** The drawing order of arrows. Later ones cover earlier ones where they share a line. */
const EMPHASES = ['faint', 'normal', 'exit', 'taken'] as const;
type Emphasis = (typeof EMPHASES)[number];

const REM_PX = 16;

/** Draws any statechart from its precomputed layout. */
export const StatechartDiagram = memo(function StatechartDiagram(props: StatechartDiagramProps) {
  const { chart, view, labels, current, highlight } = props;
  const diagram = chart[view];
  const transitionsOf = (arrow: Arrow) =>
    arrow.transitions.flatMap((index) => chart.transitions[index] ?? []);
  const startsIn = (arrow: Arrow, path: string) => arrow.source === '' || isWithinState(path, arrow.source);
  const taken = diagram.arrows.find(
    (arrow) =>
      highlight !== null &&
      startsIn(arrow, highlight.from) &&
      transitionsOf(arrow).includes(highlight.definition),
  );
  const emphasisOf = (arrow: Arrow): Emphasis => {
    if (arrow === taken) return 'taken';
    const isExit =
      startsIn(arrow, current) && transitionsOf(arrow).some(({ from }) => from.includes(current));
    if (isExit && view !== 'outline') return 'exit';
    return arrow.isSecondary ? 'faint' : 'normal';
  };
  // In a small diagram, opposite arrows share a line. The last transition must point only one way.
  const arrows = diagram.arrows.filter(
    ({ source, target }) => view === 'detailed' || source !== taken?.target || target !== taken.source,
  );
  const width = Math.max(SIDEBAR_WIDTH, diagram.width);
  const left = Math.round((diagram.width - width) / 2);
  const drawBoxes = (hasChildren: boolean) =>
    diagram.boxes
      .filter((box) => box.hasChildren === hasChildren)
      .map((box) => <Box key={box.path} box={box} current={current} />);
  return (
    <svg
      className="statechart"
      data-view={view}
      role="img"
      aria-label={props.label}
      viewBox={`${left} 0 ${width} ${diagram.height}`}
      fontSize={FONT_SIZE}
      style={{ inlineSize: `${width / REM_PX}rem` }}
    >
      {drawBoxes(true)}
      {EMPHASES.flatMap((emphasis) =>
        arrows
          .filter((arrow) => emphasisOf(arrow) === emphasis)
          .map((arrow) => (
            <g key={`${arrow.source}>${arrow.target}`} className="statechart-arrow" data-emphasis={emphasis}>
              <polyline points={arrow.points.join(' ')} />
              <polygon points={getArrowhead(arrow.points, emphasis === 'taken' ? 8 : 6).join(' ')} />
              {arrow.label !== undefined && (
                <ArrowLabel center={arrow.label} lines={labels.arrowLines(transitionsOf(arrow))} />
              )}
            </g>
          )),
      )}
      {drawBoxes(false)}
      {diagram.boxes.map((box) => (
        <BoxLabel key={box.path} box={box} text={labels.state(box.path)} current={current} />
      ))}
      {taken !== undefined && highlight !== null && view === 'compact' && (
        <TakenLabel diagram={diagram} arrow={taken} text={highlight.text} />
      )}
    </svg>
  );
});

function Box({ box, current }: { readonly box: StateBox; readonly current: string }) {
  const { path, hasChildren, ...bounds } = box;
  return (
    <rect
      className="statechart-state"
      data-state={path}
      data-compound={hasChildren}
      data-current={isWithinState(current, path)}
      rx={5}
      {...bounds}
    />
  );
}

function BoxLabel({
  box,
  text,
  current,
}: {
  readonly box: StateBox;
  readonly text: string;
  readonly current: string;
}) {
  const lines = box.hasChildren ? [text] : wrapText(text, STATE_LINE_LENGTH);
  const top = box.hasChildren ? 3 : (box.height - lines.length * LINE_HEIGHT) / 2;
  return (
    <g
      className="statechart-name"
      data-compound={box.hasChildren}
      data-current={isWithinState(current, box.path)}
      textAnchor={box.hasChildren ? 'start' : 'middle'}
    >
      <Lines at={[box.x + (box.hasChildren ? 6 : box.width / 2), box.y + top]} lines={lines} />
    </g>
  );
}

/** Draws lines of text downward from a point. */
function Lines({ at: [x, y], lines }: { readonly at: Point; readonly lines: readonly string[] }) {
  const placed = lines.map((line, index) => ({ line, baseline: y + (index + 1) * LINE_HEIGHT - 3 }));
  return placed.map(({ line, baseline }) => (
    <text key={baseline} x={x} y={baseline}>
      {line}
    </text>
  ));
}

/** Draws a label that covers the lines behind it. */
function ArrowLabel({
  center: [x, y],
  lines,
}: {
  readonly center: Point;
  readonly lines: readonly string[];
}) {
  const [width, height] = [labelWidth(lines), lines.length * LINE_HEIGHT];
  return (
    <g className="statechart-label" textAnchor="middle">
      <rect x={x - width / 2} y={y - height / 2} width={width} height={height} rx={3} />
      <Lines at={[x, y - height / 2]} lines={lines} />
    </g>
  );
}

const labelWidth = (lines: readonly string[]): number => Math.max(...lines.map(estimateTextWidth)) + 6;

/** Labels the last transition near its arrowhead, between two rows of states, unless that would hide it. */
function TakenLabel(props: { readonly diagram: Diagram; readonly arrow: Arrow; readonly text: string }) {
  const { diagram, text } = props;
  const { points, target } = props.arrow;
  const [[startX] = [0], [, bendY] = [0, 0], [x, y] = [0, 0]] = [
    points.at(-3) ?? points[0],
    ...points.slice(-2),
  ];
  const half = labelWidth([text]) / 2;
  const fits = ([center]: Point) => Math.abs(center - diagram.width / 2) + half <= SIDEBAR_WIDTH / 2 + 8;
  const parent = diagram.boxes.findLast(({ path }) => target.startsWith(`${path}.`));
  // Prefer the side that the arrow does not come from.
  const beside = (startX > x ? [-1, 1] : [1, -1]).map(
    (side): Point => [x + side * (half + 6), bendY < y ? y - 10 : y + 10],
  );
  const center =
    parent === undefined
      ? beside.find(fits)
      : ([parent.x + parent.width / 2, parent.y + parent.height + 9] as const);
  if (center === undefined) return null;
  return (
    <g className="statechart-arrow" data-emphasis="taken">
      <ArrowLabel center={center} lines={[text]} />
    </g>
  );
}

/** Returns the corners of the arrowhead at the end of a line whose segments are horizontal or vertical. */
function getArrowhead(points: readonly Point[], length: number): readonly Point[] {
  const [[fromX, fromY] = [0, 0], [x, y] = [0, 0]] = points.slice(-2);
  const [dx, dy] = [Math.sign(x - fromX) * length, Math.sign(y - fromY) * length];
  return [
    [x, y],
    [x - dx - dy / 2, y - dy - dx / 2],
    [x - dx + dy / 2, y - dy + dx / 2],
  ];
}
