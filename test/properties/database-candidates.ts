import type { Command, ExchangeVirtualServer, World } from '#domain';
import { getArchiveShare, listAllStores, QUARANTINE_FOLDER, rows, storeBackupTypes } from '#domain/selectors';
import { databaseTools } from '../../src/domain/exchange/databases/database-tools.ts';
import { pickFrom } from './pick-from.ts';

interface Context {
  readonly world: World;
  readonly evs: ExchangeVirtualServer;
  readonly pick: number;
  readonly onServer: { readonly node: string; readonly server: string };
  readonly onGroup: Context['onServer'] & { readonly storageGroup: string };
  readonly onStore: Context['onGroup'] & { readonly store: string };
  readonly logPath: string;
  readonly database: string;
}

/** Builds a generator that makes one command for each computer and store. */
const forEachStore =
  (make: (context: Context) => Command) =>
  (world: World, pick: number): readonly Command[] =>
    rows(world, 'evs').flatMap((evs) =>
      rows(world, 'node').flatMap(({ name: node }) =>
        listAllStores(evs).map(({ group, store }) => {
          const onServer = { node, server: evs.name };
          const onGroup = { ...onServer, storageGroup: group.name };
          const onStore = { ...onGroup, store: store.name };
          return make({
            world,
            evs,
            pick,
            onServer,
            onGroup,
            onStore,
            logPath: group.logPath,
            database: store.database,
          });
        }),
      ),
    );

const folderOn = ({ evs }: Context, name: string): string => `${evs.dataDirectory}\\${name}`;

const logFolders = (context: Context): readonly string[] => [
  context.logPath,
  getArchiveShare(context.world),
  QUARANTINE_FOLDER,
  folderOn(context, 'Old'),
];

const dataPaths = (context: Context): readonly string[] => [
  context.database,
  folderOn(context, 'Old\\priv1.edb'),
  ...(context.evs.looseFiles ?? []).map(({ path }) => path),
];

function backupFields({ onStore: { storageGroup, store, ...onServer }, pick }: Context) {
  const selection = pickFrom(
    [{}, {}, { storageGroups: [storageGroup] }, { stores: [store] }],
    Math.trunc(pick / 5),
  );
  return { ...onServer, backupType: pickFrom(['normal', ...storeBackupTypes] as const, pick), ...selection };
}

const logSelection = (pick: number) => pickFrom(['committed', 'all', [[3, 5 + (pick % 40)]]] as const, pick);

/** Generates commands for store backups, restores, database tools and Exchange files. */
export const databaseCommandGenerators = {
  backUpStores: forEachStore((context) => ({ type: 'backUpStores', ...backupFields(context) })),
  scheduleBackup: forEachStore((context) => ({
    type: 'scheduleBackup',
    ...backupFields(context),
    name: `Job ${context.pick % 2}`,
    time: pickFrom(['09:30', '22:00', '02:00'], context.pick),
    followsServer: context.pick % 4 < 2,
  })),
  deleteBackupSchedule: forEachStore(({ onServer, pick }) => ({
    type: 'deleteBackupSchedule',
    ...onServer,
    name: `Job ${pick % 2}`,
  })),
  restoreStore: forEachStore((context) => ({
    type: 'restoreStore',
    ...context.onStore,
    ...(context.pick % 3 === 0 ? { backup: 1 + (context.pick % 4) } : {}),
    folder: folderOn(context, 'Restore'),
    lastRestoreSet: context.pick % 5 > 0,
    mountAfterRestore: context.pick % 2 === 0,
  })),
  setStoreProperties: forEachStore(({ onStore, pick }) => ({
    type: 'setStoreProperties',
    ...onStore,
    canBeOverwritten: pick % 5 > 0,
  })),
  setStorageGroupProperties: forEachStore(({ onGroup, pick }) => ({
    type: 'setStorageGroupProperties',
    ...onGroup,
    circularLogging: pick % 3 === 0,
  })),
  createRecoveryStorageGroup: forEachStore((context) => ({
    type: 'createRecoveryStorageGroup',
    ...context.onServer,
    logPath: folderOn(context, 'RSG'),
    systemPath: folderOn(context, 'RSG'),
  })),
  addToRecovery: forEachStore(({ onStore }) => ({ type: 'addToRecovery', ...onStore })),
  recoverMailboxData: forEachStore(({ onServer, onStore }) => ({
    type: 'recoverMailboxData',
    ...onServer,
    store: onStore.store,
  })),
  moveLogFiles: forEachStore((context) => ({
    type: 'moveLogFiles',
    ...context.onGroup,
    folder: pickFrom(logFolders(context), context.pick),
    destination: pickFrom(logFolders(context), Math.trunc(context.pick / 4)),
    logs: logSelection(context.pick),
    copy: context.pick % 7 === 0,
  })),
  deleteLogFiles: forEachStore(({ onGroup, pick }) => ({
    type: 'deleteLogFiles',
    ...onGroup,
    logs: logSelection(pick),
  })),
  moveDataFile: forEachStore((context) => ({
    type: 'moveDataFile',
    ...context.onServer,
    path: pickFrom(dataPaths(context), context.pick),
    destination: pickFrom(dataPaths(context), context.pick + 1),
  })),
  deleteDataFile: forEachStore((context) => ({
    type: 'deleteDataFile',
    ...context.onServer,
    path: pickFrom(dataPaths(context), context.pick),
  })),
  runDatabaseTool: forEachStore(({ onStore, pick }) => ({
    type: 'runDatabaseTool',
    ...onStore,
    tool: pickFrom(databaseTools, pick),
  })),
  replayLogs: forEachStore(({ onGroup }) => ({ type: 'replayLogs', ...onGroup })),
  stopDatabaseTool: forEachStore(({ onServer: { node } }) => ({ type: 'stopDatabaseTool', node })),
  stopFileCopy: forEachStore(({ onServer: { node } }) => ({ type: 'stopFileCopy', node })),
} as const;
