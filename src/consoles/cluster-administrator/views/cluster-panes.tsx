import { type ReactNode, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Resource, ResourceId, World } from '#domain';
import { type ListColumn, ListView, type MenuEntry, SplitPane, type TreeNode, TreeView } from '#ui';
import type { ClusterObject } from '../model/cluster-object.ts';
import { buildDetailsList, type ColumnId, type DetailsList, type ListRow } from '../model/list.ts';
import { buildClusterTree, defaultExpandedKeys, findRow, type TreeRow } from '../model/tree.ts';
import { listAttendants } from '../model/upgrades.ts';
import {
  type ClusterAdminTranslator,
  formatListCell,
  formatObjectDisplayName,
  getObjectIcon,
} from './texts.ts';

/** The selection in the tree and list panes. */
export interface ClusterSelection {
  /** The key of the selected tree row. */
  readonly treeKey: string;
  /** The key of the selected list row, or null if there is none. */
  readonly listKey: string | null;
  /** The keys of all selected rows, including `listKey`, if several System Attendants are selected. */
  readonly listKeys?: readonly string[];
  readonly expanded: readonly string[] | null;
  /** The active pane. Menu commands apply to its selection. */
  readonly pane: ClusterPaneId;
}

export type ClusterPaneId = 'tree' | 'list';

/** The selection when the console opens: the cluster at the root of the tree. */
export const initialSelection: ClusterSelection = {
  treeKey: 'cluster',
  listKey: null,
  expanded: null,
  pane: 'tree',
};

/** Returns the selection that shows the node, group, resource or network with this ID. */
export function selectionShowing(world: World, id: string): ClusterSelection {
  const resource = world.entities.resource[id as ResourceId];
  if (resource !== undefined)
    return { ...initialSelection, treeKey: resource.group, listKey: id, pane: 'list' };
  const root = buildClusterTree(world);
  const isNetwork = root !== null && id in world.entities.network;
  const expanded = isNetwork ? [...defaultExpandedKeys(root), 'configuration', 'networks'] : null;
  return { ...initialSelection, treeKey: id, expanded };
}

export interface ClusterPanesProps {
  readonly world: World;
  readonly selection: ClusterSelection;
  readonly onSelection: (selection: ClusterSelection) => void;
  /** The tree's initial share of the width, from 0 to 1. */
  readonly treeShare?: number;
  readonly menuOf?: (object: ClusterObject) => readonly MenuEntry[];
  readonly onOpen?: (object: ClusterObject) => void;
}

/** The tree and list panes. Omit `menuOf` and `onOpen` for a read-only view. */
export function ClusterPanes({
  world,
  selection,
  onSelection,
  treeShare = 0.3,
  menuOf,
  onOpen,
}: ClusterPanesProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const root = buildClusterTree(world);
  if (root === null) return <div className="c-sunken cluadmin-empty" />;
  const row = findRow(root, selection.treeKey) ?? root;
  const list = buildDetailsList(world, row.object);
  const objectIn = (key: string | null) => list.rows.find((each) => each.key === key)?.object ?? row.object;
  return (
    <SplitPane
      initialShare={treeShare}
      firstLabel={t('pane.tree')}
      secondLabel={t('pane.list')}
      first={
        <TreeView
          label={t('pane.tree')}
          nodes={[treeNode(t, root)]}
          selectedId={row.key}
          expandedIds={selection.expanded ?? defaultExpandedKeys(root)}
          onExpandedChange={(expanded) => onSelection({ ...selection, expanded })}
          onSelect={(key) => {
            if (key !== selection.treeKey || selection.listKey !== null) {
              onSelection({ ...selection, treeKey: key, listKey: null, pane: 'tree' });
            }
          }}
          {...(menuOf ? { contextMenu: (key: string) => menuOf((findRow(root, key) ?? root).object) } : {})}
        />
      }
      second={
        <ObjectList
          key={row.key}
          label={formatObjectDisplayName(t, row.label)}
          list={list}
          selectedKey={selection.listKey}
          onSelect={(listKey) => onSelection({ ...selection, listKey, listKeys: [], pane: 'list' })}
          {...(menuOf ? getMultipleSelection(world, list, selection, onSelection) : {})}
          {...(menuOf ? { menuOf: (key: string | null) => menuOf(objectIn(key)) } : {})}
          {...(onOpen ? { onOpen: (key: string) => onOpen(objectIn(key)) } : {})}
        />
      }
    />
  );
}

/** Returns the selected System Attendants if there are several, and an empty list otherwise. */
export function listSelectedAttendants(world: World, selection: ClusterSelection): readonly Resource[] {
  const { listKey, listKeys = [] } = selection;
  const attendants = listKey !== null && listKeys.includes(listKey) ? listAttendants(world, listKeys) : [];
  return attendants.length > 1 ? attendants : [];
}

/** Allows several System Attendants to be selected. No other objects have a command that acts on several. */
function getMultipleSelection(
  world: World,
  list: DetailsList,
  selection: ClusterSelection,
  onSelection: (selection: ClusterSelection) => void,
): Pick<ObjectListProps, 'multiple'> {
  const keysOf = (resources: readonly Resource[]) => resources.map(({ id }) => id);
  const listed = list.rows.map(({ key }) => key);
  if (listAttendants(world, listed).length < 2) return {};
  const onSelect = (keys: readonly string[]) => {
    const listKeys = keysOf(listAttendants(world, keys));
    const added = keys.findLast((key) => key !== selection.listKey) ?? null;
    const next =
      listKeys.length > 1 ? { listKey: listKeys[0] ?? null, listKeys } : { listKey: added, listKeys: [] };
    onSelection({ ...selection, ...next, pane: 'list' });
  };
  return { multiple: { ids: keysOf(listSelectedAttendants(world, selection)), onSelect } };
}

/** Counts the list rows for the selected tree item. */
export function countListedObjects(world: World, selection: ClusterSelection): number {
  const root = buildClusterTree(world);
  if (root === null) return 0;
  return buildDetailsList(world, (findRow(root, selection.treeKey) ?? root).object).rows.length;
}

/** Returns the pane that contains an element, or null. */
export function findContainingPane(target: EventTarget): ClusterPaneId | null {
  if (!(target instanceof Element)) return null;
  if (target.closest('.c-tree-box') !== null) return 'tree';
  return target.closest('.c-list-box') === null ? null : 'list';
}

/** Returns the File menu's target: the list selection if the list is active, otherwise the tree selection. */
export function selectedObject(
  world: World,
  selection: ClusterSelection,
  pane: ClusterPaneId,
): ClusterObject | null {
  const root = buildClusterTree(world);
  if (root === null) return null;
  const row = findRow(root, selection.treeKey) ?? root;
  if (pane === 'tree') return row.object;
  const inList = buildDetailsList(world, row.object).rows.find((each) => each.key === selection.listKey);
  return inList?.object ?? row.object;
}

interface ObjectListProps {
  readonly label: string;
  readonly list: DetailsList;
  readonly selectedKey: string | null;
  readonly onSelect: (key: string | null) => void;
  readonly multiple?: {
    readonly ids: readonly string[];
    readonly onSelect: (keys: readonly string[]) => void;
  };
  readonly menuOf?: (key: string | null) => readonly MenuEntry[];
  readonly onOpen?: (key: string) => void;
}

type IdentifiedRow = ListRow & { readonly id: string };

export function ObjectList(props: ObjectListProps): ReactNode {
  const { label, list, selectedKey, onSelect, multiple, menuOf, onOpen } = props;
  const { t } = useTranslation('consoles-cluadmin');
  const rows = list.rows.map((row): IdentifiedRow => ({ ...row, id: row.key }));
  const columnKey = list.columns.join();
  const columns = useMemo(
    () =>
      (columnKey.split(',') as ColumnId[]).map((id, index, all) => column(t, id, index === all.length - 1)),
    [columnKey, t],
  );
  return (
    <ListView
      label={label}
      columns={columns}
      rows={rows}
      fitsColumns
      icon={(row) => ({ name: getObjectIcon(row.object), state: row.badge ?? undefined })}
      selectedId={selectedKey}
      onSelect={onSelect}
      {...(multiple ? { multiple } : {})}
      {...(menuOf ? { contextMenu: menuOf } : {})}
      {...(onOpen ? { onOpen } : {})}
    />
  );
}

const widths: Partial<Readonly<Record<ColumnId, number>>> = {
  name: 190,
  state: 110,
  owner: 80,
  group: 120,
  resourceType: 210,
  displayName: 230,
  dll: 90,
  role: 210,
  subnet: 100,
  mask: 110,
  node: 80,
  network: 100,
  adapter: 150,
  address: 100,
  description: 160,
};

function column(t: ClusterAdminTranslator, id: ColumnId, isLast: boolean): ListColumn<IdentifiedRow> {
  const width = widths[id];
  return {
    id,
    label: t(`column.${id}`),
    text: (row) => formatListCell(t, row.cells[id]),
    ...(isLast || width === undefined ? {} : { width }),
  };
}

function treeNode(t: ClusterAdminTranslator, row: TreeRow): TreeNode {
  const { state } = row;
  return {
    id: row.key,
    label: formatObjectDisplayName(t, row.label),
    icon: getObjectIcon(row.object),
    ...(state === null || state.badge === null
      ? {}
      : { state: state.badge, stateText: t(`state.${state.key}`) }),
    children: row.children.map((child) => treeNode(t, child)),
  };
}
