import type { Command, ComputerNode, Disk, DomainController, World } from '#domain';
import {
  baseNameOf,
  clockOffset,
  findDiskContainingPath,
  findNodeByName,
  freeDiskSpaceMb,
  getArchiveShare,
  hasWitnessShare,
  isInFolder,
  mountPath,
  sameName,
  volumeAccessPath,
  WITNESS_SHARE_NAME,
} from '#domain/selectors';
import { findRespondingController, findServer } from '../programs/remote-server.ts';
import type { ProgramContext, PromptOutputItem, ShellState, UserFile } from '../prompt-types.ts';
import { messageLine } from '../responses.ts';
import type { PromptMessageKey } from '../text-keys.ts';
import {
  databaseInUseLine,
  hiveFile,
  isClusterDatabase,
  isLockedClusterDatabase,
  toClusterDatabaseCommands,
} from './cluster-database.ts';
import { expandMappedDrive } from './connections.ts';
import { findUsbDisk } from './drives.ts';
import { listExchangeFolders } from './exchange-files.ts';
import { createWildcardTest, driveOf, parentOf, resolveTypedPath, resolveWindowsPath } from './paths.ts';
import { listMountedDisks, listSharesForHost, listWitnessShares } from './shares.ts';
import { type FolderContents, type SimulatedFile, textFile } from './simulated-file.ts';
import { findEntry, listPlaces, withEntry } from './user-files.ts';
import { listSharedFolders, listSystemFolders } from './volume-contents.ts';

const errorMessages = {
  isFolder: 'file.denied',
  denied: 'file.denied',
  noFile: 'file.notFound',
  noFolder: 'shell.noFolder',
  noServer: 'error.e53',
  noShare: 'error.e67',
  diskFull: 'error.e112',
  binary: 'prompt-system:file.binary',
  unformatted: 'prompt-system:file.unformatted',
} as const satisfies Readonly<Record<string, PromptMessageKey>>;

export type FileError = keyof typeof errorMessages;

export const fileErrorLine = (error: FileError): PromptOutputItem => messageLine(errorMessages[error]);

/** An existing folder. */
export interface Folder {
  /** The path as the user addresses it, in its stored capitalization. */
  readonly path: string;
  /** The path on the server that holds the folder. */
  readonly localPath: string;
  /** The server that holds the folder. For the archive share, it is the local server. */
  readonly node: ComputerNode;
  /** The shared disk, or undefined for a local drive and the archive share. */
  readonly disk: Disk | undefined;
  readonly subfolders: readonly string[];
  /** Lists all files, or those that match a name or a wildcard pattern. */
  readonly listFiles: (pattern?: string) => readonly SimulatedFile[];
}

/** Opens a local folder or a folder on a share. A shared disk is accessible only where it is mounted (L-41). */
export function openFolder(context: ProgramContext, typed: string): Folder | FileError {
  const shown = resolveTypedPath(context.at, typed);
  const path = expandMappedDrive(context.at, shown);
  const folder = openPath(context, path);
  if (typeof folder === 'string' || path === shown) return folder;
  // A folder on a mapped drive keeps its drive letter.
  const below = folder.path.slice(path.length - shown.length + 2);
  return { ...folder, path: `${driveOf(shown)}${below}` };
}

/** Lists a domain controller's shares. Its disks are not simulated, so each share is a volume of its own. */
function listControllerShares(world: World, host: string, { device, address }: DomainController) {
  const archive = getArchiveShare(world);
  return [
    ...(device === world.directory.controller ? [archive] : []),
    ...(hasWitnessShare(world, host) ? [`\\\\${address}\\${WITNESS_SHARE_NAME}`] : []),
  ].map((path) => ({ name: baseNameOf(path), path }));
}

function openPath(context: ProgramContext, path: string): Folder | FileError {
  const { world, at } = context;
  const [root, server, shareName = ''] = /^\\\\([^\\]*)\\?([^\\]*)/.exec(path) ?? [''];
  const controller = server === undefined ? undefined : findRespondingController(context, server);
  const node =
    server === undefined || controller
      ? findNodeByName(world, at.node)
      : findServer(context, server, 'names');
  if (node === undefined) return server === undefined ? 'noFolder' : 'noServer';
  if (server === undefined) return openLocalFolder(context, node, path);
  const shares = controller
    ? listControllerShares(world, server, controller)
    : listSharesForHost(world, node, server);
  const share = shares.find((each) => sameName(each.name, shareName) && each.path !== '');
  if (share === undefined) return 'noShare';
  const sharePath = resolveWindowsPath(at, share.path);
  const folder = openLocalFolder(context, node, `${sharePath}${path.slice(root.length)}`);
  return typeof folder === 'string'
    ? folder
    : { ...folder, path: root + folder.path.slice(sharePath.length) };
}

function openLocalFolder(context: ProgramContext, node: ComputerNode, path: string): Folder | FileError {
  const { world, at } = context;
  const mounted = listMountedDisks(world, node);
  const isUsb = findUsbDisk(world, node, path) !== undefined;
  const disk = isUsb ? undefined : findDiskContainingPath(world, path);
  const volume = getVolume(context, { localPath: path, node, disk });
  if (disk === undefined ? !isInFolder(path, volume.root) : !mounted.includes(disk)) return 'noFolder';
  if (disk?.volume?.fileSystem === 'RAW') return 'unformatted';
  const entries: readonly FolderContents[] = [
    { path: volume.root },
    ...(isUsb ? [] : listSimulatedFolders(context, node)),
    ...listPlaces(at.files, 'folder', volume.key).map(({ name }) => ({ path: `${volume.root}${name}` })),
  ].map((entry) => ({ ...entry, path: entry.path.replace(/\\+$/, '') }));
  const inside = entries.filter((entry) =>
    `${entry.path}\\`.toLowerCase().startsWith(`${path}\\`.toLowerCase()),
  );
  const localPath = inside[0]?.path.slice(0, path.length);
  if (localPath === undefined) return 'noFolder';
  const names = inside.flatMap((entry) => entry.path.slice(path.length + 1).split('\\')[0] || []);
  const folder = { path: localPath, localPath, node, disk };
  const key = folderKey(context, folder);
  return {
    ...folder,
    subfolders: names.filter((name, index) => names.findIndex((other) => sameName(other, name)) === index),
    listFiles(pattern = '*') {
      const matches = createWildcardTest(pattern);
      const own = /[*?]/.test(pattern) ? (at.files ?? []) : [findEntry(at.files, key, pattern) ?? []].flat();
      return [
        ...inside.flatMap((entry) => (entry.path.length === path.length ? (entry.listFiles?.() ?? []) : [])),
        ...own
          .filter((file) => file.folder === key && file.kind === undefined)
          .map(({ name, lines, writtenAt, isHive }) =>
            isHive ? hiveFile(name, writtenAt) : textFile(name, lines, writtenAt),
          ),
      ].filter(({ name }) => matches(name));
    },
  };
}

function listSimulatedFolders(
  { world, reader }: ProgramContext,
  node: ComputerNode,
): readonly FolderContents[] {
  return [
    ...Object.values(world.entities.disk).map((disk) => ({ path: mountPath(world, disk) })),
    ...listSystemFolders(world, node, reader),
    ...listSharedFolders(world),
    ...listWitnessShares(world, node).map(({ path }) => ({ path })),
    ...listExchangeFolders(world, node),
  ];
}

type FolderLocation = Pick<Folder, 'localPath' | 'node' | 'disk'>;

export const isOnArchiveShare = ({ localPath }: FolderLocation): boolean => localPath.startsWith('\\\\');

/** Returns the root of a folder's volume, and a key that identifies the volume on any node. */
export function getVolume({ world }: ProgramContext, folder: FolderLocation) {
  const { node, disk } = folder;
  const [share = ''] = /^\\\\[^\\]+\\[^\\]+/.exec(folder.localPath) ?? [];
  if (sameName(baseNameOf(share), WITNESS_SHARE_NAME)) return { root: share, key: share.toLowerCase() };
  if (isOnArchiveShare(folder)) return { root: getArchiveShare(world), key: 'archive' };
  const usb = findUsbDisk(world, node, folder.localPath);
  if (usb !== undefined) return { root: `${usb.letter}:`, key: `${node.id}:usb${usb.drive}`.toLowerCase() };
  const root = disk === undefined ? 'C:' : volumeAccessPath(world, disk).replace(/\\$/, '');
  return { root, key: (disk?.id ?? node.id).toLowerCase() };
}

/** Identifies a folder by its volume, so that a file on a shared disk follows the disk to another node. */
function folderKey(context: ProgramContext, folder: FolderLocation): string {
  const { root, key } = getVolume(context, folder);
  return `${key}${folder.localPath.slice(root.length)}`.toLowerCase();
}

/** Returns the files that match a path, whose last part can contain wildcards. */
export function findFiles(context: ProgramContext, typed: string): readonly SimulatedFile[] | FileError {
  if (typeof openFolder(context, typed) !== 'string') return 'isFolder';
  const path = resolveWindowsPath(context.at, typed);
  const folder = openFolder(context, `${parentOf(path)}\\`);
  if (typeof folder === 'string') return path.includes('\\') ? folder : 'noFolder';
  const files = folder.listFiles(baseNameOf(path));
  return files.length === 0 ? 'noFile' : files;
}

/** Returns the lines of a text file, or the reason it cannot be read. */
export function readSimulatedFile(
  context: ProgramContext,
  typed: string,
): { readonly lines: readonly string[] } | FileError {
  const files = findFiles(context, typed);
  if (typeof files === 'string') return files;
  const texts = files.flatMap(({ lines }) => (lines === undefined ? [] : [lines]));
  return texts.length === 0 ? 'binary' : { lines: texts.flat() };
}

function locateUserFile(context: ProgramContext, typed: string) {
  const path = resolveWindowsPath(context.at, typed);
  const name = baseNameOf(path);
  const folder = openFolder(context, `${parentOf(path)}\\`);
  if (typeof folder === 'string') return folder;
  return { folder, name, key: folderKey(context, folder), existing: findUserFile(context, folder, name) };
}

const findUserFile = (context: ProgramContext, folder: Folder, name: string): UserFile | undefined =>
  findEntry(context.at.files, folderKey(context, folder), name);

/** Whether the user created a file. All other text files are read-only. */
export function isUserFile(context: ProgramContext, folder: Folder, name: string): boolean {
  const file = findUserFile(context, folder, name);
  return file !== undefined && file.kind === undefined;
}

/** Returns the user's files after one of them is deleted. */
export function deleteUserFile(context: ProgramContext, folder: Folder, name: string): ShellState['files'] {
  const deleted = findUserFile(context, folder, name);
  return deleted ? withEntry(context.at.files, { ...deleted, kind: 'deleted', lines: [] }) : context.at.files;
}

/**
 * Returns the error that prevents writing a file, or null. Files of the simulation are read-only,
 * except for CLUSDB.
 */
export function checkWritable(context: ProgramContext, typed: string): PromptOutputItem | null {
  const found = locateUserFile(context, typed);
  if (typeof found === 'string') return fileErrorLine(found);
  const { folder, name } = found;
  if (/[*?:/]/.test(name)) return messageLine('error.e161');
  if (isClusterDatabase(folder, name))
    return isLockedClusterDatabase(context.world, folder, name) ? databaseInUseLine(folder) : null;
  if (!isUserFile(context, folder, name) && findFiles(context, typed) !== 'noFile')
    return fileErrorLine('denied');
  const isFull = folder.disk !== undefined && freeDiskSpaceMb(context.world, folder.disk) === 0;
  return isFull ? fileErrorLine('diskFull') : null;
}

/** Returns the engine commands that writing text to a path requires. Text is not a valid CLUSDB. */
export function toTextWriteCommands(context: ProgramContext, typed: string): readonly Command[] {
  const found = locateUserFile(context, typed);
  return typeof found === 'string' ? [] : toClusterDatabaseCommands(found.folder, found.name, 'damaged');
}

/** Returns the user's files after a write. Nothing is written if the folder has become unavailable. */
export function writeUserFile(
  context: ProgramContext,
  typed: string,
  { lines = [], isHive }: Pick<SimulatedFile, 'lines' | 'isHive'>,
  appends: boolean,
): ShellState['files'] {
  const { world, at } = context;
  const found = locateUserFile(context, typed);
  if (typeof found === 'string' || isClusterDatabase(found.folder, found.name)) return at.files;
  const { folder, name, key, existing } = found;
  const file: UserFile = {
    folder: key,
    name: existing?.name ?? name,
    lines: appends ? [...(existing?.lines ?? []), ...lines] : lines,
    writtenAt: world.now + clockOffset(folder.node),
    ...(isHive ? { isHive } : {}),
  };
  return withEntry(at.files, file);
}

/** Returns the tab completion candidates for a partly typed path. */
export function completePath(context: ProgramContext, typed: string, withFiles: boolean): readonly string[] {
  const lead = /^(.*\\|[a-z]:)/i.exec(typed)?.[0] ?? '';
  const folder = openFolder(context, lead);
  if (typeof folder === 'string') return [];
  const files = withFiles ? folder.listFiles().map(({ name }) => name) : [];
  return [...folder.subfolders, ...files].map((name) => `${lead}${name}`);
}
