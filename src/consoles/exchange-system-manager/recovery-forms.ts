import type { CommandOf, ExchangeVirtualServer, JobOf, World } from '#domain';
import {
  databaseMb,
  driveLetterOfPath,
  freeSpaceAtPathMb,
  listAllowedDataDriveLetters,
  listJobsByKind,
  RECOVERY_GROUP_NAME,
  type StoreWithStorageGroup,
  storesOf,
} from '#domain/selectors';
import { findStoreCreationTime } from './backup-times.ts';
import { getDataFolderOnDrive } from './store-forms.ts';
import type { TreeLocation } from './tree-location.ts';

/** Lists the stores that a recovery storage group can take, which excludes public folder stores (D-51). */
export const listMailboxStores = (evs: ExchangeVirtualServer): readonly StoreWithStorageGroup[] =>
  storesOf(evs).filter(({ store }) => store.storeKind === 'mailbox');

/**
 * Suggests a drive for recovered databases: the drive of the largest mailbox store if a copy fits there,
 * because files can then be swapped by renaming them, and otherwise the drive with the most free space.
 */
function suggestRecoveryDrive(world: World, evs: ExchangeVirtualServer): string {
  const [largest] = listMailboxStores(evs)
    .map(({ store }) => store)
    .toSorted((a, b) => databaseMb(b) - databaseMb(a));
  if (largest !== undefined && freeSpaceAtPathMb(world, largest.database) >= databaseMb(largest))
    return driveLetterOfPath(largest.database);
  const freeMb = (letter: string) => freeSpaceAtPathMb(world, getDataFolderOnDrive(letter, evs));
  return listAllowedDataDriveLetters(world, evs).toSorted((a, b) => freeMb(b) - freeMb(a))[0] ?? 'C';
}

/** Builds the command for a new recovery storage group, with default paths. */
export function buildCreateRecoveryGroupCommand(
  world: World,
  evs: ExchangeVirtualServer,
  node: string,
): CommandOf<'createRecoveryStorageGroup'> {
  const path = `${getDataFolderOnDrive(suggestRecoveryDrive(world, evs), evs)}\\${RECOVERY_GROUP_NAME}`;
  return { type: 'createRecoveryStorageGroup', node, server: evs.name, logPath: path, systemPath: path };
}

/** Builds the command that adds a store to the recovery storage group, keeping its database file name. */
export function buildAddToRecoveryCommand(
  evs: ExchangeVirtualServer,
  { group, store }: StoreWithStorageGroup,
  node: string,
): Required<CommandOf<'addToRecovery'>> {
  const database = `${evs.recoveryGroup?.systemPath ?? ''}\\${store.database.split('\\').at(-1)}`;
  return {
    type: 'addToRecovery',
    node,
    server: evs.name,
    storageGroup: group.name,
    store: store.name,
    database,
  };
}

export const buildRecoverMailboxDataCommand = (
  { server, store }: TreeLocation,
  node: string,
): CommandOf<'recoverMailboxData'> => ({ type: 'recoverMailboxData', node, server, store });

/** Returns the latest merge from a recovered store. Merges from an earlier store of that name are ignored. */
export function findLatestMerge(world: World, place: TreeLocation): JobOf<'mergeMailboxes'> | undefined {
  const since = findStoreCreationTime(world, place);
  return listJobsByKind(world, 'mergeMailboxes').findLast(
    ({ payload, startedAt }) =>
      payload.server === place.server && payload.store === place.store && startedAt >= since,
  );
}
