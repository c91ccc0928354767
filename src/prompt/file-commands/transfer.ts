import type { Command } from '#domain';
import { baseNameOf, sameName } from '#domain/selectors';
import { askToProceed } from '../confirmation.ts';
import { databaseLine } from '../databases/messages.ts';
import { isClusterDatabase, toClusterDatabaseCommands } from '../files/cluster-database.ts';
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
import { applyMask, hasWildcard, parentOf, resolveWindowsPath } from '../files/paths.ts';
import { asksForHelp } from '../programs/switches.ts';
import type { Program, ProgramCall, ProgramResponse, PromptOutputItem, ShellState } from '../prompt-types.ts';
import { messageLine, outputResponse, preformatted } from '../responses.ts';
import { withCopyWait } from './copy-wait.ts';
import { badSyntax, failure, fileResponse, parseFileArguments } from './file-response.ts';
import type { SelectedLogs } from './file-selection.ts';
import { type FileSelection, selectFiles } from './file-selection.ts';

type Verb = 'move' | 'copy' | 'ren';

/** The folder that receives files. `mask` gives them new names and can contain wildcards, as in `*.old`. */
export interface Destination {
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

/**
 * Returns the fields that give logs their new names, or null if no pattern does. The engine records a pattern for
 * renamed logs, and none for logs that have their original names.
 */
function toLogNaming({ fields, names }: SelectedLogs, mask: string): { readonly newMask?: string } | null {
  const wanted = names.map(({ name }) => applyMask(name, mask));
  const fits = (pattern: string) =>
    names.every(({ originalName }, index) => sameName(applyMask(originalName, pattern), wanted[index] ?? ''));
  if (fits('*')) return {};
  const newMask = [fields.mask ?? mask, mask, wanted[0] ?? mask].find(fits);
  // The database engine would take such a file for a different generation.
  const imitatesLog = wanted.some((name) => /^[ER]0\d[\dA-F]*\.log$/i.test(name));
  return newMask === undefined || imitatesLog ? null : { newMask };
}

function toCommands(
  selection: FileSelection,
  target: Destination,
  verb: Verb,
  overwrite: boolean,
): readonly Command[] {
  const { folder, logs, dataFiles, plainFiles } = selection;
  const node = (isOnArchiveShare(folder) ? target.folder : folder).node.name;
  const destination = target.folder.localPath;
  const common = { node, ...(verb === 'copy' ? { copy: true } : {}) };
  return [
    ...logs.map((one): Command => {
      const places = { folder: folder.localPath, destination, ...toLogNaming(one, target.mask) };
      return { type: 'moveLogFiles', ...common, ...one.fields, ...places };
    }),
    ...dataFiles.map((file): Command => {
      const path = `${destination}\\${applyMask(baseNameOf(file.path), target.mask)}`;
      const options = { singleFile: true, ...(overwrite ? { overwrite } : {}) };
      return { type: 'moveDataFile', ...common, ...file, destination: path, ...options };
    }),
    ...plainFiles.flatMap(({ name, isHive }) => [
      ...(verb === 'copy' ? [] : toClusterDatabaseCommands(folder, name, 'missing')),
      ...toClusterDatabaseCommands(
        target.folder,
        applyMask(name, target.mask),
        isHive ? 'intact' : 'damaged',
      ),
    ]),
  ];
}

/** Lists the new names that files in the destination already have. */
export function listTakenNames(names: readonly string[], { folder, mask }: Destination): readonly string[] {
  const taken = new Set(folder.listFiles().map(({ name }) => name.toLowerCase()));
  return names.map((name) => applyMask(name, mask)).filter((name) => taken.has(name.toLowerCase()));
}

/** Whether logs would keep their names in a folder where a different storage group uses the same prefix. */
function mixesLogSequences({ fields, names }: SelectedLogs, { folder }: Destination): boolean {
  const prefix = names[0]?.originalName.slice(0, 3) ?? '';
  return folder
    .listFiles()
    .some(
      ({ origin }) =>
        origin?.kind === 'log' &&
        origin.mask === undefined &&
        origin.originalName.startsWith(prefix) &&
        (origin.evs.name !== fields.server || origin.group.name !== fields.storageGroup),
    );
}

function findProblem(selection: FileSelection, target: Destination): PromptOutputItem | null {
  const { names, logs, dataFiles } = selection;
  const { folder, mask } = target;
  if (names.length > 1 && !hasWildcard(mask)) return databaseLine('file.notAFolder', { name: mask });
  if (logs.some((one) => toLogNaming(one, mask) === null)) return databaseLine('file.logRenamed');
  if (logs.some((one) => toLogNaming(one, mask)?.newMask === undefined && mixesLogSequences(one, target)))
    return databaseLine('file.otherLogs', { path: folder.path });
  const renamed = logs.flatMap((one) => (toLogNaming(one, mask)?.newMask === undefined ? [] : one.names));
  const [path] = listTakenNames(
    renamed.map(({ name }) => name),
    target,
  );
  if (path !== undefined) return databaseLine('file.exists', { path });
  const isBetweenServers =
    selection.folder.node.id !== folder.node.id && ![selection.folder, folder].some(isOnArchiveShare);
  return isBetweenServers && logs.length + dataFiles.length > 0 ? databaseLine('file.betweenServers') : null;
}

/** Writes the plain files to their destination. Returns the user's files afterward, or the first error. */
function transferPlainFiles(
  call: ProgramCall,
  { folder, plainFiles }: FileSelection,
  target: Destination,
  verb: Verb,
): { readonly files: ShellState['files'] } | PromptOutputItem {
  let context = call;
  const withFiles = (files: ShellState['files']) => ({ ...context, at: { ...context.at, files } });
  for (const file of plainFiles) {
    const { name } = file;
    const path = `${target.folder.path}\\${applyMask(name, target.mask)}`;
    if (verb !== 'copy') context = withFiles(deleteUserFile(context, folder, name));
    const problem = checkWritable(context, path);
    if (problem !== null) return problem;
    context = withFiles(writeUserFile(context, path, file, false));
  }
  return { files: context.at.files };
}

/** Returns the engine commands and the user's files for a transfer between two folders, or the first error. */
export function planTransfer(
  call: ProgramCall,
  selection: FileSelection,
  target: Destination,
  verb: Verb,
  overwrite: boolean,
): { readonly commands: readonly Command[]; readonly files: ShellState['files'] } | PromptOutputItem {
  if (/[\\:]/.test(target.mask)) return messageLine('error.e161');
  const texts = findProblem(selection, target) ?? transferPlainFiles(call, selection, target, verb);
  return 'kind' in texts ? texts : { ...texts, commands: toCommands(selection, target, verb, overwrite) };
}

const describeTotal = (verb: Verb, files: number): PromptOutputItem =>
  databaseLine(verb === 'move' ? 'file.moved' : 'file.copied', { files: String(files).padStart(9) });

function describeResult(selection: FileSelection, verb: Verb): readonly PromptOutputItem[] {
  if (verb === 'ren') return [];
  const paths = selection.names.map((name) => `${selection.folder.path}\\${name}`);
  const total = describeTotal(verb, paths.length);
  return paths.length > 1 ? [preformatted(paths), total] : [total];
}

function transfer(
  call: ProgramCall,
  verb: Verb,
  [source, typedTarget]: readonly [string, string],
  overwrite: boolean,
): ProgramResponse {
  if (verb !== 'copy' && typeof openFolder(call, source) !== 'string')
    return failure(databaseLine('file.isFolder', { path: source }));
  const selection = selectFiles(call, source, verb === 'copy');
  if (typeof selection === 'string') return failure(fileErrorLine(selection));
  const target =
    verb === 'ren' ? { folder: selection.folder, mask: typedTarget } : openDestination(call, typedTarget);
  if (typeof target === 'string') return failure(fileErrorLine(target));
  const plan = planTransfer(call, selection, target, verb, overwrite);
  if ('kind' in plan) return failure(plan);
  const hives = selection.plainFiles.filter(({ name }) =>
    isClusterDatabase(target.folder, applyMask(name, target.mask)),
  );
  const replaced = listTakenNames(
    [...selection.dataFiles.map(({ path }) => baseNameOf(path)), ...hives.map(({ name }) => name)],
    target,
  );
  const [taken] = verb === 'ren' && hives.length > 0 ? replaced : [];
  if (taken !== undefined) return failure(databaseLine('file.exists', { path: taken }));
  if (replaced.length > 0 && !overwrite && verb !== 'ren' && call.at.isUnattended !== true) {
    const question = databaseLine('file.overwrite', { names: replaced.join(', '), path: target.folder.path });
    return askToProceed(call, [question], (answer) => transfer(answer, verb, [source, typedTarget], true));
  }
  const response = fileResponse({
    selections: [selection],
    ...plan,
    output: describeResult(selection, verb),
  });
  return withCopyWait(call.world, response, (missing) => [
    databaseLine('file.interrupted'),
    describeTotal(verb, selection.names.length - missing),
  ]);
}

const allowedSwitches = { move: ['y'], copy: ['y', 'v', 'b', 'z'], ren: [] } as const;

/** Creates `move`, `copy` or `ren`, which handle logs, databases, CLUSDB and text files (A-11, D-60, D-62, D-67). */
export const createTransferProgram =
  (verb: Verb): Program =>
  (call) => {
    if (asksForHelp(call)) return outputResponse([databaseLine(`help.${verb}`)]);
    const { paths, switches, error } = parseFileArguments(call, allowedSwitches[verb]);
    const [source, target = verb === 'ren' ? undefined : '.', ...extra] = paths;
    if (error !== null || source === undefined || target === undefined || extra.length > 0)
      return error ?? badSyntax;
    return transfer(call, verb, [source, target], switches.includes('y'));
  };
