import { type Command, sameName } from '#domain';
import { databaseLine } from '../databases/messages.ts';
import {
  checkWritable,
  deleteUserFile,
  type FileError,
  type Folder,
  fileErrorLine,
  isOnArchiveShare,
  openFolder,
  writeUserFile,
} from '../files/file-access.ts';
import { baseNameOf, hasWildcard, parentOf, resolveWindowsPath } from '../files/paths.ts';
import { asksForHelp } from '../programs/switches.ts';
import type { Program, ProgramCall, ProgramResponse, PromptOutputItem, ShellState } from '../prompt-types.ts';
import { messageLine, outputResponse, preformatted } from '../responses.ts';
import { badSyntax, failure, fileResponse, parseFileArguments } from './file-response.ts';
import { type FileSelection, listSelectedNames, selectFiles } from './file-selection.ts';

type Verb = 'move' | 'copy' | 'ren';

/** The folder that receives files. `mask` gives them new names and can contain wildcards, as in `*.old`. */
interface Destination {
  readonly folder: Folder;
  readonly mask: string;
}

function openDestination(call: ProgramCall, typed: string): Destination | FileError {
  const folder = openFolder(call, typed);
  if (typeof folder !== 'string') return { folder, mask: '*' };
  const path = resolveWindowsPath(call.at, typed);
  if (folder !== 'noFolder' || typed.endsWith('\\') || !path.includes('\\')) return folder;
  const parent = openFolder(call, `${parentOf(path)}\\`);
  return typeof parent === 'string' ? parent : { folder: parent, mask: baseNameOf(path) };
}

/** Applies a mask to the base name and the extension separately. `?` keeps one character, and `*` the rest. */
function applyMask(name: string, mask: string): string {
  const split = (text: string) => /^(.*)\.([^.]*)$/.exec(text)?.slice(1) ?? [text];
  const [parts, masks] = [split(name), split(mask)];
  const originals = masks.length === 1 ? [name] : parts;
  return masks
    .map((part, index) => {
      const original = originals[index] ?? '';
      return part.replaceAll(/[*?]/g, (wildcard, at: number) =>
        wildcard === '*' ? original.slice(at) : original.charAt(at),
      );
    })
    .join('.');
}

function toCommands(selection: FileSelection, target: Destination, verb: Verb): readonly Command[] {
  const { folder, logs, dataFiles } = selection;
  const node = (isOnArchiveShare(folder) ? target.folder : folder).node.name;
  const destination = target.folder.localPath;
  const options = { folder: folder.localPath, destination, ...(verb === 'copy' ? { copy: true } : {}) };
  return [
    ...logs.map((one): Command => ({ type: 'moveLogFiles', node, ...one, ...options })),
    ...dataFiles.map(({ server, path, matchedName, names: [name = ''] }): Command => {
      const masked = applyMask(matchedName, target.mask);
      // The engine identifies a database by its .edb file, even if the user named the .stm file.
      const ownName = masked === matchedName ? name : masked.replace(/\.stm/i, '.edb');
      return { type: 'moveDataFile', node, server, path, destination: `${destination}\\${ownName}` };
    }),
  ];
}

function findProblem(selection: FileSelection, { folder, mask }: Destination): PromptOutputItem | null {
  const { matchCount, logNames, dataFiles } = selection;
  if (matchCount > 1 && !hasWildcard(mask)) return databaseLine('file.notAFolder', { name: mask });
  if (logNames.some((name) => !sameName(applyMask(name, mask), name))) return databaseLine('file.logRenamed');
  const isBetweenServers =
    selection.folder.node.id !== folder.node.id && ![selection.folder, folder].some(isOnArchiveShare);
  return isBetweenServers && logNames.length + dataFiles.length > 0
    ? databaseLine('file.betweenServers')
    : null;
}

/** Writes the text files to their destination. Returns the user's files afterward, or the first error. */
function transferTextFiles(
  call: ProgramCall,
  { folder, textFiles }: FileSelection,
  target: Destination,
  verb: Verb,
): { readonly files: ShellState['files'] } | PromptOutputItem {
  let context = call;
  const withFiles = (files: ShellState['files']) => ({ ...context, at: { ...context.at, files } });
  for (const { name, lines = [] } of textFiles) {
    const path = `${target.folder.path}\\${applyMask(name, target.mask)}`;
    if (verb !== 'copy') context = withFiles(deleteUserFile(context, folder, name));
    const problem = checkWritable(context, path);
    if (problem !== null) return problem;
    context = withFiles(writeUserFile(context, path, lines, false));
  }
  return { files: context.at.files };
}

function describeResult(selection: FileSelection, verb: Verb): readonly PromptOutputItem[] {
  if (verb === 'ren') return [];
  const paths = listSelectedNames(selection).map((name) => `${selection.folder.path}\\${name}`);
  const total = databaseLine(verb === 'move' ? 'file.moved' : 'file.copied', {
    files: String(paths.length).padStart(9),
  });
  return paths.length > 1 ? [preformatted(paths), total] : [total];
}

function transfer(call: ProgramCall, verb: Verb, source: string, typedTarget: string): ProgramResponse {
  if (verb !== 'copy' && typeof openFolder(call, source) !== 'string')
    return failure(databaseLine('file.isFolder', { path: source }));
  const selection = selectFiles(call, source, verb === 'copy');
  if (typeof selection === 'string') return failure(fileErrorLine(selection));
  const target =
    verb === 'ren' ? { folder: selection.folder, mask: typedTarget } : openDestination(call, typedTarget);
  if (typeof target === 'string') return failure(fileErrorLine(target));
  if (/[\\:]/.test(target.mask)) return failure(messageLine('error.e161'));
  const texts = findProblem(selection, target) ?? transferTextFiles(call, selection, target, verb);
  if ('kind' in texts) return failure(texts);
  return fileResponse({
    sources: [[source, selection]],
    commands: toCommands(selection, target, verb),
    files: texts.files,
    output: describeResult(selection, verb),
  });
}

const allowedSwitches = { move: ['y'], copy: ['y', 'v', 'b', 'z'], ren: [] } as const;

/** Creates `move`, `copy` or `ren`, which handle logs, databases and text files (D-60, D-62, D-67). */
export const createTransferProgram =
  (verb: Verb): Program =>
  (call) => {
    if (asksForHelp(call)) return outputResponse([databaseLine(`help.${verb}`)]);
    const { paths, error } = parseFileArguments(call, allowedSwitches[verb]);
    const [source, target = verb === 'ren' ? undefined : '.', ...extra] = paths;
    if (error !== null || source === undefined || target === undefined || extra.length > 0)
      return error ?? badSyntax;
    return transfer(call, verb, source, target);
  };
