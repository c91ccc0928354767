import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { NicLoad } from '#domain/selectors';
import { formatNumber } from '#i18n';
import { GroupBox, type ListColumn, ListView } from '#ui';
import { describeGraph, formatUsagePercent, type TaskManagerTranslator } from './formatters.ts';
import { getPercentAxisMax, maxVisibleValue } from './graph-shape.ts';
import { UsageGraph } from './load-graph.tsx';
import { HISTORY_SPAN_MS, type LoadSample, toGraphPoints } from './load-history.ts';

export interface NetworkingPageProps {
  readonly node: string;
  readonly connections: readonly NicLoad[];
  readonly history: readonly LoadSample[];
  /** The simulated time at the right edge of the graphs. */
  readonly now: number;
}

/** The Networking tab, which shows each connection's current and recent utilization. */
export function NetworkingPage({ node, connections, history, now }: NetworkingPageProps): ReactNode {
  const { t } = useTranslation('consoles-task-manager');
  return (
    <div className="tm-page">
      {connections.map((connection) => (
        <GroupBox key={connection.id} label={connection.name}>
          <ConnectionGraph connection={connection} history={history} now={now} />
        </GroupBox>
      ))}
      <ListView<NicLoad>
        label={t('networking.list', { node })}
        columns={columnsOf(t)}
        rows={connections}
        icon={({ state }) => ({
          name: 'network',
          state: state === 'operational' ? undefined : state === 'unplugged' ? 'error' : 'warning',
        })}
        emptyText={t('networking.none')}
      />
    </div>
  );
}

function ConnectionGraph({
  connection,
  history,
  now,
}: Pick<NetworkingPageProps, 'history' | 'now'> & { connection: NicLoad }): ReactNode {
  const { t } = useTranslation('consoles-task-manager');
  const frame = { now, spanMs: HISTORY_SPAN_MS };
  const points = toGraphPoints(history, ({ network }) => network[connection.id] ?? 0);
  const top = getPercentAxisMax(maxVisibleValue(points, frame));
  return (
    <div className="tm-scaled">
      <span className="tm-scale" aria-hidden="true">
        <span>{formatUsagePercent(top)}</span>
        <span>{formatUsagePercent(0)}</span>
      </span>
      <UsageGraph
        text={describeGraph(t, connection.name, points, frame, (value) => formatUsagePercent(value, 2))}
        points={points}
        frame={{ ...frame, top }}
      />
    </div>
  );
}

function columnsOf(t: TaskManagerTranslator): readonly ListColumn<NicLoad>[] {
  return [
    { id: 'name', label: t('column.adapter'), text: ({ name }) => name, width: 184 },
    {
      id: 'utilisation',
      label: t('column.utilisation'),
      text: ({ utilisationPercent }) => formatUsagePercent(utilisationPercent, 2),
      sortBy: ({ utilisationPercent }) => utilisationPercent,
      align: 'end',
      width: 84,
    },
    {
      id: 'speed',
      label: t('column.speed'),
      text: ({ speedMbps }) =>
        speedMbps === null
          ? t('networking.noSpeed')
          : t('networking.speed', { speed: formatNumber(speedMbps) }),
      sortBy: ({ speedMbps }) => speedMbps ?? 0,
      align: 'end',
      width: 84,
    },
    { id: 'state', label: t('column.state'), text: ({ state }) => t(`networking.state.${state}`), width: 96 },
  ];
}
