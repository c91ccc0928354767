import { type ReactNode, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  ActionPane,
  ConsoleFrame,
  listBranchIds,
  MessageBox,
  SplitPane,
  TreeView,
  useRetainedState,
} from '#ui';
import { ActionMenuBar } from '../shared/action-menu-bar.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { ManagerDialog } from './dialogs/manager-dialog.tsx';
import { listObjectActions, listPageActions } from './model/actions.ts';
import type { DialogRequest } from './model/dialog-request.ts';
import {
  buildTree,
  findDetailsList,
  findPageList,
  getPageLabel,
  listPages,
  type PageId,
  type Row,
} from './model/pages.ts';
import { type Activity, createTaskRunner } from './model/task-runner.ts';
import { EventsPage } from './views/events-page.tsx';
import { toMenuItems } from './views/menu-items.ts';
import { ObjectList } from './views/object-list.tsx';
import { PowerShellLine } from './views/powershell-line.tsx';
import { ClusterSummary, Overview } from './views/summaries.tsx';
import '../cluster-administrator/cluster-administrator.css';
import './failover-cluster-manager.css';

/** The selected page, the row that is selected in its list, and the one that is selected in that row's details. */
interface Selection {
  readonly page: PageId;
  /** Storage is a folder in the tree, which shows the page of its disks. */
  readonly isStorage?: boolean;
  readonly row?: string | null;
  readonly detail?: string | null;
}

interface LatestActivity {
  readonly activity: Activity;
  readonly takenBack: number;
}

/** Returns the console's task runner and its latest activity. */
function useActivity(session: ConsoleProps['session']) {
  const { t } = useTranslation('consoles-failover');
  const [latest, setLatest] = useRetainedState<LatestActivity | null>('activity', null);
  const [restored] = useState(latest);
  // A script does not survive a reload.
  if (latest === restored && latest?.activity.isRunning === true)
    setLatest({
      ...latest,
      activity: { ...latest.activity, isRunning: false, errors: [t('problem.reloaded')] },
    });
  const engine = useCommands(session);
  const commands = useMemo(
    () =>
      createTaskRunner(session, engine, (activity) =>
        setLatest({ activity, takenBack: session.takenBack() }),
      ),
    [session, engine, setLatest],
  );
  // An undo takes the action back, and its line with it.
  return { activity: latest?.takenBack === session.takenBack() ? latest.activity : null, commands };
}

/** The console of a current cluster. It runs on the management workstation, and connects to any node that answers. */
export function FailoverClusterManager({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation(['consoles-failover', 'consoles-cluadmin']);
  const [chosen, select] = useRetainedState<Selection>('chosen', { page: 'cluster' });
  const [collapsed, setCollapsed] = useRetainedState<readonly string[]>('collapsed', []);
  const [dialog, setDialog] = useRetainedState<DialogRequest | null>('dialog', null);
  const { activity, commands } = useActivity(session);
  const [dismissed, dismiss] = useState(activity);

  const pages = listPages(world);
  const page = [chosen.page, 'cluster' as const].find((one) => pages.includes(one)) ?? 'overview';
  const tree = buildTree(world);
  const list = findPageList(world, page);
  const row = list?.rows.find(({ id }) => id === chosen.row);
  const details = row && findDetailsList(world, row.object);
  const target = details?.rows.find(({ id }) => id === chosen.detail) ?? row;

  const context = { world, commands, onOpen: setDialog };
  const toPage = (id: string) => (id === 'storage' ? 'disks' : (id as PageId));
  const pageMenu = (id: PageId) => toMenuItems(listPageActions(world, id), context);
  const rowMenu = (one?: Row) =>
    one ? toMenuItems(listObjectActions(world, one.object), context) : pageMenu(page);
  const title = getPageLabel(world, page);
  const sections = [
    { id: page, label: title, items: pageMenu(page) },
    ...(target ? [{ id: target.id, label: target.cells.name ?? '', items: rowMenu(target) }] : []),
  ];
  const errors = activity === dismissed || dialog !== null ? [] : (activity?.errors ?? []);

  const content = (
    <div className="fcm-page">
      <h2 className="fcm-heading">{page === 'cluster' ? t('summary.heading', { name: title }) : title}</h2>
      {page === 'overview' && <Overview items={pageMenu(page)} />}
      {page === 'cluster' && <ClusterSummary world={world} />}
      {page === 'events' && <EventsPage session={session} world={world} />}
      {list && (
        <ObjectList
          key={page}
          list={list}
          heading={page === 'cluster' ? t('list.coreResources') : undefined}
          selectedId={target === row ? row?.id : undefined}
          onSelect={(id) => select({ page, row: id })}
          getMenu={rowMenu}
        />
      )}
      {details && (
        <ObjectList
          key={row.id}
          list={details}
          heading={t('details', { name: row.cells.name ?? '', list: t(`list.${details.id}`) })}
          selectedId={target === row ? undefined : target?.id}
          onSelect={(id) => select({ page, row: row.id, detail: id })}
          getMenu={rowMenu}
        />
      )}
    </div>
  );
  return (
    <ConsoleFrame
      menuBar={<ActionMenuBar entries={rowMenu(target)} />}
      statusBar={<PowerShellLine activity={activity} world={world} />}
    >
      <div className="fcm">
        <SplitPane
          firstLabel={t('tree')}
          secondLabel={title}
          initialShare={0.28}
          first={
            <TreeView
              label={t('tree')}
              nodes={tree}
              expandedIds={listBranchIds(tree).filter((id) => !collapsed.includes(id))}
              onExpandedChange={(ids) => setCollapsed(listBranchIds(tree).filter((id) => !ids.includes(id)))}
              selectedId={chosen.isStorage && page === 'disks' ? 'storage' : page}
              onSelect={(id) => select({ page: toPage(id), isStorage: id === 'storage' })}
              contextMenu={(id) => pageMenu(toPage(id))}
            />
          }
          second={content}
        />
        <ActionPane label={t('actions')} sections={sections} />
      </div>
      {dialog && (
        <ManagerDialog
          key={dialog.kind}
          {...{ session, node, activity, ...context }}
          request={dialog}
          onClose={() => {
            setDialog(null);
            // A wizard has shown the errors of its own task.
            dismiss(activity);
          }}
        />
      )}
      {errors.length > 0 && (
        <MessageBox kind="error" title={t('page.overview')} onAnswer={() => dismiss(activity)}>
          {errors.join('\n')}
        </MessageBox>
      )}
    </ConsoleFrame>
  );
}
