import type { Command } from '#domain';
import { sameName, storeBackupTypes } from '#domain/selectors';
import { getExampleNames } from '../example-names.ts';
import { fileErrorLine, readSimulatedFile } from '../files/file-access.ts';
import { resolveWindowsPath } from '../files/paths.ts';
import { notSimulatedResponse } from '../programs/switch-table.ts';
import { parseSwitches } from '../programs/switches.ts';
import type { ProgramCall, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { commandResponse, messageLine, outputResponse } from '../responses.ts';
import { databaseLine } from './messages.ts';

/** A line of a selection file, such as `JET EVS1\Microsoft Information Store\First Storage Group\`. */
const selectionPattern = /^(?:JET +|\\\\)([^\\]+)\\Microsoft Information Store(?:\\([^\\]+))?\\?$/i;

const invalid = (line: PromptOutputItem): ProgramResponse => outputResponse([line], 87);

export const isStoreSelection = (word: string): boolean => /^(@|JET |\\\\)/i.test(word);

/** Simulates `ntbackup backup {selection | @file.bks} [/m type] {/f file | /p pool | /t tape}` (D-10, D-21 to D-24). */
export function runStoreBackup(
  call: ProgramCall,
  selection: string,
  words: readonly string[],
): ProgramResponse {
  const file = selection.startsWith('@')
    ? readSimulatedFile(call, selection.slice(1))
    : { lines: [selection] };
  if (typeof file === 'string') return invalid(fileErrorLine(file));
  const items = file.lines
    .filter((line) => line.trim() !== '')
    .map((line) => selectionPattern.exec(line.trim()));
  const server = items[0]?.[1];
  if (server === undefined || !items.every((item) => sameName(item?.[1] ?? '', server)))
    return invalid(databaseLine('ntbackup.badSelection', getExampleNames(call.world)));
  const switches = parseSwitches(words, [], ['f', 'm', 'p', 't']);
  if (typeof switches === 'string')
    return invalid(databaseLine('tool.badArgument', { word: switches, program: 'ntbackup' }));
  const [repeated] = [...switches].find(([, values]) => values.length > 1) ?? [];
  if (repeated !== undefined)
    return invalid(databaseLine('ntbackup.repeatedSwitch', { word: `/${repeated}` }));
  const typedType = switches.get('m')?.[0] ?? 'normal';
  if (sameName(typedType, 'daily')) return notSimulatedResponse('ntbackup', '/m daily');
  const backupType = storeBackupTypes.find((type) => sameName(type, typedType));
  const [path] = switches.get('f') ?? [];
  const usesTape = switches.has('p') || switches.has('t');
  if (backupType === undefined) return invalid(messageLine('help.ntbackup'));
  if (usesTape === (path !== undefined)) return invalid(databaseLine('ntbackup.oneDestination'));
  const storageGroups = items.flatMap((item) => item?.[2] ?? []);
  const command: Command = {
    type: 'backUpStores',
    node: call.at.node,
    server,
    backupType,
    ...(storageGroups.length === items.length ? { storageGroups } : {}),
    ...(path === undefined ? {} : { media: resolveWindowsPath(call.at, path) }),
  };
  return commandResponse({
    commands: [command],
    getOutput: () => [
      ...(usesTape ? [databaseLine('ntbackup.oneTape')] : []),
      databaseLine('ntbackup.started', { server }),
    ],
    formatError: () => [],
  });
}
