import type { CommandOf, ExchangeVirtualServer, StorageGroup, World } from '#domain';
import { listAllowedDataDriveLetters } from '#domain/selectors';

/** Returns the server's data folder on the given drive. Exchange creates new files there by default. */
export function getDataFolderOnDrive(letter: string, evs: ExchangeVirtualServer): string {
  const folder = evs.dataDirectory.slice(3) || 'Exchsrvr';
  return `${letter}:\\${folder}`;
}

/** Builds the command for a new storage group, with default paths under the data directory. */
export function buildCreateStorageGroupCommand(
  world: World,
  evs: ExchangeVirtualServer,
  node: string,
  name = `Storage Group ${evs.storageGroups.length + 1}`,
): CommandOf<'createStorageGroup'> {
  const [first = 'C'] = listAllowedDataDriveLetters(world, evs);
  const path = `${evs.dataDirectory === '' ? getDataFolderOnDrive(first, evs) : evs.dataDirectory}\\${name}`;
  return {
    type: 'createStorageGroup',
    node,
    server: evs.name,
    storageGroup: name,
    logPath: path,
    systemPath: path,
  };
}

/** Builds the command for a new mailbox store, with its database in the storage group's system path. */
export function buildCreateMailboxStoreCommand(
  { name: server }: ExchangeVirtualServer,
  group: StorageGroup,
  node: string,
  name = `Mailbox Store ${group.stores.length + 1} (${server})`,
): CommandOf<'createMailboxStore'> {
  return {
    type: 'createMailboxStore',
    node,
    server,
    storageGroup: group.name,
    store: name,
    database: defaultDatabasePath(group, name),
  };
}

/** Builds the command for a new public folder store, with default values. */
export function buildCreatePublicStoreCommand(
  { name: server }: ExchangeVirtualServer,
  group: StorageGroup,
  node: string,
  name = `Public Folder Store (${server})`,
): CommandOf<'createPublicStore'> {
  return {
    type: 'createPublicStore',
    node,
    server,
    storageGroup: group.name,
    store: name,
    database: defaultDatabasePath(group, name),
  };
}

/** Returns the default database path for a store name. */
export function defaultDatabasePath({ systemPath }: StorageGroup, name: string): string {
  return `${systemPath}\\${name.replaceAll(/["*?<>|/:\\]/g, '')}.edb`;
}

/** Returns the path of a database's streaming file, by replacing `.edb` with `.stm`. */
export function getStreamingFilePath(database: string): string {
  return database.replace(/\.edb$/i, '.stm');
}
