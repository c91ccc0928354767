import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { nodeNamed } from '#domain/selectors';
import {
  branchIds,
  ConsoleFrame,
  ListView,
  type MenuEntry,
  SplitPane,
  StatusBar,
  type TreeNode,
  TreeView,
} from '#ui';
import { ActionMenuBar } from '../shared/action-menu-bar.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { useWorldValue } from '../shared/use-world.ts';
import { columnsOf, type Line, linesAt } from './lists.ts';
import { menuAt, type OpenDialog } from './menus.ts';
import { branches, consoleTree, type Place, placeOf } from './places.ts';
import { ServerDialog } from './server-dialog.tsx';
import { ServerPage } from './server-page.tsx';
import { serversSeenFrom } from './servers.ts';
import { stateText } from './words.ts';
import '../shared/windows-consoles.css';
import './goexchange.css';

/** Re-renders every simulated minute, because job progress and scheduled start times depend on the clock. */
function useWorldByMinute({ session }: ConsoleProps): World {
  useWorldValue(session, ({ now }) => Math.floor(now / 60_000));
  return session.frame().world;
}

/**
 * The GOexchange console, which manages the agents on the nodes. It is free and available on every server
 * (GX-1, GX-3).
 */
export function GoExchange(props: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  const commands = useCommands(props.session);
  const world = useWorldByMinute(props);
  const [at, setAt] = useState<{ id: string; row: string | null }>({
    id: branches.maintenance,
    row: props.node,
  });
  const [dialog, open] = useState<OpenDialog | null>(null);
  const servers = serversSeenFrom(world, props.node);
  const place = placeOf(servers, at.id);
  const { server, view } = place;
  const lines = linesAt(world, servers, place, t);
  const chosen = lines.find(({ id }) => id === at.row)?.id ?? null;
  const tools = { commands, t, open };
  const go = (id: string) => setAt({ id, row: null });
  const menuOfBranch = (id: string) => menuAt(placeOf(servers, id), null, tools);
  const menuOf = (row: string | null) =>
    server === undefined ? menuOfBranch(row ?? '') : menuAt(place, row, tools);
  const onOpen = (row: string) =>
    server === undefined
      ? go(row)
      : open({ kind: view === 'history' ? 'report' : 'plan', node: server.id, row });
  const onSelect = (row: string | null) => setAt({ ...at, row });
  const onCreated = (row: string) => {
    setAt({ id: `${dialog?.node}/jobs`, row });
    open(null);
  };
  const computer = nodeNamed(world, dialog?.node ?? '');
  const tree = consoleTree(world, servers, t);
  const status = server === undefined ? '' : `${server.id}: ${stateText(world, server, t)}`;
  return (
    <ConsoleFrame
      menuBar={<GoExchangeMenuBar entries={menuOf(chosen)} />}
      statusBar={<StatusBar parts={[status]} />}
    >
      <SplitPane
        firstLabel={t('tree')}
        secondLabel={t('details')}
        initialShare={0.28}
        first={<Tree nodes={tree} selectedId={at.id} onSelect={go} contextMenu={menuOfBranch} />}
        second={
          <Details
            id={at.id}
            world={world}
            place={place}
            lines={lines}
            chosen={chosen}
            menuOf={menuOf}
            onOpen={onOpen}
            onSelect={onSelect}
          />
        }
      />
      {dialog === null || computer === undefined ? null : (
        <ServerDialog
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

function GoExchangeMenuBar({ entries }: { entries: readonly MenuEntry[] }): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  return <ActionMenuBar id="action" label={t('menu.action')} exitLabel={t('menu.exit')} entries={entries} />;
}

/** Tracks collapsed branches instead of expanded ones, so that a newly installed agent appears expanded. */
function Tree(props: {
  readonly nodes: readonly TreeNode[];
  readonly selectedId: string;
  readonly onSelect: (id: string) => void;
  readonly contextMenu: (id: string) => readonly MenuEntry[];
}): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  const [closed, setClosed] = useState<readonly string[]>([]);
  const allBut = (ids: readonly string[]) => branchIds(props.nodes).filter((id) => !ids.includes(id));
  return (
    <TreeView
      {...props}
      label={t('tree')}
      expandedIds={allBut(closed)}
      onExpandedChange={(ids) => setClosed(allBut(ids))}
    />
  );
}

interface DetailsProps {
  readonly id: string;
  readonly world: World;
  readonly place: Place;
  readonly lines: readonly Line[];
  readonly chosen: string | null;
  readonly menuOf: (row: string | null) => readonly MenuEntry[];
  readonly onOpen: (row: string) => void;
  readonly onSelect: (row: string | null) => void;
}

function Details({ id, world, place: { server, view }, ...list }: DetailsProps): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  if (id === branches.recovery) return <p className="k-hint">{t('empty.recovery')}</p>;
  if (server !== undefined && view === undefined) return <ServerPage world={world} server={server} />;
  const kind = view ?? 'maintenance';
  return (
    <ListView
      key={kind}
      label={t(`view.${kind}`)}
      rows={list.lines}
      columns={columnsOf(kind, t)}
      fitsColumns
      icon={({ icon }) => icon}
      selectedId={list.chosen}
      onSelect={list.onSelect}
      onOpen={list.onOpen}
      contextMenu={list.menuOf}
      emptyText={t(`empty.${kind}`)}
    />
  );
}
