import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { findNodeByName } from '#domain/selectors';
import {
  ConsoleFrame,
  ListView,
  listBranchIds,
  type MenuEntry,
  SplitPane,
  StatusBar,
  type TreeNode,
  TreeView,
  useRetainedState,
} from '#ui';
import { ActionMenuBar } from '../shared/action-menu-bar.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { useWorldValue } from '../shared/use-world.ts';
import { buildGoExchangeTree, fixedBranchIds, resolveTreeLocation } from './console-tree.ts';
import { formatServerState } from './formatters.ts';
import { getListColumns, listDetailsRows } from './lists.ts';
import { buildActionMenu, type ServerDialogRequest } from './menus.ts';
import { ServerActionDialog } from './server-action-dialog.tsx';
import { ServerPage } from './server-page.tsx';
import { listManagedServers } from './servers.ts';
import '../shared/windows-consoles.css';
import './goexchange.css';

/** Returns the latest world and re-renders every simulated minute to update job progress and start times. */
function useWorldByMinute({ session }: ConsoleProps): World {
  useWorldValue(session, ({ now }) => Math.floor(now / 60_000));
  return session.frame().world;
}

/**
 * The GOexchange console, which manages the agents on the nodes. It is free and available on every server
 * (GX-1, GX-3).
 */
export function GoExchangeConsole(props: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  const commands = useCommands(props.session);
  const world = useWorldByMinute(props);
  const [selection, setSelection] = useRetainedState<{ id: string; row: string | null }>('selection', {
    id: fixedBranchIds.maintenance,
    row: props.node,
  });
  const [dialog, open] = useRetainedState<ServerDialogRequest | null>('dialog', null);
  const servers = listManagedServers(world, props.node);
  const place = resolveTreeLocation(servers, selection.id);
  const { server, view } = place;
  const lines = listDetailsRows(world, servers, place, t);
  const chosen = lines.find(({ id }) => id === selection.row)?.id ?? null;
  const tools = { commands, t, open };
  const navigate = (id: string) => setSelection({ id, row: null });
  const menuOfBranch = (id: string) => buildActionMenu(resolveTreeLocation(servers, id), null, tools);
  const menuOf = (row: string | null) =>
    server === undefined ? menuOfBranch(row ?? '') : buildActionMenu(place, row, tools);
  const onOpen = (row: string) =>
    server === undefined
      ? navigate(row)
      : open({ kind: view === 'history' ? 'report' : 'plan', node: server.id, row });
  const onSelect = (row: string | null) => setSelection({ ...selection, row });
  const onCreated = (row: string) => {
    setSelection({ id: `${dialog?.node}/jobs`, row });
    open(null);
  };
  const computer = findNodeByName(world, dialog?.node ?? '');
  const tree = buildGoExchangeTree(world, servers, t);
  const status = server === undefined ? '' : `${server.id}: ${formatServerState(world, server, t)}`;
  const renderDetails = () => {
    if (selection.id === fixedBranchIds.recovery) return <p className="k-hint">{t('empty.recovery')}</p>;
    if (server !== undefined && view === undefined) return <ServerPage world={world} server={server} />;
    const kind = view ?? 'maintenance';
    return (
      <ListView
        key={kind}
        label={t(`view.${kind}`)}
        rows={lines}
        columns={getListColumns(kind, t)}
        fitsColumns
        icon={({ icon }) => icon}
        selectedId={chosen}
        onSelect={onSelect}
        onOpen={onOpen}
        contextMenu={menuOf}
        emptyText={t(`empty.${kind}`)}
      />
    );
  };
  return (
    <ConsoleFrame
      menuBar={
        <ActionMenuBar
          id="action"
          label={t('menu.action')}
          exitLabel={t('menu.exit')}
          entries={menuOf(chosen)}
        />
      }
      statusBar={<StatusBar parts={[status]} />}
    >
      <SplitPane
        firstLabel={t('tree')}
        secondLabel={t('details')}
        initialShare={0.28}
        first={<Tree nodes={tree} selectedId={selection.id} onSelect={navigate} contextMenu={menuOfBranch} />}
        second={renderDetails()}
      />
      {dialog === null || computer === undefined ? null : (
        <ServerActionDialog
          {...dialog}
          world={world}
          computer={computer}
          commands={commands}
          onCreated={onCreated}
          onClose={() => open(null)}
        />
      )}
    </ConsoleFrame>
  );
}

/** The console tree. It tracks only collapsed branches, so that a newly installed agent appears expanded. */
function Tree(props: {
  readonly nodes: readonly TreeNode[];
  readonly selectedId: string;
  readonly onSelect: (id: string) => void;
  readonly contextMenu: (id: string) => readonly MenuEntry[];
}): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  const [closed, setClosed] = useState<readonly string[]>([]);
  const allBut = (ids: readonly string[]) => listBranchIds(props.nodes).filter((id) => !ids.includes(id));
  return (
    <TreeView
      {...props}
      label={t('tree')}
      expandedIds={allBut(closed)}
      onExpandedChange={(ids) => setClosed(allBut(ids))}
    />
  );
}
