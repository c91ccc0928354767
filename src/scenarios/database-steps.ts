import {
  type Command,
  findEvsByName,
  getArchiveShare,
  getHostName,
  isWindowsRunning,
  listAllStores,
  rows,
  type StoreWithStorageGroup,
  sameName,
  type World,
} from '#domain';
import type { FilesStep, StoreBackupStep, StoreRestoreStep } from './database-schema.ts';
import { omitUndefined } from './properties.ts';

const FIRST_GROUP = 'First Storage Group';

interface StoreSelector {
  readonly evs: string;
  readonly storageGroup?: string | undefined;
  readonly store?: string | undefined;
}

/** Finds the store that a step means. Without a name, it is the first mailbox store that matches. */
export function findSelectedStore(
  world: World,
  { evs, storageGroup, store }: StoreSelector,
): StoreWithStorageGroup | undefined {
  const server = findEvsByName(world, evs);
  return (server === undefined ? [] : listAllStores(server)).find(
    (one) =>
      sameName(one.group.name, storageGroup ?? one.group.name) &&
      (store === undefined ? one.store.storeKind === 'mailbox' : sameName(one.store.name, store)),
  );
}

/** Returns the names for a command. Unknown names are passed on, so that the engine rejects them. */
export function resolveStoreNames(world: World, selector: StoreSelector) {
  const found = findSelectedStore(world, selector);
  return {
    server: selector.evs,
    storageGroup: found?.group.name ?? selector.storageGroup ?? FIRST_GROUP,
    store: found?.store.name ?? selector.store ?? `Mailbox Store (${selector.evs})`,
  };
}

/** Returns the node that owns a server, or any running Exchange node if the owner is down. */
export function findWorkingNode(world: World, server: string): string {
  const evs = findEvsByName(world, server);
  const owner = evs === undefined ? '' : getHostName(world, evs);
  const running = rows(world, 'node').filter(
    ({ id, exchange }) => exchange !== null && isWindowsRunning(world, id),
  );
  return (running.find(({ name }) => name === owner) ?? running[0])?.name ?? owner;
}

export function storeBackupCommand(step: StoreBackupStep, world: World): Command {
  const { evs: server, kind: backupType = 'normal', storageGroup, stores, on, media, daily } = step;
  const storageGroups = storageGroup === undefined ? undefined : [storageGroup];
  const fields = {
    node: on ?? findWorkingNode(world, server),
    server,
    backupType,
    ...omitUndefined({ storageGroups, stores, media }),
  };
  if (daily === undefined) return { type: 'backUpStores', ...fields };
  const name = `Job ${(findEvsByName(world, server)?.backupSchedules?.length ?? 0) + 1}`;
  return { type: 'scheduleBackup', ...fields, name, time: daily, followsServer: on === undefined };
}

export function storeRestoreCommand(step: StoreRestoreStep, world: World): Command {
  const { evs, backup, lastRestoreSet = true, on } = step;
  const server = findEvsByName(world, evs);
  const drive = server?.dataDirectory.slice(0, 2) ?? 'E:';
  const names = resolveStoreNames(world, step);
  // Backup lists a store under its original storage group, even if the restore is redirected (D-54).
  const original =
    names.storageGroup === server?.recoveryGroup?.name ? server.recoveryGroup.recovers : undefined;
  return {
    type: 'restoreStore',
    node: on ?? findWorkingNode(world, evs),
    ...names,
    storageGroup: original ?? names.storageGroup,
    ...omitUndefined({ backup }),
    folder: step.folder ?? `${drive}\\Restore`,
    lastRestoreSet,
  };
}

/** Converts a `files` step. Moved files go to a new folder on the archive share, which always has room. */
export function filesCommand(step: FilesStep, world: World): Command {
  const { server, storageGroup } = resolveStoreNames(world, step);
  const fields = { node: findWorkingNode(world, server), server };
  const evs = findEvsByName(world, server);
  const destination = `${getArchiveShare(world)}\\${server}-${(evs?.looseFiles?.length ?? 0) + 1}`;
  if (step.which === 'database') {
    const path = findSelectedStore(world, step)?.store.database ?? '';
    if (step.do === 'delete') return { type: 'deleteDataFile', ...fields, path };
    return {
      type: 'moveDataFile',
      ...fields,
      path,
      destination: path.replace(/^.*(?=\\)/, () => destination),
    };
  }
  const logs = { ...fields, storageGroup, logs: step.which === 'allLogs' ? 'all' : 'committed' } as const;
  return step.do === 'delete'
    ? { type: 'deleteLogFiles', ...logs }
    : { type: 'moveLogFiles', ...logs, destination };
}
