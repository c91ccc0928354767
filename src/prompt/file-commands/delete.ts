import type { Command } from '#domain';
import { askToProceed } from '../confirmation.ts';
import { databaseLine } from '../databases/messages.ts';
import { toClusterDatabaseCommands } from '../files/cluster-database.ts';
import { deleteUserFile, fileErrorLine, openFolder } from '../files/file-access.ts';
import { asksForHelp } from '../programs/switches.ts';
import type { Program, ProgramCall, ProgramResponse } from '../prompt-types.ts';
import { outputResponse } from '../responses.ts';
import { badSyntax, failure, fileResponse, parseFileArguments } from './file-response.ts';
import { type FileSelection, selectFiles } from './file-selection.ts';

function toCommands({ folder, logs, dataFiles, plainFiles }: FileSelection): readonly Command[] {
  const node = folder.node.name;
  return [
    ...logs.map(
      ({ fields }): Command => ({ type: 'deleteLogFiles', node, ...fields, folder: folder.localPath }),
    ),
    ...dataFiles.map((file): Command => ({ type: 'deleteDataFile', node, ...file, singleFile: true })),
    ...plainFiles.flatMap(({ name }) => toClusterDatabaseCommands(folder, name, 'missing')),
  ];
}

/** A file can be named twice, as in `del priv1.edb *.edb`. */
const withoutDuplicates = (commands: readonly Command[]): readonly Command[] => [
  ...new Map(commands.map((command) => [JSON.stringify(command), command])).values(),
];

function deleteFiles(call: ProgramCall, paths: readonly string[]): ProgramResponse {
  const selections: FileSelection[] = [];
  let { at } = call;
  for (const typed of paths) {
    const selection = selectFiles(call, typed);
    if (typeof selection === 'string') return failure(fileErrorLine(selection));
    selections.push(selection);
    for (const { name } of selection.plainFiles)
      at = { ...at, files: deleteUserFile({ ...call, at }, selection.folder, name) };
  }
  const commands = withoutDuplicates(selections.flatMap(toCommands));
  return fileResponse({ selections, commands, files: at.files, output: [] });
}

/** Simulates `del [/q] [/f] path …`. As in Windows, it asks only before it empties a whole folder (D-69). */
export const deleteProgram: Program = (call) => {
  if (asksForHelp(call)) return outputResponse([databaseLine('help.del')]);
  const { paths, switches, error } = parseFileArguments(call, ['q', 'f']);
  if (error !== null || paths.length === 0) return error ?? badSyntax;
  const path = paths.find(
    (one) => /(^|[\\:])\*(\.\*)?$/.test(one) || typeof openFolder(call, one) !== 'string',
  );
  return path === undefined || switches.includes('q')
    ? deleteFiles(call, paths)
    : askToProceed(call, [databaseLine('file.deleteAll', { path })], (answer) => deleteFiles(answer, paths));
};
