import {
  buildClusterLog,
  type ComputerNode,
  clockOffset,
  type Disk,
  databaseMb,
  type ExchangeVirtualServer,
  findDiskContainingPath,
  freeDiskSpaceMb,
  getDismountReason,
  quorumResource,
  rows,
  type StorageGroup,
  storesOf,
  usableDiskSpaceMb,
  type World,
  withLocalTimestamps,
} from '#domain';
import { formatAnswerFile } from '../programs/answer-files.ts';
import type { PipedTextFormatter } from '../prompt-types.ts';
import { baseNameOf, parentOf } from './paths.ts';

export const BYTES_PER_MB = 1_048_576;

/** A file, described from the simulation state. */
export interface SimulatedFile {
  readonly name: string;
  readonly bytes: number;
  /** The simulated time of the last write. */
  readonly writtenAt: number;
  /** The contents. Absent for a binary file. */
  readonly lines?: readonly string[];
}

/** A folder and some of its files. Several entries can have the same path. Parent folders are implied. */
export interface FolderContents {
  readonly path: string;
  readonly listFiles?: () => readonly SimulatedFile[];
}

/** The timestamp of everything that was created before the simulation began: 30 days earlier [SIM]. */
export const INSTALLED_AT = -30 * 86_400_000;

/** The size of a transaction log file (D-2). */
const LOG_MB = 5;
/** The number of closed logs that a healthy storage group has written since its last backup [SIM]. */
const HEALTHY_LOG_COUNT = 12;
const LOG_INTERVAL_MS = 432_000; // 200 logs a day (D-6).
const FLOOD_LOG_INTERVAL_MS = 2_000; // A mail loop (D-7) [SIM].

export function textFile(name: string, lines: readonly string[], writtenAt: number): SimulatedFile {
  return { name, lines, writtenAt, bytes: lines.reduce((sum, line) => sum + line.length + 2, 0) };
}

const binaryFile = (name: string, mb: number, writtenAt: number): SimulatedFile => ({
  name,
  bytes: Math.round(mb * BYTES_PER_MB),
  writtenAt,
});

/** Returns the folders on a server's system drive. */
export function listSystemFolders(
  world: World,
  node: ComputerNode,
  reader: PipedTextFormatter,
): readonly FolderContents[] {
  return [
    ...['C:\\Program Files', 'C:\\WINDOWS\\system32', 'C:\\WINDOWS\\Temp'].map((path) => ({ path })),
    { path: 'C:\\WINDOWS\\Cluster', listFiles: () => clusterFiles(world, node, reader) },
    ...(node.exchange === null ? [] : [{ path: `${node.exchange.path}\\bin` }]),
    ...(node.answerFiles ?? []).map((answers) => ({
      path: parentOf(answers.file),
      listFiles: () => [textFile(baseNameOf(answers.file), formatAnswerFile(answers), INSTALLED_AT)],
    })),
  ];
}

/** cluster.log exists once the Cluster service has run. CLUSDB is the local cluster database. */
function clusterFiles(
  world: World,
  node: ComputerNode,
  reader: PipedTextFormatter,
): readonly SimulatedFile[] {
  const lines = withLocalTimestamps(world, node.name, buildClusterLog(world, node.name).lines);
  const writtenAt = lines.at(-1)?.at ?? world.now + clockOffset(node);
  const hasDatabase = node.clusterMember ? node.lacksConfiguration !== true : node.staleConfiguration;
  return [
    ...(hasDatabase ? [binaryFile('CLUSDB', 0.25, writtenAt)] : []),
    ...(lines.length === 0 ? [] : [textFile('cluster.log', lines.map(reader.logLine), writtenAt)]),
  ];
}

/** Returns the folders on all shared disks, whether or not they are mounted. */
export function listSharedFolders(world: World): readonly FolderContents[] {
  const ofResources = rows(world, 'resource').flatMap(({ parameters: { sharePath, spoolDirectory } }) =>
    [sharePath, spoolDirectory].flatMap((path) => (path === undefined ? [] : [{ path }])),
  );
  return [
    ...quorumFolders(world),
    ...rows(world, 'evs').flatMap((evs) => exchangeFolders(world, evs)),
    ...ofResources,
  ];
}

/** The quorum files are in `\MSCS`. A corrupt log looks like a healthy one. */
function quorumFolders(world: World): readonly FolderContents[] {
  const id = quorumResource(world)?.parameters.disk;
  const disk = id === undefined ? undefined : world.entities.disk[id];
  const log = world.cluster?.quorumLog;
  if (disk?.volume == null || log === undefined) return [];
  const root = `${disk.volume.letter}:`;
  const filledAt = world.events.findLast(({ type }) => type === 'quorum.full')?.at ?? INSTALLED_AT;
  const writtenAt = log.diskFull ? filledAt : world.now;
  const files = [binaryFile('chk3E1.tmp', 0.25, writtenAt), binaryFile('quolog.log', 0.0625, writtenAt)];
  // The fault does not say what filled the disk. A misplaced backup stands for it [SIM].
  const filler = [binaryFile('Backup.bkf', usableDiskSpaceMb(disk), filledAt)];
  return [
    { path: `${root}\\MSCS`, listFiles: () => (log.state === 'missing' ? [] : files) },
    { path: root, listFiles: () => (log.diskFull ? filler : []) },
  ];
}

function exchangeFolders(world: World, evs: ExchangeVirtualServer): readonly FolderContents[] {
  const databases = storesOf(evs).map((placed): FolderContents => {
    const { store, group } = placed;
    const name = baseNameOf(store.database);
    const isMounted = getDismountReason(world, evs, placed) === null;
    const writtenAt = isMounted ? world.now : stoppedAt(world, evs, group);
    // The streaming file holds a fifth of the store (D-1) [SIM].
    const files = [
      binaryFile(name, databaseMb(store) * 0.8, writtenAt),
      binaryFile(name.replace(/edb$/i, 'stm'), databaseMb(store) * 0.2, writtenAt),
      ...(store.halfFileMb === undefined
        ? []
        : [binaryFile(`tempdfrg-${name}`, store.halfFileMb, writtenAt)]),
    ];
    return { path: parentOf(store.database), listFiles: () => (store.filesMissing === true ? [] : files) };
  });
  const logs = evs.storageGroups.flatMap((group, index): readonly FolderContents[] => {
    const prefix = `E0${index}`;
    const writtenAt = group.halted === true ? stoppedAt(world, evs, group) : world.now;
    return [
      { path: group.logPath, listFiles: () => logFiles(world, group, prefix, writtenAt) },
      { path: group.systemPath, listFiles: () => [binaryFile(`${prefix}.chk`, 1 / 128, writtenAt)] },
    ];
  });
  const others = ['address', `${evs.name}.log`].map((name) => ({ path: `${evs.dataDirectory}\\${name}` }));
  return [...databases, ...logs, ...others];
}

/** Returns when the group's files were last written, which is the server's latest Exchange or store event. */
function stoppedAt(world: World, evs: ExchangeVirtualServer, group: StorageGroup): number {
  const last = world.events.findLast(({ type, data }) => {
    if (type === 'store.dismounted')
      return group.halted !== true && data.server === evs.name && data.storageGroup === group.name;
    return (
      'evs' in data && data.evs === evs.name && (group.halted !== true || type === 'exchange.logDriveFull')
    );
  });
  return last?.at ?? INSTALLED_AT;
}

/** Lists a storage group's logs. On a full drive, they occupy all the space that the databases leave (D-66). */
function logFiles(
  world: World,
  group: StorageGroup,
  prefix: string,
  writtenAt: number,
): readonly SimulatedFile[] {
  const disk = findDiskContainingPath(world, group.logPath);
  const isFull = group.halted === true && disk !== undefined && freeDiskSpaceMb(world, disk) === 0;
  const count = isFull ? Math.floor(spaceForLogsMb(world, disk) / LOG_MB) : HEALTHY_LOG_COUNT;
  const intervalMs = isFull ? FLOOD_LOG_INTERVAL_MS : LOG_INTERVAL_MS;
  const closed = Array.from({ length: count }, (_, index) => {
    const generation = (index + 1).toString(16).toUpperCase().padStart(5, '0');
    return binaryFile(`${prefix}${generation}.log`, LOG_MB, writtenAt - (count - index) * intervalMs);
  });
  // The reserve logs are used up when the drive fills (D-3).
  const reserve = isFull
    ? []
    : ['res1.log', 'res2.log'].map((name) => binaryFile(name, LOG_MB, INSTALLED_AT));
  return [binaryFile(`${prefix}.log`, LOG_MB, writtenAt), ...closed, ...reserve];
}

function spaceForLogsMb(world: World, disk: Disk): number {
  const stores = rows(world, 'evs')
    .flatMap(storesOf)
    .filter(({ store }) => findDiskContainingPath(world, store.database)?.id === disk.id);
  return Math.max(
    0,
    stores.reduce((left, { store }) => left - databaseMb(store), usableDiskSpaceMb(disk)),
  );
}
