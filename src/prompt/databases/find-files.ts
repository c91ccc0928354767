import type { World } from '#domain';
import {
  baseNameOf,
  type DataFile,
  findNodeByName,
  findStoreAt,
  isAtLocation,
  isInFolder,
  listDatabases,
  type StoreWithStorageGroup,
  sameName,
  toStreamingPath,
} from '#domain/selectors';
import { listExchangeFolders } from '../files/exchange-files.ts';
import { openFolder } from '../files/file-access.ts';
import { parentOf, resolveWindowsPath } from '../files/paths.ts';
import type { FileOrigin, FolderContents, SimulatedFile } from '../files/simulated-file.ts';
import type { ProgramContext, PromptOutputAndExitCode } from '../prompt-types.ts';
import { jetRejection } from './jet-errors.ts';

/** An Exchange file of a certain kind and its full path. */
export type FoundFile<Kind extends FileOrigin['kind'] = FileOrigin['kind']> = SimulatedFile & {
  readonly path: string;
  readonly origin: Extract<FileOrigin, { kind: Kind }>;
};

function listFolders({ world, at }: ProgramContext): readonly FolderContents[] {
  const node = findNodeByName(world, at.node);
  return node === undefined ? [] : listExchangeFolders(world, node);
}

const listFilesIn = (folders: readonly FolderContents[]): readonly FoundFile[] =>
  folders.flatMap(({ path, listFiles }) =>
    (listFiles?.() ?? []).flatMap(({ origin, ...file }) =>
      origin === undefined ? [] : [{ ...file, origin, path: `${path}\\${file.name}` }],
    ),
  );

export const isOfKind =
  <Kind extends FileOrigin['kind']>(kind: Kind) =>
  (file: FoundFile): file is FoundFile<Kind> =>
    file.origin.kind === kind;

/**
 * Lists the Exchange files in a folder, even on a disk that another node owns, so that the engine can explain
 * why it is out of reach. If a script names no folder, the first one with a wanted file is used.
 */
export function listExchangeFiles(
  context: ProgramContext,
  typedFolder: string,
  isWanted: (file: FoundFile) => boolean,
): readonly FoundFile[] {
  const folders = listFolders(context);
  const wantedIn = (folder: string) =>
    listFilesIn(folders.filter(({ path }) => sameName(path, folder))).filter(isWanted);
  const found = wantedIn(resolveWindowsPath(context.at, typedFolder));
  if (found.length > 0 || typedFolder !== '' || context.at.isUnattended !== true) return found;
  const first = listFilesIn(folders).find(isWanted);
  return first === undefined ? [] : wantedIn(parentOf(first.path));
}

/** Splits a typed path into its folder, which can be empty, and its last part. */
export function splitTypedPath(typed: string): readonly [folder: string, name: string] {
  const name = baseNameOf(typed.replace(/^[a-z]:/i, ''));
  return [typed.slice(0, typed.length - name.length), name];
}

export function findExchangeFile(context: ProgramContext, typed: string): FoundFile | undefined {
  const [folder, name] = splitTypedPath(typed);
  return listExchangeFiles(context, folder, (file) => sameName(file.name, name))[0];
}

/** A database, and the store that uses it if there is one. */
export type FoundDatabase = Extract<DataFile, { kind: 'database' }> & {
  readonly placed: StoreWithStorageGroup | undefined;
};

/** Returns the database that an `.edb` or `.stm` file is part of. */
export function findDatabaseOf(world: World, { origin }: FoundFile<'data'>): FoundDatabase | undefined {
  const { evs, file } = origin;
  const database = listDatabases(world, evs).find(
    (one) =>
      isAtLocation(one, file) ||
      (one.image.file.streamMb !== null && isAtLocation({ ...one, path: toStreamingPath(one.path) }, file)),
  );
  return database && { ...database, placed: findStoreAt(evs, database) };
}

/** Finds `restore.env`, given its path, its folder or the temporary location that was entered in Backup. */
export function findRestoreEnvironment(
  context: ProgramContext,
  typed: string,
): FoundFile<'restoreEnvironment'> | undefined {
  const given = resolveWindowsPath(context.at, typed);
  const isAnyFolder = typed === '' && context.at.isUnattended === true;
  return listFilesIn(
    listFolders(context).filter(({ path }) => isAnyFolder || isInFolder(`${path}\\restore.env`, given)),
  )
    .filter(isOfKind('restoreEnvironment'))
    .find(({ path }) => isAnyFolder || given.length >= parentOf(parentOf(path)).length);
}

export const fileNotFound = ({ at }: ProgramContext, typed: string): PromptOutputAndExitCode =>
  jetRejection({ reason: 'file.notFound', params: { path: resolveWindowsPath(at, typed) } });

/** Returns the error for a file on a disk that this computer has not mounted, or null (D-83). */
export function checkReadable(context: ProgramContext, { path }: FoundFile): PromptOutputAndExitCode | null {
  return typeof openFolder(context, `${parentOf(path)}\\`) === 'string'
    ? jetRejection({ reason: 'file.pathUnreachable', params: { path, node: context.at.node } })
    : null;
}
