import type { Command } from '#domain';
import { baseNameOf, isInFolder, sameName } from '#domain/selectors';
import { askToProceed } from '../confirmation.ts';
import { databaseLine } from '../databases/messages.ts';
import { type Folder, fileErrorLine, findFiles, openFolder } from '../files/file-access.ts';
import { applyMask, hasWildcard, parentOf, resolveTypedPath } from '../files/paths.ts';
import { withEntry } from '../files/user-files.ts';
import { withSwitchTable } from '../programs/switch-table.ts';
import { asksForHelp } from '../programs/switches.ts';
import type {
  Program,
  ProgramCall,
  ProgramResponse,
  PromptOutputItem,
  SwitchGroup,
} from '../prompt-types.ts';
import { outputResponse, preformatted, systemLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { withCopyWait } from './copy-wait.ts';
import { parseFileArguments, submitFileOperation } from './file-response.ts';
import { describeOmissions, type FileSelection, toSelection } from './file-selection.ts';
import { createFolder } from './make-directory.ts';
import { listTakenNames, planTransfer } from './transfer.ts';
import {
  filterByDestination,
  isSingleFile,
  listSourceFolders,
  openSource,
  type Source,
  type SourceFolder,
  stopAtLockedFile,
} from './xcopy-sources.ts';

const switchTable = {
  effective: ['s', 'e', 't', 'i', 'd', 'u', 'c', 'q', 'f', 'l', 'y', '-y'],
  // Simulated files have no attributes, permissions or links.
  noEffect: ['h', 'r', 'k', 'o', 'x', 'v', 'z', 'g', 'b', 'j'],
  notSimulated: ['d:=', 'exclude=', 'a', 'm', 'n', 'p', 'w', 'compress'],
} as const satisfies SwitchGroup;

const exitCodes = { noFiles: 1, interrupted: 2, error: 4 } as const;

const fail = (line: PromptOutputItem, exitCode: number = exitCodes.error): ProgramResponse =>
  outputResponse([line, systemLine('xcopy.copied', { files: 0 })], exitCode);

interface Request {
  readonly source: string;
  /** The destination folder's full path. The folder need not exist. */
  readonly path: string;
  /** Gives the copies their names. */
  readonly mask: string;
  readonly switches: readonly string[];
}

const isRecursive = (switches: readonly string[]): boolean =>
  ['s', 'e', 't'].some((name) => switches.includes(name));

/** Opens a folder, and creates it first if it is missing. The returned call includes the new folder. */
function ensureFolder(
  call: ProgramCall,
  path: string,
): { readonly call: ProgramCall; readonly folder: Folder } | PromptOutputItem {
  const existing = openFolder(call, `${path}\\`);
  if (typeof existing !== 'string') return { call, folder: existing };
  const created = createFolder(call, `${path}\\`);
  if ('error' in created) return created.error;
  const next = { ...call, at: { ...call.at, files: withEntry(call.at.files, created) } };
  const folder = openFolder(next, `${path}\\`);
  return typeof folder === 'string' ? fileErrorLine(folder) : { call: next, folder };
}

/** Rejects a destination that is unavailable, is the source itself, or is inside the tree to be copied. */
function checkDestination(call: ProgramCall, source: Source, request: Request): PromptOutputItem | null {
  const target = ensureFolder(call, request.path);
  if ('kind' in target) return target;
  const [from, to] = [source.folder, target.folder];
  if (from.node.id !== to.node.id) return null;
  const isSameFolder = sameName(from.localPath, to.localPath);
  if (isSameFolder && sameName(applyMask(source.pattern, request.mask), source.pattern))
    return systemLine('xcopy.ontoItself');
  const isCyclic = !isSameFolder && isRecursive(request.switches) && isInFolder(to.localPath, from.localPath);
  return isCyclic ? systemLine('xcopy.cyclic') : null;
}

interface TreePlan {
  /** The call, with the user's files and folders as they will be after the copy. */
  call: ProgramCall;
  readonly selections: FileSelection[];
  readonly commands: Command[];
  /** One line for each copied file. */
  readonly lines: string[];
  readonly warnings: PromptOutputItem[];
}

function planTree(
  call: ProgramCall,
  folders: readonly SourceFolder[],
  request: Request,
): TreePlan | PromptOutputItem {
  const { mask, switches } = request;
  const plan: TreePlan = { call, selections: [], commands: [], lines: [], warnings: [] };
  const overwrite = switches.findLast((name) => name === 'y' || name === '-y') === 'y';
  for (const { folder, below, files } of folders) {
    const selection = toSelection(call, folder, switches.includes('t') ? [] : files, true);
    plan.selections.push(selection);
    const hasContents = switches.includes('t') ? files.length > 0 : selection.names.length > 0;
    if (!hasContents && !switches.includes('e')) continue;
    const opened = ensureFolder(plan.call, `${request.path}${below}`);
    if ('kind' in opened) return opened;
    const target = { folder: opened.folder, mask };
    const transfer = planTransfer(opened.call, selection, target, 'copy', overwrite);
    if ('kind' in transfer) return transfer;
    plan.call = { ...call, at: { ...call.at, files: transfer.files } };
    plan.commands.push(...transfer.commands);
    for (const name of selection.names) {
      const suffix = switches.includes('f') ? ` -> ${target.folder.path}\\${applyMask(name, mask)}` : '';
      plan.lines.push(`${folder.path}\\${name}${suffix}`);
    }
    const taken = overwrite ? [] : listTakenNames(selection.names, target);
    const names = `${taken.slice(0, 10).join(', ')}${taken.length > 10 ? ', ...' : ''}`;
    if (taken.length > 0)
      plan.warnings.push(databaseLine('file.overwrite', { names, path: target.folder.path }));
  }
  return plan;
}

function copyTree(call: ProgramCall, request: Request): ProgramResponse {
  const { path, mask, switches } = request;
  const source = openSource(call, request.source);
  if (typeof source === 'string') return fail(fileErrorLine(source));
  const found = listSourceFolders(call, source, isRecursive(switches));
  const copiesEmptyFolders = switches.includes('e') && !isSingleFile(source);
  if (found.every(({ files }) => files.length === 0) && !copiesEmptyFolders)
    return fail(systemLine('xcopy.notFound', { name: source.pattern }), exitCodes.noFiles);
  const problem = checkDestination(call, source, request);
  if (problem !== null) return fail(problem);
  const wanted = found.map((one) =>
    filterByDestination(one, openFolder(call, `${path}${one.below}\\`), mask, switches),
  );
  const continues = switches.includes('c') || switches.includes('t') || switches.includes('l');
  const plan = planTree(call, continues ? wanted : stopAtLockedFile(call, wanted), request);
  if ('kind' in plan) return fail(plan);
  const { selections, commands, lines, warnings } = plan;
  const names = lines.length === 0 || switches.includes('q') ? [] : [preformatted(lines)];
  if (switches.includes('l'))
    return outputResponse([
      ...names,
      systemLine('xcopy.listed', { files: lines.length }),
      ...selections.flatMap(describeOmissions),
    ]);
  if (warnings.length > 0 && call.at.isUnattended !== true)
    return askToProceed(call, warnings, (answer) =>
      copyTree(answer, { ...request, switches: [...switches, 'y'] }),
    );
  const isStopped = !continues && selections.some(({ locked }) => locked.length > 0);
  const output = [
    ...names,
    systemLine('xcopy.copied', { files: lines.length }),
    ...(isStopped ? [systemLine('xcopy.stopped')] : []),
  ];
  const response = submitFileOperation(
    { selections, commands, files: plan.call.at.files, output },
    exitCodes.error,
  );
  const describeInterruption = (missing: number) => [
    databaseLine('file.interrupted'),
    systemLine('xcopy.copied', { files: String(lines.length - missing) }),
  ];
  return withCopyWait(call.world, response, describeInterruption, exitCodes.interrupted);
}

/** Asks whether a new destination is a file or a folder. The keys differ by language, as in Windows. */
function askForKind(call: ProgramCall, path: string, asFile: Program, asFolder: Program): ProgramResponse {
  const text = (key: 'prompt' | 'fileKey' | 'folderKey') =>
    call.reader.text(`prompt-system:xcopy.${key}`, {});
  const readLine: Program = (answer) => {
    if (sameName(answer.rest.trim(), text('fileKey'))) return asFile(answer);
    return sameName(answer.rest.trim(), text('folderKey')) ? asFolder(answer) : { interactive };
  };
  const interactive = { prompt: `${text('prompt')} `, readLine };
  return { output: [systemLine('xcopy.fileOrFolder', { path })], interactive };
}

const run: Program = (call) => {
  if (asksForHelp(call)) return outputResponse([systemLine('help.xcopy')]);
  const { paths, switches, error } = parseFileArguments(call, switchTable.effective);
  if (error !== null) return { ...error, exitCode: exitCodes.error };
  const [source, target = '.', ...extra] = paths;
  if (source === undefined || extra.length > 0) return fail(systemLine('xcopy.parameters'));
  const path = resolveTypedPath(call.at, target);
  const asFolder: Program = (now) => copyTree(now, { source, path, mask: '*', switches });
  const asFile: Program = (now) =>
    copyTree(now, { source, path: parentOf(path), mask: baseNameOf(path), switches });
  const opened = openSource(call, source);
  const isFolder = target.endsWith('\\') || !path.includes('\\') || openFolder(call, target) !== 'noFolder';
  if (isFolder || typeof opened === 'string') return asFolder(call);
  if (hasWildcard(baseNameOf(path)) || typeof findFiles(call, target) !== 'string') return asFile(call);
  const isSingle = isSingleFile(opened);
  const isMissing = isSingle && !isRecursive(switches) && findFiles(call, source) === 'noFile';
  if (isMissing || (switches.includes('i') && !isSingle)) return asFolder(call);
  if (call.at.isUnattended !== true) return askForKind(call, path, asFile, asFolder);
  return isSingle && !switches.includes('i') && !isRecursive(switches) ? asFile(call) : asFolder(call);
};

const runWithSwitchTable = withSwitchTable('xcopy', [switchTable], run);

/** Simulates `xcopy source [destination]`. Its switches need no space before them, as in `/s/e`. */
export const xcopy: Program = (call) =>
  runWithSwitchTable({ ...call, words: call.words.flatMap((word) => stripQuotes(word).split(/(?=\/)/)) });
