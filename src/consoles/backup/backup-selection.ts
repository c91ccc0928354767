import type { TFunction } from 'i18next';
import type { BackupSelection, ComputerNode, ExchangeVirtualServer, StoreBackupType, World } from '#domain';
import {
  getArchiveShare,
  hasSystemManager,
  isStoreRunning,
  listExchangeVirtualServers,
  listSelectedStores,
  type StoreWithStorageGroup,
  sameName,
  storesOf,
} from '#domain/selectors';
import type { TreeNode } from '#ui';
import { type BackupDestination, getMediaName, toDestination } from './backup-model.ts';

/** The items, type and destination that the user has chosen for a backup. */
export interface BackupDraft {
  /** The checked leaves of the selection tree. */
  readonly checkedIds: readonly string[];
  readonly backupType: StoreBackupType;
  readonly destination: BackupDestination;
}

export const SYSTEM_STATE_ID = 'systemState';

const toNodeId = (...path: readonly string[]): string =>
  ['exchange', ...path].map(encodeURIComponent).join('/');

const toStoreId = (evs: ExchangeVirtualServer, { group, store }: StoreWithStorageGroup): string =>
  toNodeId(evs.name, 'stores', group.name, store.name);

/** Lists the servers that Backup offers. It needs the Exchange management tools to find any (D-10). */
export const listBackupServers = (world: World, computer: ComputerNode): readonly ExchangeVirtualServer[] =>
  hasSystemManager(computer) ? listExchangeVirtualServers(world) : [];

/** Returns the file name that Backup proposes for stores. */
export const getDefaultStoreFile = (world: World): string => `${getArchiveShare(world)}\\Exchange.bkf`;

/** Builds the tree nodes for the servers. Servers and storage groups without stores are omitted. */
export function buildServerNodes(
  t: TFunction<'consoles-backup'>,
  world: World,
  servers: readonly ExchangeVirtualServer[],
): readonly TreeNode[] {
  const toStoreNode = (evs: ExchangeVirtualServer, placed: StoreWithStorageGroup): TreeNode => {
    const node = { id: toStoreId(evs, placed), label: placed.store.name, icon: 'mailbox' } as const;
    if (isStoreRunning(world, evs, placed)) return node;
    return { ...node, state: 'offline', stateText: t('selection.dismounted') };
  };
  const listGroupNodes = (evs: ExchangeVirtualServer) =>
    evs.storageGroups
      .filter(({ stores }) => stores.length > 0)
      .map(
        (group): TreeNode => ({
          id: toNodeId(evs.name, 'stores', group.name),
          label: group.name,
          icon: 'storage',
          children: group.stores.map((store) => toStoreNode(evs, { group, store })),
        }),
      );
  return servers
    .filter((evs) => storesOf(evs).length > 0)
    .map((evs) => ({
      id: toNodeId(evs.name),
      label: evs.name,
      icon: 'server',
      children: [
        {
          id: toNodeId(evs.name, 'stores'),
          label: t('selection.informationStore'),
          icon: 'exchange',
          children: listGroupNodes(evs),
        },
      ],
    }));
}

/** Builds the tree on the Backup tab, which lists virtual servers and never their nodes (D-10). */
export function buildSelectionTree(
  t: TFunction<'consoles-backup'>,
  world: World,
  computer: ComputerNode,
): readonly TreeNode[] {
  const children = buildServerNodes(t, world, listBackupServers(world, computer));
  const local: TreeNode = {
    id: 'computer',
    label: t('selection.computer'),
    icon: 'computer',
    children: [{ id: SYSTEM_STATE_ID, label: t('backupTab.systemState'), icon: 'settings' }],
  };
  if (children.length === 0) return [local];
  return [local, { id: toNodeId(), label: t('selection.exchange'), icon: 'exchange', children }];
}

export const listCheckedStores = (
  evs: ExchangeVirtualServer,
  { checkedIds }: BackupDraft,
): readonly StoreWithStorageGroup[] =>
  storesOf(evs).filter((one) => checkedIds.includes(toStoreId(evs, one)));

/**
 * Returns a server's part of a draft. A fully checked server or storage group is selected as a whole, so that
 * a scheduled backup includes the stores that are added to it later.
 */
export function toBackupSelection(evs: ExchangeVirtualServer, draft: BackupDraft): BackupSelection {
  const checked = listCheckedStores(evs, draft);
  // An empty path is sent as a space so that the engine rejects it as invalid media.
  const base = { backupType: draft.backupType, media: getMediaName(draft.destination) || ' ' };
  if (checked.length === storesOf(evs).length) return base;
  const groups = [...new Set(checked.map(({ group }) => group))];
  const storageGroups = groups.map(({ name }) => name);
  if (groups.flatMap(({ stores }) => stores).length === checked.length) return { ...base, storageGroups };
  const toName = ({ group, store }: StoreWithStorageGroup) => {
    const isUnique = storesOf(evs).filter((one) => sameName(one.store.name, store.name)).length === 1;
    return isUnique ? store.name : `${group.name}\\${store.name}`;
  };
  return { ...base, storageGroups, stores: checked.map(toName) };
}

/** Returns the draft from which the user edits a scheduled backup. */
export function toBackupDraft(
  world: World,
  evs: ExchangeVirtualServer,
  selection: BackupSelection,
): BackupDraft {
  // A normal backup lists only the stores that were checked, whereas a log backup adds the rest of the group.
  const checked = listSelectedStores(evs, { ...selection, backupType: 'normal' });
  return {
    checkedIds: checked.map((placed) => toStoreId(evs, placed)),
    backupType: selection.backupType,
    destination: toDestination(selection.media, getDefaultStoreFile(world)),
  };
}
