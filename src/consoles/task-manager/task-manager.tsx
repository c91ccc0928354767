import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode } from '#domain';
import {
  computerLoad,
  findNodeByName,
  listEvsUserCountsOnNode,
  listNicLoads,
  readStoreMemoryCounters,
} from '#domain/selectors';
import {
  ConsoleFrame,
  isMotionReduced,
  MenuBar,
  type MenuItem,
  StatusBar,
  TabPages,
  useCloseWindow,
} from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { useWorldValue } from '../shared/use-world.ts';
import { findDiskCheckedBy } from './end-process.ts';
import { formatAsMegabytes, formatUsagePercent, type TaskManagerTranslator } from './formatters.ts';
import { getLoadHistory } from './load-history.ts';
import { NetworkingPage } from './networking-page.tsx';
import { PerformancePage } from './performance-page.tsx';
import { ProcessesPage } from './processes-page.tsx';
import '../shared/windows-consoles.css';
import './task-manager.css';

/** The simulated time between graph updates. The interval is longer if the user prefers reduced motion. */
const STEP_MS = 2_000;
const REDUCED_MOTION_STEP_MS = 30_000;

const pages = ['processes', 'performance', 'networking'] as const;
type Page = (typeof pages)[number];

/** Windows Task Manager, which shows a server's processes and load. */
export function TaskManager(props: ConsoleProps): ReactNode {
  const computer = findNodeByName(props.world, props.node);
  return computer === undefined ? null : <TaskManagerContent {...props} computer={computer} />;
}

function TaskManagerContent({
  session,
  node,
  world,
  computer,
}: ConsoleProps & { computer: ComputerNode }): ReactNode {
  const { t } = useTranslation('consoles-task-manager');
  const [page, setPage] = useState<Page>('processes');
  const commands = useCommands(session);
  const close = useCloseWindow();
  const stepMs = isMotionReduced() ? REDUCED_MOTION_STEP_MS : STEP_MS;
  const step = useWorldValue(session, ({ now }) => Math.floor(now / stepMs));
  const now = Math.max(step * stepMs, world.now);
  const load = computerLoad(world, computer);
  const { processes, memory } = load;
  const history = getLoadHistory(session, node);
  const contents: Readonly<Record<Page, ReactNode>> = {
    processes: (
      <ProcessesPage
        commands={commands}
        node={node}
        processes={processes}
        findDisk={(process) => findDiskCheckedBy(world, computer, process)}
        account={world.cluster?.serviceAccount ?? ''}
      />
    ),
    performance: (
      <PerformancePage
        load={load}
        users={listEvsUserCountsOnNode(world, computer.id)}
        store={readStoreMemoryCounters(world, computer)}
        history={history}
        now={now}
      />
    ),
    networking: (
      <NetworkingPage node={node} connections={listNicLoads(world, computer)} history={history} now={now} />
    ),
  };
  return (
    <ConsoleFrame
      menuBar={<MenuBar menus={menusOf(t, page, setPage, close)} />}
      statusBar={
        <StatusBar
          parts={[
            t('status.processes', { count: processes.length }),
            t('status.cpu', { usage: formatUsagePercent(load.cpuPercent) }),
            t('status.commit', {
              total: formatAsMegabytes(t, memory.commitTotal),
              limit: formatAsMegabytes(t, memory.commitLimit),
            }),
          ]}
        />
      }
    >
      <div className="k-tabs">
        <TabPages
          label={t('tabs')}
          selectedTab={page}
          onSelectTab={(id) => setPage(pages.find((known) => known === id) ?? 'processes')}
          tabs={pages.map((id) => ({ id, label: t(`tab.${id}`), content: contents[id] }))}
        />
      </div>
    </ConsoleFrame>
  );
}

function menusOf(
  t: TaskManagerTranslator,
  page: Page,
  onPage: (page: Page) => void,
  onExit: () => void,
): readonly MenuItem[] {
  return [
    {
      id: 'file',
      label: t('menu.file'),
      accessKey: t('menu.file').charAt(0),
      children: [{ id: 'exit', label: t('menu.exit'), onAction: onExit }],
    },
    {
      id: 'view',
      label: t('menu.view'),
      accessKey: t('menu.view').charAt(0),
      children: pages.map((id) => ({
        id,
        label: t(`tab.${id}`),
        isChecked: id === page,
        onAction: () => onPage(id),
      })),
    },
  ];
}
