import type { TFunction } from 'i18next';
import type {
  Command,
  CommandOf,
  CommandResult,
  ExchangeVirtualServer,
  StorageGroup,
  StoreRefFields,
  World,
} from '#domain';
import { findEvsByName, findStorageGroupByName, hasServerRole, publicStoreOf } from '#domain/selectors';
import type { MenuEntry, MenuItem } from '#ui';
import { getRejectionMessage, warningTexts } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import {
  buildCreateRecoveryGroupCommand,
  buildRecoverMailboxDataCommand,
  listMailboxStores,
} from './recovery-forms.ts';
import {
  buildCreateMailboxStoreCommand,
  buildCreatePublicStoreCommand,
  buildCreateStorageGroupCommand,
} from './store-forms.ts';
import type { TreeLocation } from './tree-location.ts';

/** Identifies the open dialog and the tree location that it applies to. */
export interface ManagerDialogRequest {
  readonly kind:
    | 'organization'
    | 'newGroup'
    | 'newStore'
    | 'group'
    | 'store'
    | 'server'
    | 'protocol'
    | 'move'
    | 'dismount'
    | 'delete'
    | 'deleteGroup'
    | 'newPublicStore'
    | 'replicas'
    | 'recipientUpdate'
    | 'bridgehead'
    | 'postmaster'
    | 'mountNow'
    | 'mountEmpty'
    | 'newRecoveryGroup'
    | 'addToRecovery'
    | 'merge';
  readonly place: TreeLocation;
}

export interface ManagerMenuContext {
  readonly place: TreeLocation;
  readonly world: World;
  readonly node: string;
  readonly commands: CommandRunner;
  readonly t: TFunction<'consoles-esm'>;
  readonly open: (dialog: ManagerDialogRequest) => void;
}

/** Builds the menu for a tree location. Commands that the engine would reject are disabled. */
export function buildManagerMenu(context: ManagerMenuContext): readonly MenuEntry[] {
  return menus[context.place.kind]?.(context) ?? [];
}

const menus: Partial<Record<TreeLocation['kind'], (context: ManagerMenuContext) => readonly MenuEntry[]>> = {
  root: (context) => [propertiesItem(context, 'organization')],
  server: serverMenu,
  storageGroup: groupMenu,
  store: storeMenu,
  mailboxes: mailboxesMenu,
  protocol: (context) => [propertiesItem(context, 'protocol')],
  recipientUpdate: (context) => [propertiesItem(context, 'recipientUpdate')],
  connector: (context) => [propertiesItem(context, 'bridgehead')],
  member: memberMenu,
};

/** Returns the command fields that identify a store. */
export function getStoreCommandFields(
  { server, storageGroup, store }: TreeLocation,
  node: string,
): StoreRefFields {
  return { node, server, storageGroup, store };
}

export function buildDeleteStorageGroupCommand(
  { server, storageGroup }: TreeLocation,
  node: string,
): CommandOf<'deleteStorageGroup'> {
  return { type: 'deleteStorageGroup', node, server, storageGroup };
}

/**
 * The rejections that disable a menu item (L-5, L-7). Name and path errors are shown in the item's dialog
 * instead, and a problem that prevents mounting is shown only when you try to mount the store.
 */
const blockingReasons: readonly string[] = [
  'storageGroup.tooMany',
  'store.tooManyInGroup',
  'store.tooManyOnServer',
  'store.publicExists',
  'store.alreadyMounted',
  'store.serverDown',
  'store.beingMoved',
  'recoveryGroup.exists',
  'recoveryGroup.notMounted',
  'exchangeUpdate.needsServicePack',
  'exchange.noSystemManager',
  'server.unknown',
];

function getBlockingReason(result: CommandResult): string {
  return !result.ok && blockingReasons.includes(result.reason) ? getRejectionMessage(result) : '';
}

function item(id: string, label: string, reason: string, onAction: () => void): MenuItem {
  return { id, label, isDisabled: reason !== '', reason, onAction };
}

function propertiesItem(
  { place, t, open }: ManagerMenuContext,
  kind: ManagerDialogRequest['kind'],
): MenuItem {
  return { ...item('properties', t('menu.properties'), '', () => open({ kind, place })), isDefault: true };
}

function newItem({ t }: ManagerMenuContext, ...children: readonly MenuItem[]): MenuItem {
  return { id: 'new', label: t('menu.new'), children };
}

function serverMenu(context: ManagerMenuContext): readonly MenuEntry[] {
  const { place, world, node, commands, t, open } = context;
  const evs = findEvsByName(world, place.server);
  if (evs === undefined) return [];
  const reason = getBlockingReason(commands.query(buildCreateStorageGroupCommand(world, evs, node)));
  const recoveryReason = getBlockingReason(commands.query(buildCreateRecoveryGroupCommand(world, evs, node)));
  return [
    newItem(
      context,
      item('group', t('menu.newGroup'), reason, () => open({ kind: 'newGroup', place })),
      item('recoveryGroup', t('menu.newRecoveryGroup'), recoveryReason, () =>
        open({ kind: 'newRecoveryGroup', place }),
      ),
    ),
    { id: 'line', kind: 'separator' },
    propertiesItem(context, 'server'),
  ];
}

function isInRecoveryGroup({ place, world }: ManagerMenuContext): boolean {
  return findEvsByName(world, place.server)?.recoveryGroup?.name === place.storageGroup;
}

function groupMenu(context: ManagerMenuContext): readonly MenuEntry[] {
  const { place, world, node, commands, t, open } = context;
  const evs = findEvsByName(world, place.server);
  const group = evs === undefined ? undefined : findStorageGroupByName(evs, place.storageGroup);
  if (evs === undefined || group === undefined) return [];
  const deleteGroup = buildDeleteStorageGroupCommand(place, node);
  return [
    isInRecoveryGroup(context) ? addToRecoveryItem(context, evs) : newStoreItem(context, evs, group),
    { id: 'line', kind: 'separator' },
    item('delete', t('menu.delete'), getRejectionMessage(commands.query(deleteGroup)), () =>
      open({ kind: 'deleteGroup', place }),
    ),
    propertiesItem(context, 'group'),
  ];
}

function newStoreItem(
  context: ManagerMenuContext,
  evs: ExchangeVirtualServer,
  group: StorageGroup,
): MenuItem {
  const { place, node, commands, t, open } = context;
  const reason = getBlockingReason(commands.query(buildCreateMailboxStoreCommand(evs, group, node)));
  const publicReason = getBlockingReason(commands.query(buildCreatePublicStoreCommand(evs, group, node)));
  return newItem(
    context,
    item('store', t('menu.newStore'), reason, () => open({ kind: 'newStore', place })),
    item('publicStore', t('menu.newPublicStore'), publicReason, () =>
      open({ kind: 'newPublicStore', place }),
    ),
  );
}

function addToRecoveryItem({ place, t, open }: ManagerMenuContext, evs: ExchangeVirtualServer): MenuItem {
  const reason = listMailboxStores(evs).length === 0 ? t('recovery.noStores') : '';
  return item('addToRecovery', t('menu.addToRecovery'), reason, () => open({ kind: 'addToRecovery', place }));
}

function mergeItem({ place, node, commands, t, open }: ManagerMenuContext): MenuItem {
  const reason = getBlockingReason(commands.query(buildRecoverMailboxDataCommand(place, node)));
  return item('merge', t('menu.merge'), reason, () => open({ kind: 'merge', place }));
}

function storeMenu(context: ManagerMenuContext): readonly MenuEntry[] {
  const { place, node, commands, t, open } = context;
  const fields = getStoreCommandFields(place, node);
  const mount: Command = { type: 'mountStore', ...fields };
  const dismount: Command = { type: 'dismountStore', ...fields };
  const mountable = commands.query(mount);
  return [
    item('mount', t('menu.mount'), getBlockingReason(mountable), () =>
      warningTexts(mountable).length > 0 ? open({ kind: 'mountEmpty', place }) : commands.submit(mount),
    ),
    item('dismount', t('menu.dismount'), getRejectionMessage(commands.query(dismount)), () =>
      open({ kind: 'dismount', place }),
    ),
    ...(isInRecoveryGroup(context) ? [mergeItem(context)] : replicasItems(context)),
    { id: 'line', kind: 'separator' },
    item(
      'delete',
      t('menu.delete'),
      getRejectionMessage(commands.query({ type: 'deleteStore', ...fields })),
      () => open({ kind: 'delete', place }),
    ),
    propertiesItem(context, 'store'),
  ];
}

/** Returns the menu item that moves replicas, which only a public folder store has (E-68). */
function replicasItems({ place, world, t, open }: ManagerMenuContext): readonly MenuEntry[] {
  const evs = findEvsByName(world, place.server);
  const isPublic = evs !== undefined && publicStoreOf(evs)?.store.name === place.store;
  if (!isPublic) return [];
  const reason = hasServerRole(world, evs, 'publicFolders') ? '' : t('replicas.none');
  return [item('replicas', t('menu.replicas'), reason, () => open({ kind: 'replicas', place }))];
}

function memberMenu({ place, node, commands, t }: ManagerMenuContext): readonly MenuEntry[] {
  const { server } = place;
  const command: Command = { type: 'setServerRole', node, role: 'routingGroupMaster', server };
  return [
    item('master', t('menu.master'), getRejectionMessage(commands.query(command)), () =>
      commands.submit(command),
    ),
  ];
}

function mailboxesMenu(context: ManagerMenuContext): readonly MenuEntry[] {
  if (isInRecoveryGroup(context)) return [mergeItem(context)];
  const { place, world, t, open } = context;
  const evs = findEvsByName(world, place.server);
  const placed = evs === undefined ? undefined : findStorageGroupByName(evs, place.storageGroup);
  const mailboxCount = placed?.stores.find(({ name }) => name === place.store)?.mailboxes ?? 0;
  const reason = mailboxCount === 0 ? t('mailboxes.none') : '';
  return [item('tasks', t('menu.tasks'), reason, () => open({ kind: 'move', place }))];
}
