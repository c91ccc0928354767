import type { Command, CommandOf, ComputerNode, World } from '#domain';
import { isClusterDatabaseLoaded, sameName } from '#domain/selectors';
import type { PromptOutputItem } from '../prompt-types.ts';
import { binaryFile, type SimulatedFile, textFile } from './simulated-file.ts';

export const CLUSTER_FOLDER = 'C:\\WINDOWS\\Cluster';

/** A folder, given as its path on the server that holds it. */
interface ServerFolder {
  readonly localPath: string;
  readonly node: ComputerNode;
}

/** Describes a working copy of the cluster database, such as CLUSDB or a checkpoint file. */
export const hiveFile = (name: string, writtenAt: number): SimulatedFile => ({
  ...binaryFile(name, 0.25, writtenAt),
  isHive: true,
});

/** Returns a server's CLUSDB file, if it has one. A damaged one is shown as empty [SIM]. */
export function listClusterDatabaseFiles(node: ComputerNode, writtenAt: number): readonly SimulatedFile[] {
  const hasConfiguration = node.clusterMember ? node.lacksConfiguration !== true : node.staleConfiguration;
  if (!hasConfiguration || node.clusterDatabase === 'missing') return [];
  return [
    node.clusterDatabase === 'damaged' ? textFile('CLUSDB', [], writtenAt) : hiveFile('CLUSDB', writtenAt),
  ];
}

/** Whether a member's Cluster service loads this file. It belongs to the simulation state, not to the user. */
export const isClusterDatabase = ({ localPath, node }: ServerFolder, name: string): boolean =>
  sameName(`${localPath}\\${name}`, `${CLUSTER_FOLDER}\\CLUSDB`) &&
  node.clusterMember &&
  node.lacksConfiguration !== true;

export const isLockedClusterDatabase = (world: World, folder: ServerFolder, name: string): boolean =>
  isClusterDatabase(folder, name) && isClusterDatabaseLoaded(world, folder.node);

export const databaseInUseLine = ({ node }: ServerFolder): PromptOutputItem => ({
  kind: 'reason',
  reason: 'node.databaseInUse',
  params: { node: node.name },
});

/** Returns the command that applies a file's new contents if that file is CLUSDB, and otherwise none. */
export const toClusterDatabaseCommands = (
  folder: ServerFolder,
  name: string,
  contents: CommandOf<'replaceClusterDatabase'>['contents'],
): readonly Command[] =>
  isClusterDatabase(folder, name)
    ? [{ type: 'replaceClusterDatabase', node: folder.node.name, contents }]
    : [];
