import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerLoad, EvsUserCounts, StoreMemoryCounters } from '#domain/selectors';
import { formatNumber } from '#i18n';
import { GroupBox } from '#ui';
import { PropertyGroup } from '../shared/property-list.tsx';
import { describeGraph, formatAsMegabytes, formatKilobytes, formatUsagePercent } from './formatters.ts';
import { UsageGraph, UsageMeter } from './load-graph.tsx';
import { HISTORY_SPAN_MS, type LoadSample, toGraphPoints } from './load-history.ts';

export interface PerformancePageProps {
  readonly load: ComputerLoad;
  readonly users: readonly EvsUserCounts[];
  /** Null if the Information Store is not running on this computer. */
  readonly store: StoreMemoryCounters | null;
  readonly history: readonly LoadSample[];
  /** The simulated time at the right edge of the graphs. */
  readonly now: number;
}

/** The Performance tab, which shows current and recent CPU and memory usage, and the connected users. */
export function PerformancePage({ load, users, store, history, now }: PerformancePageProps): ReactNode {
  const { t } = useTranslation('consoles-task-manager');
  const { memory } = load;
  const frame = { now, spanMs: HISTORY_SPAN_MS };
  const cpu = toGraphPoints(history, ({ cpuPercent }) => cpuPercent);
  const commit = toGraphPoints(history, ({ commitKb }) => commitKb);
  const inMegabytes = (kb: number) => formatAsMegabytes(t, kb);
  return (
    <div className="tm-page">
      <div className="tm-gauges">
        <GroupBox label={t('performance.cpu')}>
          <UsageMeter
            label={t('performance.cpu')}
            share={load.cpuPercent / 100}
            valueText={formatUsagePercent(load.cpuPercent)}
          />
        </GroupBox>
        <GroupBox label={t('performance.cpuHistory')}>
          <UsageGraph
            text={describeGraph(t, t('performance.cpuHistory'), cpu, frame, formatUsagePercent)}
            points={cpu}
            frame={{ ...frame, top: 100 }}
          />
        </GroupBox>
        <GroupBox label={t('performance.memory')}>
          <UsageMeter
            label={t('performance.memory')}
            share={memory.commitTotal / memory.commitLimit}
            valueText={inMegabytes(memory.commitTotal)}
          />
        </GroupBox>
        <GroupBox label={t('performance.memoryHistory')}>
          <UsageGraph
            text={describeGraph(t, t('performance.memoryHistory'), commit, frame, inMegabytes)}
            points={commit}
            frame={{ ...frame, top: memory.commitLimit }}
          />
        </GroupBox>
      </div>
      <GroupBox label={t('performance.users')}>
        <Users users={users} />
      </GroupBox>
      <div className="tm-totals">
        <PropertyGroup
          className="tm-facts"
          label={t('totals.physical')}
          entries={[
            [t('totals.total'), formatKilobytes(t, memory.physicalTotal)],
            [t('totals.available'), formatKilobytes(t, memory.physicalAvailable)],
          ]}
        />
        <PropertyGroup
          className="tm-facts"
          label={t('totals.commit')}
          entries={[
            [t('totals.total'), formatKilobytes(t, memory.commitTotal)],
            [t('totals.limit'), formatKilobytes(t, memory.commitLimit)],
          ]}
        />
      </div>
      {store === null ? null : (
        <PropertyGroup
          className="tm-facts"
          label={t('store.counters')}
          entries={[
            [t('store.largestBlock'), formatAsMegabytes(t, store.largestBlockKb)],
            [t('store.largeFreeBlocks'), formatNumber(store.largeFreeBlocks)],
          ]}
        />
      )}
    </div>
  );
}

function Users({ users }: { users: readonly EvsUserCounts[] }): ReactNode {
  const { t } = useTranslation('consoles-task-manager');
  if (users.length === 0) return <p className="k-status">{t('performance.noUsers')}</p>;
  return (
    <dl className="tm-facts">
      {users.map(({ evs, name, connected, users: all }) => (
        <div key={evs}>
          <dt>{name}</dt>
          <dd>
            {t('performance.connected', { connected: formatNumber(connected), users: formatNumber(all) })}
          </dd>
        </div>
      ))}
    </dl>
  );
}
