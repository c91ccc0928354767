import { type KeyboardEvent, type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, World } from '#domain';
import { findNodeByName } from '#domain/selectors';
import {
  ConsoleFrame,
  MenuBar,
  MessageBox,
  StatusBar,
  ToolBar,
  useCloseWindow,
  useRefreshFlash,
  useRetainedState,
  useSetWindowTitle,
} from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { useConsoleRequests } from '../shared/console-requests.ts';
import { useRegisterHelpTopic } from '../shared/help.ts';
import { warningTexts } from '../shared/reason-text.ts';
import { type CommandRunner, useCommands } from '../shared/use-commands.tsx';
import { ClusterDialogs } from './cluster-dialogs.tsx';
import type { DialogRequest } from './dialog-request.ts';
import type { ClusterObject } from './model/cluster-object.ts';
import { type ClusterConnectionTarget, connectToCluster, findConnectionProblem } from './model/connection.ts';
import {
  buildContextMenu,
  buildFileMenu,
  type CommandAction,
  getDropAction,
  type MenuAction,
  type MenuItemModel,
} from './model/menu.ts';
import { getNameIfRenamable } from './model/rename.ts';
import { countPendingGroups } from './model/states.ts';
import { buildClusterTree, findChildRow, findRow } from './model/tree.ts';
import { buildAttendantsMenu } from './model/upgrades.ts';
import { type BarVisibility, buildClusterMenuBar, buildClusterToolbar } from './views/cluster-menus.ts';
import {
  type ClusterPaneId,
  ClusterPanes,
  type ClusterSelection,
  countListedObjects,
  findContainingPane,
  initialSelection,
  listSelectedAttendants,
  selectedObject,
  selectionShowing,
} from './views/cluster-panes.tsx';
import { toMenuEntries } from './views/menu-entries.tsx';
import { UpgradeNotices } from './views/upgrade-notices.tsx';
import { useRowDragAndDrop } from './views/use-group-drag.tsx';
import './cluster-administrator.css';

/** Cluster Administrator on one server's desktop (U-1 to U-34). */
export function ClusterAdministrator(props: ConsoleProps): ReactNode {
  const { session, node, world } = props;
  const { t } = useTranslation('consoles-cluadmin');
  const commands = useCommands(session, node);
  const { connection, setConnection, problem, isConnected } = useConnection(node, world);
  const { dialog, setDialog, selection, setSelection } = useNavigation(props, isConnected, setConnection);
  const [shown, setShown] = useState<BarVisibility>({ toolBar: true, statusBar: true });
  useSetWindowTitle(
    isConnected
      ? t('titleConnected', { cluster: world.cluster?.name ?? '' })
      : t('desktop.console.cluster-administrator'),
  );

  const run = (action: MenuAction) => runAction(action, commands, setDialog);
  const itemsIn = (pane: ClusterPaneId) => (isConnected ? getPaneMenu(world, selection, pane, commands) : []);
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
    refresh: useRefreshFlash(),
    exit: useCloseWindow(),
  };
  return (
    <ConsoleFrame
      menuBar={<MenuBar menus={buildClusterMenuBar(frame)} label={t('pane.menuBar')} />}
      toolBar={
        shown.toolBar ? <ToolBar label={t('pane.toolBar')} items={buildClusterToolbar(frame)} /> : undefined
      }
      statusBar={
        shown.statusBar ? <Status world={world} isConnected={isConnected} selection={selection} /> : undefined
      }
    >
      {isConnected ? <UpgradeNotices world={world} commands={commands} /> : null}
      <CommandPanes {...{ world, isConnected, commands, itemsIn, run, setDialog, selection, setSelection }} />
      {connection !== null && problem !== null ? (
        <MessageBox
          kind="error"
          title={t('desktop.console.cluster-administrator')}
          buttons={['yes', 'no']}
          onAnswer={(answer) => {
            setConnection(null);
            setDialog(answer === 'yes' ? { kind: 'openConnection' } : null);
          }}
        >
          <p>{t('lost.text')}</p>
          <p>{t(`connection.${problem}`)}</p>
          <p>{t('lost.again')}</p>
        </MessageBox>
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
function getPaneMenu(
  world: World,
  selection: ClusterSelection,
  pane: ClusterPaneId,
  commands: CommandRunner,
): readonly MenuItemModel[] {
  const object = selectedObject(world, selection, pane);
  return object === null ? [] : getObjectMenu({ world, selection, commands }, object, buildFileMenu);
}

/** Returns an object's menu, or the shared menu if it is one of several selected System Attendants. */
function getObjectMenu(
  { world, selection, commands }: Pick<CommandPanesProps, 'world' | 'selection' | 'commands'>,
  object: ClusterObject,
  build: typeof buildContextMenu,
): readonly MenuItemModel[] {
  const attendants = listSelectedAttendants(world, selection);
  return object.kind === 'resource' && attendants.some(({ id }) => id === object.id)
    ? buildAttendantsMenu(attendants, commands.query)
    : build(world, object, commands.query);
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
  const busy = countPendingGroups(world);
  return (
    <StatusBar
      parts={[
        t('status.objects', { count: countListedObjects(world, selection) }),
        busy === 0 ? '' : t('status.busy', { count: busy }),
        world.cluster?.name ?? '',
      ]}
    />
  );
}

/** Tracks this window's connection to the cluster and whether it still works. */
function useConnection(node: string, world: World) {
  const [connection, setConnection] = useRetainedState<ClusterConnectionTarget | null>('connection', null);
  const from = findNodeByName(world, node);
  const problem =
    connection === null || from === undefined ? null : findConnectionProblem(world, from, connection);
  const isConnected = connection !== null && problem === null && world.cluster !== null;
  return { connection, setConnection, problem, isConnected };
}

/** Tracks the open dialog and the selection, and shows the objects that the inspector requests. */
function useNavigation(
  { session, node, world }: ConsoleProps,
  isConnected: boolean,
  setConnection: (connection: ClusterConnectionTarget) => void,
) {
  const [dialog, setDialog] = useRetainedState<DialogRequest | null>('dialog', { kind: 'openConnection' });
  const [selection, setSelection] = useRetainedState('selection', initialSelection);
  useConsoleRequests(session, node, 'cluster-administrator', ({ object }) => {
    const local = findNodeByName(world, node);
    // Leave an unfinished wizard or property sheet alone.
    if (object === undefined || local === undefined || (dialog !== null && dialog.kind !== 'openConnection'))
      return;
    const attempt = connectToCluster(world, local, '.');
    if (!attempt.ok && attempt.problem === 'notAdministrator') return;
    if (!isConnected) setConnection({ kind: 'node', node: local.id });
    setSelection(selectionShowing(world, object.id));
    setDialog(null);
  });
  return { dialog, setDialog, selection, setSelection };
}

interface CommandPanesProps {
  readonly world: World;
  readonly isConnected: boolean;
  readonly commands: CommandRunner;
  /** Returns the menu items for the selection in a pane. Keyboard shortcuts run these items. */
  readonly itemsIn: (pane: ClusterPaneId) => readonly MenuItemModel[];
  readonly run: (action: MenuAction) => void;
  readonly setDialog: (dialog: DialogRequest | null) => void;
  readonly selection: ClusterSelection;
  readonly setSelection: (selection: ClusterSelection) => void;
}

/** The tree and list panes, with context menus, keyboard shortcuts and drag and drop. */
function CommandPanes(props: CommandPanesProps): ReactNode {
  const { world, isConnected, itemsIn, run, setDialog, selection, setSelection } = props;
  const { t } = useTranslation('consoles-cluadmin');
  const object = isConnected ? selectedObject(world, selection, selection.pane) : null;
  useRegisterHelpTopic('cluster-administrator', { kind: 'clusterObject', id: object?.kind ?? 'cluster' });
  const { onPointerDown, drag } = useRowDragAndDrop({
    canDrag: (key) => isConnected && draggableKinds.includes(objectAt(world, key)?.kind),
    canDrop: (fromKey, toKey) => droppedAction(world, fromKey, toKey) !== null,
    onDrop: (fromKey, toKey) => {
      const action = droppedAction(world, fromKey, toKey);
      if (action !== null) run(action);
    },
  });
  const activatePane = (target: EventTarget) => {
    const pane = findContainingPane(target) ?? selection.pane;
    if (pane !== selection.pane) setSelection({ ...selection, pane });
  };
  const onOpen = (opened: ClusterObject) => {
    const root = buildClusterTree(world);
    const row = root === null ? null : findRow(root, selection.treeKey);
    const child = row === null ? null : findChildRow(row, opened);
    if (child !== null) setSelection({ ...selection, treeKey: child.key, listKey: null, pane: 'list' });
    else setDialog({ kind: 'properties', object: opened });
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the menus provide a keyboard alternative to dragging
    <div
      className="cluadmin-panes"
      data-busy={isConnected && countPendingGroups(world) > 0 ? 'yes' : undefined}
      data-dragging={drag === null ? undefined : drag.overKey === null ? 'no' : 'yes'}
      onPointerDownCapture={(event) => {
        activatePane(event.target);
        // Use the capture phase because lists and trees stop the event from bubbling.
        onPointerDown(event);
      }}
      onKeyDown={(event) =>
        onShortcut(event, itemsIn(findContainingPane(event.target) ?? selection.pane), run)
      }
      onKeyDownCapture={(event) => {
        if (!nonActivatingKeys.includes(event.key)) activatePane(event.target);
      }}
    >
      {isConnected ? (
        <ClusterPanes
          world={world}
          selection={selection}
          onSelection={setSelection}
          menuOf={(target) => toMenuEntries(getObjectMenu(props, target, buildContextMenu), t, run)}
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

/** Returns the object for a tree or list row key. */
function objectAt(world: World, key: string): ClusterObject | null {
  const root = buildClusterTree(world);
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
  return node === null ? getNameIfRenamable(world, object) : (world.entities.node[node]?.name ?? null);
}

const draggableKinds: readonly (ClusterObject['kind'] | undefined)[] = ['group', 'resource'];

function droppedAction(world: World, fromKey: string, toKey: string): CommandAction | null {
  const [dragged, target] = [objectAt(world, fromKey), objectAt(world, toKey)];
  return dragged === null || target === null ? null : getDropAction(world, dragged, target);
}

function runAction(
  action: MenuAction,
  commands: CommandRunner,
  setDialog: (dialog: DialogRequest | null) => void,
): void {
  if (action.kind === 'command') confirmAndSubmit(action.command, action.question, commands, setDialog);
  else setDialog(action);
}

/**
 * Submits a command. Asks for confirmation first if the action requires it or the engine returns warnings.
 */
function confirmAndSubmit(
  command: Command,
  question: Extract<MenuAction, { kind: 'command' }>['question'],
  commands: CommandRunner,
  setDialog: (dialog: DialogRequest | null) => void,
): void {
  const result = commands.query(command);
  const warnings = warningTexts(result);
  if (result.ok && (question !== null || warnings.length > 0)) {
    setDialog({ kind: 'question', command, question, warnings });
  } else {
    commands.submit(command);
  }
}

/** Keys that do not make the focused pane the active one. */
const nonActivatingKeys: readonly string[] = ['Tab', 'Shift', 'Control', 'Alt', 'Meta', 'F10', 'Escape'];

const shortcuts: Readonly<Record<string, string>> = { Delete: 'delete', F2: 'rename' };

function onShortcut(
  event: KeyboardEvent,
  items: readonly MenuItemModel[],
  run: (action: MenuAction) => void,
): void {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey) return;
  const id =
    event.altKey && event.key === 'Enter' ? 'properties' : event.altKey ? undefined : shortcuts[event.key];
  const item = items.find((each) => each.kind === 'action' && each.id === id);
  if (item?.kind !== 'action' || !item.result.ok) return;
  event.preventDefault();
  run(item.action);
}
