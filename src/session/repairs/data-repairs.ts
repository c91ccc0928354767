import type { Command, WeaknessId, World } from '#domain';
import {
  DEFAULT_BACKUP_TIME,
  driveLetterOfPath,
  findEvsByName,
  listAllowedDataDriveLetters,
  RECOVERY_GROUP_NAME,
} from '#domain/selectors';
import { getHostOfEvs, issue, type Repair, send } from './procedure.ts';
import { findStoreTarget } from './restore-service.ts';

const onServer = (world: World, server: string) => ({ node: getHostOfEvs(world, server), server });

/** A weakness names a storage group as `server\group`. */
function inStorageGroup(world: World, subject: string) {
  const [server = '', storageGroup = ''] = subject.split('\\');
  return { ...onServer(world, server), storageGroup };
}

const inStore = (world: World, store: string) =>
  findStoreTarget(world, store)?.fields ?? { node: '', server: '', storageGroup: '', store };

export const backUp = (world: World, server: string): Command => ({
  type: 'backUpStores',
  ...onServer(world, server),
  backupType: 'normal',
});

/** Replaces the server's first backup job, if it has one. */
export const scheduleBackup = (world: World, server: string): Command => ({
  type: 'scheduleBackup',
  ...onServer(world, server),
  backupType: 'normal',
  name: findEvsByName(world, server)?.backupSchedules[0]?.name ?? 'Nightly',
  time: DEFAULT_BACKUP_TIME,
  followsServer: true,
});

const separateLogs = send((world, subject) => {
  const target = inStorageGroup(world, subject);
  const evs = findEvsByName(world, target.server);
  const stores = evs?.storageGroups.find(({ name }) => name === target.storageGroup)?.stores ?? [];
  const letter = (evs === undefined ? [] : listAllowedDataDriveLetters(world, evs)).find((one) =>
    stores.every(({ database }) => driveLetterOfPath(database) !== one),
  );
  const path = `${letter}:\\Exchsrvr\\${target.storageGroup}`;
  return { type: 'setStorageGroupPaths', ...target, logPath: path, systemPath: path };
});

export const deleteRecoveryGroup: Repair = (world, server) => {
  const group = { ...onServer(world, server), storageGroup: RECOVERY_GROUP_NAME };
  const stores = findEvsByName(world, server)?.recoveryGroup?.stores ?? [];
  return issue(
    world,
    ...stores.flatMap(({ name: store }): readonly Command[] => [
      { type: 'dismountStore', ...group, store },
      { type: 'deleteStore', ...group, store },
    ]),
    { type: 'deleteStorageGroup', ...group },
  );
};

export const dataRepairs = {
  backupNotScheduled: send(scheduleBackup),
  backupOnOneNode: send(scheduleBackup),
  backupOutdated: send((world, store) => backUp(world, inStore(world, store).server)),
  circularLogging: send((world, subject) => ({
    type: 'setStorageGroupProperties',
    ...inStorageGroup(world, subject),
    circularLogging: false,
  })),
  logsWithDatabase: separateLogs,
  recoveryGroupLeft: deleteRecoveryGroup,
  overwriteAllowed: send((world, store) => ({
    type: 'setStoreProperties',
    ...inStore(world, store),
    canBeOverwritten: false,
  })),
  publicStoreDismounted: send((world, store) => ({ type: 'mountStore', ...inStore(world, store) })),
} satisfies Partial<Record<WeaknessId, Repair>>;
