import { useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { chartStatePath, listClusterNodes } from '#domain/selectors';
import type { Session } from '#session';
import { ActionButton } from '../../shell/controls/button.tsx';
import { DialogCloseActions, ModalDialog } from '../../shell/controls/dialog.tsx';
import { SegmentedControl } from '../../shell/controls/segmented-control.tsx';
import {
  describeLastTransition,
  describeTimers,
  findLastTransition,
  getChartLabels,
  getHighlight,
} from './chart-activity.ts';
import type { ChartLabels } from './chart-labels.ts';
import { FactList } from './fact-list.tsx';
import { findStoreName } from './inspect-stores.ts';
import type { Inspection } from './inspection.ts';
import type { Statechart, TransitionDefinition } from './statechart.ts';
import { StatechartDiagram, type StatechartDiagramProps } from './statechart-diagram.tsx';
import { statecharts } from './statecharts.ts';

interface ChartSectionProps {
  readonly session: Session;
  readonly world: World;
  readonly inspection: Inspection;
  readonly showsInternals: boolean;
}

/** An object can have many charts for interfaces or stores, so those are named after their node or store. */
function getChartName(world: World, chart: string): string {
  const node = listClusterNodes(world).find(({ id }) => chart.startsWith(`interface:${id}|`));
  return (
    node?.name ?? findStoreName(world, chart) ?? getChartLabels(world.charts[chart]?.machine ?? '').title
  );
}

/** Shows one of an object's statecharts, and lets the user switch to the others. */
export function ChartSection(props: ChartSectionProps) {
  const { t } = useTranslation('inspector');
  const { world, inspection } = props;
  const [chosen, setChosen] = useState('');
  const chartId = inspection.charts.includes(chosen) ? chosen : (inspection.charts[0] ?? '');
  const chart = statecharts[world.charts[chartId]?.machine ?? ''];
  if (chart === undefined) return null;
  const segments = inspection.charts.map((id) => ({ id, label: getChartName(world, id) }));
  return (
    <>
      {segments.length > 1 && (
        <SegmentedControl
          label={t('chart.choose')}
          segments={segments}
          value={chartId}
          onChange={setChosen}
        />
      )}
      <Chart {...props} chartId={chartId} chart={chart} />
    </>
  );
}

function Chart(props: ChartSectionProps & { readonly chartId: string; readonly chart: Statechart }) {
  const { t, i18n } = useTranslation('inspector');
  const { session, world, chartId, chart, showsInternals } = props;
  const [isEnlarged, setEnlarged] = useState(false);
  const last = showsInternals ? findLastTransition(session, chartId) : undefined;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the labels are in the current language
  const { labels, highlight } = useMemo(
    () => ({ labels: getChartLabels(chart.machine), highlight: getHighlight(chart, last) }),
    [chart, last, i18n.language],
  );
  const path = chartStatePath(world, chartId);
  const current = showsInternals ? path : (path.split('.')[0] ?? '');
  const label = t('chart.label', { title: labels.title, state: labels.statePath(current) });
  const diagram = { chart, labels, current, highlight, label };
  if (!showsInternals) return <StatechartDiagram {...diagram} view="outline" />;
  return (
    <>
      <div className="inspector-chart">
        <StatechartDiagram {...diagram} view="compact" />
        <TransitionList
          label={t('chart.exits')}
          labels={labels}
          transitions={chart.transitions.filter(({ from }) => from.includes(current))}
        />
      </div>
      <FactList
        facts={[...describeTimers(world, chartId, last), ...describeLastTransition(session, chart, last)]}
      />
      <ActionButton size="small" onPress={() => setEnlarged(true)}>
        {t('chart.enlarge')}
      </ActionButton>
      {isEnlarged && (
        <ChartDialog name={props.inspection.name} diagram={diagram} onClose={() => setEnlarged(false)} />
      )}
    </>
  );
}

/** Lists a diagram's arrows for screen readers. */
function TransitionList(props: {
  readonly label: string;
  readonly labels: ChartLabels;
  readonly transitions: readonly TransitionDefinition[];
}) {
  const { t } = useTranslation('inspector');
  const { labels } = props;
  const lines = props.transitions.map((one) =>
    t('chart.transition', {
      from: labels.statePath(one.source),
      to: labels.statePath(one.target),
      trigger: labels.transition(one),
    }),
  );
  return (
    <ul className="u-hidden" aria-label={props.label}>
      {lines.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}

function ChartDialog(props: {
  readonly name: string;
  readonly diagram: Omit<StatechartDiagramProps, 'view'>;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('inspector');
  const { chart, labels } = props.diagram;
  const scroller = useRef<HTMLElement>(null);
  useEffect(() => {
    // The dialog has no size until it has opened.
    const frame = requestAnimationFrame(() =>
      scroller.current
        ?.querySelector('rect[data-current="true"]')
        ?.scrollIntoView({ block: 'center', inline: 'center' }),
    );
    return () => cancelAnimationFrame(frame);
  }, []);
  return (
    <ModalDialog
      title={t('chart.dialog', { name: props.name, title: labels.title })}
      size="page"
      onClose={props.onClose}
    >
      <p className="inspector-note">{t('chart.legend')}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll the diagram */}
      <section ref={scroller} className="inspector-enlarged" tabIndex={0} aria-label={t('chart.choose')}>
        <StatechartDiagram {...props.diagram} view="detailed" />
        <TransitionList label={t('chart.all')} labels={labels} transitions={chart.transitions} />
      </section>
      <DialogCloseActions onClose={props.onClose} />
    </ModalDialog>
  );
}
