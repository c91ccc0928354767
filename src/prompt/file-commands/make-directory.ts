import { databaseLine } from '../databases/messages.ts';
import {
  type FileError,
  type Folder,
  fileErrorLine,
  findFiles,
  getVolume,
  openFolder,
} from '../files/file-access.ts';
import { parentOf, resolveWindowsPath } from '../files/paths.ts';
import { withEntry } from '../files/user-files.ts';
import { asksForHelp } from '../programs/switches.ts';
import type { Program, ProgramContext, PromptOutputItem, UserFile } from '../prompt-types.ts';
import { messageLine, outputResponse } from '../responses.ts';
import { badSyntax, failure, parseFileArguments } from './file-response.ts';

const MAX_PATH_LENGTH = 248;

function openNearestFolder(context: ProgramContext, path: string): Folder | FileError {
  const folder = openFolder(context, `${path}\\`);
  return folder === 'noFolder' && path.includes('\\') ? openNearestFolder(context, parentOf(path)) : folder;
}

/** Returns the entry for a new folder, or an error message. Any missing parent folders are implied. */
export function createFolder(
  context: ProgramContext,
  typed: string,
): UserFile | { readonly error: PromptOutputItem } {
  const path = resolveWindowsPath(context.at, typed);
  if (path.length > MAX_PATH_LENGTH || /[*?:<>|]/.test(path.slice(2)))
    return { error: messageLine('error.e161') };
  const parent = openNearestFolder(context, path);
  if (typeof parent === 'string') return { error: fileErrorLine(parent) };
  const added = path.slice(parent.path.length);
  const firstAdded = `${parent.path}\\${added.split('\\')[1] ?? ''}`;
  if (findFiles(context, firstAdded) !== 'noFile')
    return { error: databaseLine('file.exists', { path: typed }) };
  const { root, key } = getVolume(context, parent);
  const name = `${parent.localPath.slice(root.length)}${added}`;
  return { kind: 'folder', folder: key, name, lines: [], writtenAt: context.world.now };
}

/** Simulates `md path …`. The simulation state records a folder only when Exchange files are moved into it. */
export const makeDirectory: Program = (call) => {
  if (asksForHelp(call)) return outputResponse([databaseLine('help.md')]);
  const { paths, error } = parseFileArguments(call, []);
  if (error !== null || paths.length === 0) return error ?? badSyntax;
  let { at } = call;
  for (const typed of paths) {
    const folder = createFolder({ ...call, at }, typed);
    if ('error' in folder) return { ...failure(folder.error), place: at };
    at = { ...at, files: withEntry(at.files, folder) };
  }
  return { place: at };
};
