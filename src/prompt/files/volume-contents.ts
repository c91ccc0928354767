import type { ComputerNode, World } from '#domain';
import {
  baseNameOf,
  buildClusterLog,
  CUMULATIVE_UPDATE_ID,
  clockOffset,
  findLatestValidation,
  getGenerationRules,
  listResourceFolders,
  quorumResource,
  rows,
  usableDiskSpaceMb,
  withLocalTimestamps,
} from '#domain/selectors';
import { formatAnswerFile } from '../programs/answer-files.ts';
import type { PipedTextFormatter } from '../prompt-types.ts';
import { CLUSTER_FOLDER, hiveFile, listClusterDatabaseFiles } from './cluster-database.ts';
import { parentOf } from './paths.ts';
import { findFileServerShare } from './shares.ts';
import {
  binaryFile,
  type FolderContents,
  INSTALLED_AT,
  type SimulatedFile,
  textFile,
} from './simulated-file.ts';
import { getReportFolder } from './validation-reports.ts';

const exchangeTools = ['eseutil.exe', 'isinteg.exe'].map((name) => binaryFile(name, 0.25, INSTALLED_AT));

const updateFolder: FolderContents = {
  path: 'C:\\Updates',
  listFiles: () => ['cab', 'msu'].map((type) => binaryFile(`${CUMULATIVE_UPDATE_ID}.${type}`, 320, 0)),
};

/** Returns the folders on a server's system drive. */
export function listSystemFolders(
  world: World,
  node: ComputerNode,
  reader: PipedTextFormatter,
): readonly FolderContents[] {
  return [
    ...['C:\\Program Files', 'C:\\WINDOWS\\system32', 'C:\\WINDOWS\\Temp'].map((path) => ({ path })),
    ...listClusterFolders(world, node, reader),
    ...(getGenerationRules(world).hasCumulativeUpdates ? [updateFolder] : []),
    ...(findLatestValidation(world) === undefined ? [] : [getReportFolder(world, reader)]),
    ...(node.exchange === null
      ? []
      : [{ path: `${node.exchange.path}\\bin`, listFiles: () => exchangeTools }]),
    ...(node.answerFiles ?? []).map((answers) => ({
      path: parentOf(answers.file),
      listFiles: () => [textFile(baseNameOf(answers.file), formatAnswerFile(answers), INSTALLED_AT)],
    })),
  ];
}

/** cluster.log exists once the Cluster service has run. CLUSDB is the local cluster database. */
function listClusterFolders(
  world: World,
  node: ComputerNode,
  reader: PipedTextFormatter,
): readonly FolderContents[] {
  const { calendarYear, clusterLog } = getGenerationRules(world);
  const logPath = `${CLUSTER_FOLDER}\\${clusterLog.path}`;
  const readLog = () => {
    const lines = withLocalTimestamps(world, node.name, buildClusterLog(world, node.name).lines);
    return { lines, writtenAt: lines.at(-1)?.at ?? world.now + clockOffset(node) };
  };
  const listLogFiles = () => {
    const { lines, writtenAt } = readLog();
    const text = lines.map((line) => reader.logLine(line, calendarYear));
    return lines.length === 0 ? [] : [textFile(baseNameOf(logPath), text, writtenAt)];
  };
  return [
    { path: CLUSTER_FOLDER, listFiles: () => listClusterDatabaseFiles(node, readLog().writtenAt) },
    { path: parentOf(logPath), listFiles: listLogFiles },
  ];
}

/** Returns the folders of cluster resources on all shared disks, whether or not they are mounted. */
export function listSharedFolders(world: World): readonly FolderContents[] {
  const ofResources = rows(world, 'resource')
    .flatMap((resource) => findFileServerShare(world, resource)?.path ?? listResourceFolders(resource))
    .map((path) => ({ path }));
  const current = quorumResource(world)?.parameters.disk;
  const ofOldQuorums = rows(world, 'disk').flatMap(({ id, volume }) =>
    volume?.hasOldQuorumFolder === true && id !== current
      ? [{ path: `${volume.letter}:\\MSCS`, listFiles: () => listQuorumFiles(INSTALLED_AT) }]
      : [],
  );
  return [...quorumFolders(world), ...ofOldQuorums, ...ofResources];
}

const listQuorumFiles = (writtenAt: number): readonly SimulatedFile[] => [
  hiveFile('chk3E1.tmp', writtenAt),
  binaryFile('quolog.log', 0.0625, writtenAt),
];

/** The quorum files are in `\MSCS`. A corrupt log looks like a healthy one. */
function quorumFolders(world: World): readonly FolderContents[] {
  const id = quorumResource(world)?.parameters.disk;
  const disk = id === undefined ? undefined : world.entities.disk[id];
  const log = world.cluster?.quorumLog;
  if (disk?.volume == null || log === undefined) return [];
  const root = `${disk.volume.letter}:`;
  const filledAt = world.events.findLast(({ type }) => type === 'quorum.full')?.at ?? INSTALLED_AT;
  const writtenAt = log.diskFull ? filledAt : world.now;
  const files = listQuorumFiles(writtenAt);
  // The fault does not say what filled the disk. A misplaced backup stands for it [SIM].
  const filler = [binaryFile('Backup.bkf', usableDiskSpaceMb(disk), filledAt)];
  return [
    { path: `${root}\\MSCS`, listFiles: () => (log.state === 'missing' ? [] : files) },
    { path: root, listFiles: () => (log.diskFull ? filler : []) },
  ];
}
