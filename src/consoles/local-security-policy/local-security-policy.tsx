import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { UserRight } from '#domain';
import { findNodeByName, isRightDefinedByPolicy, listUserRightHolders } from '#domain/selectors';
import { type ListColumn, type TreeNode, useRetainedState, useSetWindowTitle } from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { TreeListConsole } from '../shared/tree-list-console.tsx';
import { useCommands } from '../shared/use-commands.tsx';
import { UserRightSheet } from '../shared/user-right-sheet.tsx';
import { createUserRightCommandFactory, listUserRightRows, type UserRightRow } from './user-rights.ts';
import '../shared/windows-consoles.css';

type TreeLocation = 'root' | 'local' | 'rights';
type Translate = TFunction<['consoles-windows', 'values']>;

interface ListRow {
  readonly id: string;
  readonly name: string;
  readonly setting: string;
  /** The Group Policy object that defines the right, if any. */
  readonly source?: string;
  readonly icon: 'folder' | 'key' | 'domain';
}

const folders: Readonly<Record<'root' | 'local', TreeLocation>> = { root: 'local', local: 'rights' };

/** The Local Security Settings console, which manages a server's user rights assignments (L-48). */
export function LocalSecurityPolicy({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'values']);
  const commands = useCommands(session, node);
  useSetWindowTitle(t('policy.title'));
  const [place, setPlace] = useRetainedState<TreeLocation>('place', 'rights');
  const [shown, setShown] = useRetainedState<UserRight | null>('shown', null);
  const computer = findNodeByName(world, node);
  const rights = computer === undefined ? [] : listUserRightRows(world, computer);
  const isDefined = (right: UserRight) => computer?.domain != null && isRightDefinedByPolicy(world, right);
  const rows =
    place === 'rights'
      ? rights.map((row) => rightRow(row, isDefined(row.id), t))
      : [folderRow(folders[place], t)];
  const rightOf = (id: string | null): UserRight | null => rights.find((row) => row.id === id)?.id ?? null;
  return (
    <TreeListConsole
      treeLabel={t('policy.tree')}
      nodes={treeNodes(t)}
      openIds={['root', 'local']}
      place={place}
      placeLabel={t(`policy.place.${place}`)}
      onPlace={(id) => setPlace(id as TreeLocation)}
      listLabel={t('policy.list', { node })}
      rows={rows}
      columns={columnsOf(rows, t)}
      onOpen={(id) => (place === 'rights' ? setShown(rightOf(id)) : setPlace(folders[place]))}
      properties={(id) => ({
        id: 'properties',
        label: t('common.properties'),
        isDefault: true,
        isDisabled: rightOf(id) === null,
        reason: t('policy.chooseFirst'),
        onAction: () => setShown(rightOf(id)),
      })}
      share={0.28}
    >
      {shown === null || computer === undefined ? null : (
        <UserRightSheet
          key={shown}
          world={world}
          tabLabel={t('policy.setting')}
          before={listUserRightHolders(world, computer, shown)}
          note={isDefined(shown) ? t('policy.definedBy', { policy: t('groupPolicy.name.nodes') }) : undefined}
          commandOf={createUserRightCommandFactory(computer.name, shown)}
          right={shown}
          commands={commands}
          onClose={() => setShown(null)}
        />
      )}
    </TreeListConsole>
  );
}

function rightRow({ id, holders }: UserRightRow, isDefinedByPolicy: boolean, t: Translate): ListRow {
  const row: ListRow = { id, name: t(`values:userRight.${id}`), setting: holders, icon: 'key' };
  return isDefinedByPolicy ? { ...row, source: t('groupPolicy.name.nodes'), icon: 'domain' } : row;
}

function folderRow(id: TreeLocation, t: Translate): ListRow {
  return { id, name: t(`policy.place.${id}`), setting: '', icon: 'folder' };
}

function treeNodes(t: Translate): readonly TreeNode[] {
  const rights: TreeNode = { id: 'rights', label: t('policy.place.rights'), icon: 'folder' };
  const local: TreeNode = {
    id: 'local',
    label: t('policy.place.local'),
    icon: 'folder',
    children: [rights],
  };
  return [{ id: 'root', label: t('policy.place.root'), icon: 'key', children: [local] }];
}

function columnsOf(rows: readonly ListRow[], t: Translate): readonly ListColumn<ListRow>[] {
  const hasSource = rows.some((row) => row.source !== undefined);
  const source: ListColumn<ListRow> = {
    id: 'source',
    label: t('policy.source'),
    text: (row) => row.source ?? '',
    width: 140,
  };
  return [
    { id: 'policy', label: t('policy.column'), text: (row) => row.name, width: 270 },
    { id: 'setting', label: t('policy.setting'), text: (row) => row.setting, wraps: true },
    ...(hasSource ? [source] : []),
  ];
}
