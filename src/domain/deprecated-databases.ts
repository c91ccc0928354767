// Functions that earlier releases needed because a storage group could lack its logs and databases.

import type { World } from './core/world.ts';
import { withFileSize } from './exchange/databases/database-sizes.ts';
import type { DatabaseFile, LogStream } from './exchange/databases/world.ts';
import type { StoreWithStorageGroup } from './exchange/stores.ts';
import type { ExchangeVirtualServer, MessageStore, StorageGroup } from './exchange/world.ts';

/** @deprecated Read `group.logs`. */
export const getLogStream = (_world: World, group: StorageGroup): LogStream => group.logs;

/** @deprecated Read `store.file`. */
export const getDatabaseFile = (
  _world: World,
  _evs: ExchangeVirtualServer,
  { store }: StoreWithStorageGroup,
): DatabaseFile | undefined => store.file ?? undefined;

/** @deprecated A database's size is `store.file.sizeMb`. */
export const withDatabaseSize = (store: MessageStore, sizeMb: number): MessageStore => ({
  ...store,
  file: store.file && withFileSize(store.file, sizeMb),
});
