// The commands for Exchange, its databases and their backups.
import type { Command, CommandOf, World } from '#domain';
import {
  driveLetterOfPath,
  findEvsByName,
  findNodeByName,
  findStorageGroupByName,
  formatLogFileName,
  getCheckpointLog,
  getHostName,
  getLogPrefix,
  hasExchangeServicePack,
  RECOVERY_GROUP_NAME,
  rows,
  sameName,
} from '#domain/selectors';
import { issue } from '../repairs/procedure.ts';
import { type Guide, inPlace, onNode } from './guide.ts';
import { cmd } from './lines/quoting.ts';

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('\\'));

export function findLogs(
  world: World,
  { server, storageGroup }: Pick<CommandOf<'moveLogFiles'>, 'server' | 'storageGroup'>,
) {
  const evs = findEvsByName(world, server);
  const group = evs && findStorageGroupByName(evs, storageGroup);
  return group && { group, prefix: getLogPrefix(evs, group), checkpoint: getCheckpointLog(world, group) };
}

function findDriveConflict(world: World, command: CommandOf<'createMailboxStore'>) {
  const { node, server, storageGroup, store, database } = command;
  const evs = findEvsByName(world, server);
  const built = evs && findStorageGroupByName(evs, storageGroup)?.stores.find(({ name }) => name === store);
  const [actual = '', wanted = ''] = [built?.database ?? database, database].map(
    (path) => `${driveLetterOfPath(path)}:`,
  );
  const repair = issue(world, { type: 'setStorePath', node, server, storageGroup, store, database });
  return actual !== wanted && ({ conflict: 'wrongDrive', subject: store, actual, wanted, repair } as const);
}

/** The files of a virtual server are on whichever node hosts it. */
function onHost<C extends CommandOf<'moveDataFile' | 'deleteDataFile'>>(world: World, command: C): C {
  const evs = findEvsByName(world, command.server);
  return evs === undefined ? command : { ...command, node: getHostName(world, evs) };
}

/** Returns the line that creates the folder to which a command moves files, unless that is known to exist. */
export function findFolderLine(world: World, command: Command): string | null {
  if (command.type !== 'moveLogFiles' && command.type !== 'moveDataFile') return null;
  const folder = command.type === 'moveLogFiles' ? command.destination : parentOf(command.destination);
  const used = (findEvsByName(world, command.server)?.storageGroups ?? []).flatMap(({ logPath, stores }) => [
    logPath,
    ...stores.map(({ database }) => parentOf(database)),
  ]);
  return folder.startsWith('\\\\') || used.some((one) => sameName(one, folder)) ? null : cmd`md ${folder}`;
}

const moveLogFiles = {
  task(command, world) {
    const logPath = findLogs(world, command)?.group.logPath;
    if (logPath === undefined) return null;
    if (command.folder !== undefined && sameName(command.destination, logPath)) return 'returnLogs';
    return command.logs === 'committed' ? 'moveCommittedLogs' : null;
  },
  values(command, world) {
    const { group, prefix = '', checkpoint = 0 } = findLogs(world, command) ?? {};
    return {
      folder: command.folder ?? group?.logPath ?? '',
      checkpoint: formatLogFileName(prefix, checkpoint, 0),
    };
  },
} satisfies Guide<CommandOf<'moveLogFiles'>>;

const onStore = { identity: ['storageGroup', 'store'] } as const;

export const exchangeGuides = {
  ...inPlace('exchange-system-manager', {
    createStorageGroup: {},
    createMailboxStore: { names: 'store', findConflict: findDriveConflict },
    createPublicStore: {},
    mountStore: onStore,
    dismountStore: onStore,
    deleteStore: {
      task: ({ storageGroup }) =>
        storageGroup === RECOVERY_GROUP_NAME ? 'deleteRecoveredStore' : 'deleteStore',
    },
    deleteStorageGroup: { assumes: { storageGroup: RECOVERY_GROUP_NAME } },
    setStorageGroupPaths: {},
    setStorePath: {},
    moveMailboxes: {
      task: ({ mailboxes }) => (mailboxes === undefined ? 'moveAllMailboxes' : 'moveMailboxes'),
    },
    moveReplicas: {},
    setServerRole: {
      identity: ['role'],
      task: ({ role }) => (role === 'routingGroupMaster' || role === 'recipientUpdate' ? role : null),
    },
    setDefaultPublicStore: {},
    setProtocolProperties: {
      assumes: { protocol: 'http' },
      task({ requireSsl, hostHeaders }) {
        if (requireSsl !== undefined) return requireSsl ? 'requireSsl' : 'allowPlainHttp';
        return hostHeaders === undefined ? null : 'hostHeaders';
      },
    },
    setMonitoring: { task: ({ watchMta }) => (watchMta ? 'monitorMta' : 'setMonitoring') },
    setStoreProperties: {
      ...onStore,
      task: ({ canBeOverwritten }) => (canBeOverwritten ? 'allowOverwrite' : 'protectStore'),
    },
    setStorageGroupProperties: { assumes: { circularLogging: false } },
    createRecoveryStorageGroup: {},
    addToRecovery: {},
    recoverMailboxData: {},
    setDirectoryAccess: {
      task: ({ controllers }) => (controllers.length === 0 ? 'discoverControllers' : null),
    },
  }),
  ...inPlace('command-prompt', {
    recordSetup: {},
    moveLogFiles,
    deleteLogFiles: {},
    moveDataFile: {
      identity: ['path'],
      adapt: onHost,
      task: ({ path }) => (/\.edb$/i.test(path) ? 'moveDatabaseFiles' : 'moveDataFile'),
      values: ({ destination }) => ({ folder: parentOf(destination) }),
    },
    deleteDataFile: { adapt: onHost },
    runDatabaseTool: {},
    replayLogs: {},
    stopDatabaseTool: {},
    stopFileCopy: {},
  }),
  ...inPlace('backup', {
    backUpNode: { ...onNode, assumes: { kind: 'asr', media: 'Tape' } },
    cancelBackup: {},
    recreateRecoveryFloppy: {},
    writeRecoveryFloppy: onNode,
    restoreSystemState: {},
    backUpStores: {
      // A later outage makes a backup stale, so the objectives decide whether another one is needed.
      isDone: (world) =>
        rows(world, 'job').some(({ jobKind, state }) => jobKind === 'backUpStores' && state === 'running') ||
        world.goal.objectives.every(
          ({ predicate, metAt }) => predicate.kind !== 'storesBackedUp' || metAt !== null,
        ),
      assumes: { backupType: 'normal' },
    },
    scheduleBackup: { assumes: { backupType: 'normal', followsServer: true } },
    deleteBackupSchedule: {},
    restoreStore: { identity: ['store'], assumes: { lastRestoreSet: true, mountAfterRestore: true } },
  }),
  ...inPlace('exchange-setup', {
    installExchange: {
      ...onNode,
      isDone(world, { node }) {
        const exchange = findNodeByName(world, node)?.exchange;
        return exchange !== null && exchange?.version !== '2000';
      },
    },
    prepareForest: {},
    prepareDomain: {},
    removeExchange: onNode,
  }),
  ...inPlace('exchange-service-pack', {
    installExchangeServicePack: {
      ...onNode,
      isDone: (world, { node, pack }) =>
        [findNodeByName(world, node)].some((row) => row && hasExchangeServicePack(row, pack)),
    },
    cancelExchangeServicePack: {},
  }),
  ...inPlace('goexchange', {
    licenseGoExchange: {},
    revokeGoExchangeLicence: {},
    createMaintenanceJob: {},
    deleteMaintenanceJob: {},
    planMaintenanceJob: { assumes: { every: 'month' } },
    unplanMaintenanceJob: {},
    runMaintenanceJob: {},
    stopMaintenanceJob: {},
  }),
  ...inPlace('goexchange-setup', { installGoExchange: {}, uninstallGoExchange: {} }),
};
