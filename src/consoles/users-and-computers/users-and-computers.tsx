import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { localizeBuiltInName } from '#content';
import type { World } from '#domain';
import { findNodeByName, getControllerName, listReachableControllers } from '#domain/selectors';
import { translate } from '#i18n';
import {
  ConsoleFrame,
  type ListColumn,
  ListView,
  SplitPane,
  StatusBar,
  type TreeNode,
  TreeView,
  useRetainedState,
} from '#ui';
import { ActionMenuBar } from '../shared/action-menu-bar.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { canUseDirectory, DirectoryNotice } from '../shared/directory-notice.tsx';
import { useCommands } from '../shared/use-commands.tsx';
import {
  type DirectoryLocation,
  type DirectoryObject,
  directoryContainerIds,
  listDirectoryObjects,
} from './directory-tree.ts';
import { useContainerActions } from './use-container-actions.tsx';
import { useObjectActions } from './use-object-actions.tsx';
import '../shared/windows-consoles.css';

type Translate = TFunction<'consoles-windows'>;
interface ListRow {
  readonly id: string;
  readonly name: string;
  readonly type: string;
  readonly description: string;
  readonly icon: 'domain' | 'folder' | 'user' | 'users' | 'computer';
  /** The tree item that the row opens, or the object that it represents. */
  readonly opens?: DirectoryLocation;
  readonly object?: DirectoryObject;
}

/** The Active Directory Users and Computers console. */
export function UsersAndComputers({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const commands = useCommands(session, node);
  const [place, setPlace] = useRetainedState<DirectoryLocation>('place', 'users');
  const [expanded, setExpanded] = useRetainedState<readonly string[]>('expanded', ['root', 'domain']);
  const [selected, setSelected] = useRetainedState<string | null>('selected', null);
  const containers = useContainerActions(world, commands);
  const objects = useObjectActions(world, commands);
  if (containers.dialog === null && !canUseDirectory(world, node))
    return <DirectoryNotice world={world} node={node} />;
  const list = listRows(world, place, t);
  const rowOf = (id: string | null) => list.find((row) => row.id === id);
  const entriesFor = (row: ListRow | undefined) =>
    (row === undefined ? place : row.opens) === 'computers'
      ? [containers.properties]
      : objects.entriesFor(row?.object);
  const open = (row: ListRow | undefined) =>
    row?.opens === undefined ? objects.run('properties', row?.object) : setPlace(row.opens);
  const nameOf = (location: DirectoryLocation) => placeName(location, world, node, t);
  return (
    <ConsoleFrame
      menuBar={
        <ActionMenuBar entries={[...containers.menuEntriesFor(place), ...entriesFor(rowOf(selected))]} />
      }
      statusBar={<StatusBar parts={[t('common.objects', { count: list.length })]} />}
    >
      <SplitPane
        firstLabel={t('users.tree')}
        secondLabel={nameOf(place)}
        initialShare={0.36}
        first={
          <TreeView
            label={t('users.tree')}
            nodes={treeNodes(nameOf)}
            expandedIds={expanded}
            onExpandedChange={setExpanded}
            selectedId={place}
            onSelect={(id) => {
              setPlace(id as DirectoryLocation);
              setSelected(null);
            }}
            contextMenu={(id) => containers.contextEntriesFor(id as DirectoryLocation)}
          />
        }
        second={
          <ListView
            label={t('users.list', { container: nameOf(place) })}
            rows={list}
            columns={columnsOf(t)}
            icon={(row) => ({ name: row.icon, state: row.object?.isDisabled ? 'error' : undefined })}
            selectedId={selected}
            onSelect={setSelected}
            onOpen={(id) => open(rowOf(id))}
            contextMenu={(id) => (id === null ? containers.contextEntriesFor(place) : entriesFor(rowOf(id)))}
            onDelete={(id) => objects.run('delete', rowOf(id)?.object)}
          />
        }
      />
      {containers.dialog}
      {objects.dialog}
    </ConsoleFrame>
  );
}

function treeNodes(nameOf: (place: DirectoryLocation) => string): readonly TreeNode[] {
  const folders = directoryContainerIds.map((id): TreeNode => ({ id, label: nameOf(id), icon: 'folder' }));
  const domain: TreeNode = { id: 'domain', label: nameOf('domain'), icon: 'domain', children: folders };
  return [{ id: 'root', label: nameOf('root'), icon: 'users', children: [domain] }];
}

/** Returns a tree item's label. The root shows the domain controller to which the console is connected. */
function placeName(place: DirectoryLocation, world: World, node: string, t: Translate): string {
  const { domain, controller } = world.directory;
  if (place === 'domain') return domain;
  if (place !== 'root') return t(`users.container.${place}`);
  const computer = findNodeByName(world, node);
  const connected = computer && listReachableControllers(world, computer.id)[0];
  const name = getControllerName(world, connected ?? { device: controller });
  return t('users.root', { controller: name.toLowerCase(), domain });
}

function listRows(world: World, place: DirectoryLocation, t: Translate): readonly ListRow[] {
  if (place === 'root') {
    const { domain } = world.directory;
    const type = t('users.domainType');
    return [{ id: 'domain', name: domain, type, description: '', icon: 'domain', opens: 'domain' }];
  }
  if (place === 'domain') {
    return directoryContainerIds.map((id) => ({
      id,
      name: t(`users.container.${id}`),
      type: t(`users.containerType.${id}`),
      description: t(`users.containerDescription.${id}`),
      icon: 'folder',
      opens: id,
    }));
  }
  return listDirectoryObjects(world, place).map((object) => ({
    id: object.id,
    name: object.account === null ? localizeBuiltInName(object.name, translate) : object.name,
    type: t(`users.type.${object.objectType}`),
    description: describeObject(object, t),
    icon: iconsByType[object.objectType],
    object,
  }));
}

function describeObject({ description, isDisabled }: DirectoryObject, t: Translate): string {
  if (isDisabled === true) return t('users.description.disabled');
  return description === undefined ? '' : t(`users.description.${description}`);
}

const iconsByType: Readonly<Record<DirectoryObject['objectType'], ListRow['icon']>> = {
  user: 'user',
  computer: 'computer',
  builtinGroup: 'users',
  globalGroup: 'users',
  domainLocalGroup: 'users',
};

function columnsOf(t: Translate): readonly ListColumn<ListRow>[] {
  return [
    { id: 'name', label: t('common.name'), text: (row) => row.name, width: 150 },
    { id: 'type', label: t('common.type'), text: (row) => row.type, width: 130 },
    { id: 'description', label: t('common.description'), text: (row) => row.description },
  ];
}
