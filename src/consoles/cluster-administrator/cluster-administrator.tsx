import { type KeyboardEvent, type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, World } from '#domain';
import { nodeNamed } from '#domain/selectors';
import { ConsoleFrame, MenuBar, MessageBox, StatusBar, ToolBar, useRefresh, useWindowTitle } from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { useHelpTopic } from '../shared/help.ts';
import { warningTexts } from '../shared/reason-text.ts';
import { type Commands, useCommands } from '../shared/use-commands.tsx';
import { ClusterDialogs } from './cluster-dialogs.tsx';
import type { DialogRequest } from './dialog-request.ts';
import type { ClusterObject } from './model/cluster-object.ts';
import { type Connection, type ConnectionProblem, connectionProblem } from './model/connection.ts';
import {
  type CommandAction,
  dropAction,
  fileMenu,
  type MenuAction,
  type ModelItem,
  objectMenu,
} from './model/menu.ts';
import { renamableName } from './model/rename.ts';
import { busyGroups } from './model/states.ts';
import { childShowing, clusterTree, findRow } from './model/tree.ts';
import { clusterMenus, clusterTools, type ViewSwitches } from './views/cluster-menus.ts';
import {
  type ClusterPane,
  ClusterPanes,
  type ClusterSelection,
  initialSelection,
  objectCount,
  paneOf,
  selectedObject,
} from './views/cluster-panes.tsx';
import { menuEntries } from './views/menu-entries.tsx';
import { useGroupDrag } from './views/use-group-drag.tsx';
import './cluster-administrator.css';

/** Cluster Administrator on one server's desktop (U-1 to U-34). */
export function ClusterAdministrator({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const commands = useCommands(session, node);
  const { connection, setConnection, problem, isConnected } = useConnection(node, world);
  const [dialog, setDialog] = useState<DialogRequest | null>({ kind: 'openConnection' });
  const [selection, setSelection] = useState(initialSelection);
  const [shown, setShown] = useState<ViewSwitches>({ toolBar: true, statusBar: true });
  const clusterName = isConnected ? (world.cluster?.name ?? '') : '';
  useWindowTitle(
    isConnected ? t('titleConnected', { cluster: clusterName }) : t('desktop.console.cluster-administrator'),
  );

  const run = (action: MenuAction) => runAction(action, commands, setDialog);
  const itemsIn = (pane: ClusterPane) => (isConnected ? menuIn(world, selection, pane, commands) : []);
  const items = itemsIn(selection.pane);
  const frame = {
    t,
    items,
    run,
    isConnected,
    setDialog,
    shown,
    setShown,
    disconnect: () => setConnection(null),
    refresh: useRefresh(),
  };
  return (
    <ConsoleFrame
      menuBar={<MenuBar menus={clusterMenus(frame)} label={t('pane.menuBar')} />}
      toolBar={shown.toolBar ? <ToolBar label={t('pane.toolBar')} items={clusterTools(frame)} /> : undefined}
      statusBar={
        shown.statusBar ? <Status world={world} isConnected={isConnected} selection={selection} /> : undefined
      }
    >
      <CommandPanes
        world={world}
        isConnected={isConnected}
        commands={commands}
        itemsIn={itemsIn}
        run={run}
        setDialog={setDialog}
        selection={selection}
        setSelection={setSelection}
      />
      {connection !== null && problem !== null ? (
        <LostConnection
          problem={problem}
          onAnswer={(again) => {
            setConnection(null);
            setDialog(again ? { kind: 'openConnection' } : null);
          }}
        />
      ) : (
        <ClusterDialogs
          session={session}
          node={node}
          world={world}
          commands={commands}
          dialog={dialog}
          setDialog={setDialog}
          onConnected={(next) => {
            setConnection(next);
            setSelection(initialSelection);
            setDialog(null);
          }}
        />
      )}
    </ConsoleFrame>
  );
}

/** Returns the File menu items for the object that is selected in `pane`. */
function menuIn(
  world: World,
  selection: ClusterSelection,
  pane: ClusterPane,
  commands: Commands,
): readonly ModelItem[] {
  const object = selectedObject(world, selection, pane);
  return object === null ? [] : fileMenu(world, object, commands.query);
}

/** The status bar: object count, number of pending groups and cluster name. */
function Status({
  world,
  isConnected,
  selection,
}: {
  world: World;
  isConnected: boolean;
  selection: ClusterSelection;
}): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  if (!isConnected) return <StatusBar parts={[t('status.closed'), '']} />;
  const busy = busyGroups(world);
  return (
    <StatusBar
      parts={[
        t('status.objects', { count: objectCount(world, selection) }),
        busy === 0 ? '' : t('status.busy', { count: busy }),
        world.cluster?.name ?? '',
      ]}
    />
  );
}

/** Tracks this window's connection to the cluster and whether it still works. */
function useConnection(node: string, world: World) {
  const [connection, setConnection] = useState<Connection | null>(null);
  const from = nodeNamed(world, node);
  const problem =
    connection === null || from === undefined ? null : connectionProblem(world, from, connection);
  const isConnected = connection !== null && problem === null && world.cluster !== null;
  return { connection, setConnection, problem, isConnected };
}

interface CommandPanesProps {
  readonly world: World;
  readonly isConnected: boolean;
  readonly commands: Commands;
  /** Returns the menu items for the selection in a pane. Keyboard shortcuts run these items. */
  readonly itemsIn: (pane: ClusterPane) => readonly ModelItem[];
  readonly run: (action: MenuAction) => void;
  readonly setDialog: (dialog: DialogRequest | null) => void;
  readonly selection: ClusterSelection;
  readonly setSelection: (selection: ClusterSelection) => void;
}

/** The tree and list panes, with context menus, keyboard shortcuts and drag and drop. */
function CommandPanes(props: CommandPanesProps): ReactNode {
  const { world, isConnected, commands, itemsIn, run, setDialog, selection, setSelection } = props;
  const { t } = useTranslation('consoles-cluadmin');
  useSelectionHelp(props);
  const { onPointerDown, drag } = useGroupDrag({
    canDrag: (key) => isConnected && draggable.includes(objectAt(world, key)?.kind),
    canDrop: (fromKey, toKey) => droppedAction(world, fromKey, toKey) !== null,
    onDrop: (fromKey, toKey) => {
      const action = droppedAction(world, fromKey, toKey);
      if (action !== null) run(action);
    },
  });
  const workIn = (target: EventTarget) => {
    const pane = paneOf(target) ?? selection.pane;
    if (pane !== selection.pane) setSelection({ ...selection, pane });
  };
  const onOpen = (opened: ClusterObject) => {
    const root = clusterTree(world);
    const row = root === null ? null : findRow(root, selection.treeKey);
    const child = row === null ? null : childShowing(row, opened);
    if (child !== null) setSelection({ ...selection, treeKey: child.key, listKey: null, pane: 'list' });
    else setDialog({ kind: 'properties', object: opened });
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the menus provide a keyboard alternative to dragging
    <div
      className="cluadmin-panes"
      data-busy={isConnected && busyGroups(world) > 0 ? 'yes' : undefined}
      data-dragging={drag === null ? undefined : drag.overKey === null ? 'no' : 'yes'}
      onPointerDownCapture={(event) => {
        workIn(event.target);
        // Use the capture phase because lists and trees stop the event from bubbling.
        onPointerDown(event);
      }}
      onKeyDown={(event) => onShortcut(event, itemsIn(paneOf(event.target) ?? selection.pane), run)}
      onKeyDownCapture={(event) => {
        if (!passingKeys.includes(event.key)) workIn(event.target);
      }}
    >
      {isConnected ? (
        <ClusterPanes
          world={world}
          selection={selection}
          onSelection={setSelection}
          menuOf={(target) => menuEntries(objectMenu(world, target, commands.query), t, run)}
          onOpen={onOpen}
        />
      ) : (
        <div className="c-sunken cluadmin-empty">{t('status.notConnected')}</div>
      )}
      {drag === null ? null : (
        <span
          className="cluadmin-drag"
          aria-hidden="true"
          style={{ insetInlineStart: drag.x, insetBlockStart: drag.y }}
        >
          {[drag.fromKey, drag.overKey].flatMap((key) => nameAt(world, key) ?? []).join(' → ')}
        </span>
      )}
    </div>
  );
}

function useSelectionHelp({ world, isConnected, selection }: CommandPanesProps): void {
  const object = isConnected ? selectedObject(world, selection, selection.pane) : null;
  useHelpTopic('cluster-administrator', { kind: 'clusterObject', id: object?.kind ?? 'cluster' });
}

function LostConnection({
  problem,
  onAnswer,
}: {
  problem: ConnectionProblem;
  onAnswer: (again: boolean) => void;
}): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <MessageBox
      kind="error"
      title={t('desktop.console.cluster-administrator')}
      buttons={['yes', 'no']}
      onAnswer={(answer) => onAnswer(answer === 'yes')}
    >
      <p>{t('lost.text')}</p>
      <p>{t(`connection.${problem}`)}</p>
      <p>{t('lost.again')}</p>
    </MessageBox>
  );
}

/** Returns the object for a tree or list row key. */
function objectAt(world: World, key: string): ClusterObject | null {
  const root = clusterTree(world);
  const row = root === null ? null : findRow(root, key);
  if (row !== null) return row.object;
  if (key.startsWith('grp:')) return { kind: 'group', id: key as `grp:${string}` };
  return key.startsWith('res:') ? { kind: 'resource', id: key as `res:${string}` } : null;
}

/** Returns the display name of a drag source or drop target. */
function nameAt(world: World, key: string | null): string | null {
  const object = key === null ? null : objectAt(world, key);
  if (object === null) return null;
  const node = object.kind === 'node' ? object.id : 'node' in object ? object.node : null;
  return node === null ? renamableName(world, object) : (world.entities.node[node]?.name ?? null);
}

const draggable: readonly (ClusterObject['kind'] | undefined)[] = ['group', 'resource'];

function droppedAction(world: World, fromKey: string, toKey: string): CommandAction | null {
  const [dragged, target] = [objectAt(world, fromKey), objectAt(world, toKey)];
  return dragged === null || target === null ? null : dropAction(world, dragged, target);
}

function runAction(
  action: MenuAction,
  commands: Commands,
  setDialog: (dialog: DialogRequest | null) => void,
): void {
  if (action.kind === 'command') ask(action.command, action.question, commands, setDialog);
  else setDialog(action);
}

/**
 * Submits a command. Asks for confirmation first if the action requires it or the engine returns warnings.
 */
function ask(
  command: Command,
  question: Extract<MenuAction, { kind: 'command' }>['question'],
  commands: Commands,
  setDialog: (dialog: DialogRequest | null) => void,
): void {
  const verdict = commands.query(command);
  const warnings = warningTexts(verdict);
  if (verdict.ok && (question !== null || warnings.length > 0)) {
    setDialog({ kind: 'question', command, question, warnings });
  } else {
    commands.submit(command);
  }
}

/** Keys that do not make the focused pane the active one. */
const passingKeys: readonly string[] = ['Tab', 'Shift', 'Control', 'Alt', 'Meta', 'F10', 'Escape'];

const shortcuts: Readonly<Record<string, string>> = { Delete: 'delete', F2: 'rename' };

function onShortcut(
  event: KeyboardEvent,
  items: readonly ModelItem[],
  run: (action: MenuAction) => void,
): void {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey) return;
  const id =
    event.altKey && event.key === 'Enter' ? 'properties' : event.altKey ? undefined : shortcuts[event.key];
  const item = items.find((each) => each.kind === 'action' && each.id === id);
  if (item?.kind !== 'action' || !item.verdict.ok) return;
  event.preventDefault();
  run(item.action);
}
