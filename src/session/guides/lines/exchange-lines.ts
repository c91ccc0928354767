// The lines for Exchange's files and database tools.
import type { CommandOf, World } from '#domain';
import {
  countInRanges,
  findEvsByName,
  findNodeByName,
  findOriginalStore,
  formatLogFileName,
  getCurrentLog,
  listAllStores,
  listLogFiles,
  sameName,
  subtractRanges,
  toStreamingPath,
} from '#domain/selectors';
import { findFolderLine, findLogs, parentOf } from '../exchange-guides.ts';
import { locate } from './directory-lines.ts';
import { join, type Line, type Lines, type LineTable, NO_LINES } from './line.ts';
import { cmd } from './quoting.ts';

/** The most log files that are named one by one. */
const MAX_NAMED_LOGS = 10;

/** Returns the paths or the pattern that select exactly the command's logs. */
function selectLogs(
  command: CommandOf<'moveLogFiles' | 'deleteLogFiles'>,
  world: World,
): readonly (string | null)[] {
  const found = findLogs(world, command);
  if (found === undefined || command.mask !== undefined) return [null];
  const { group, prefix, checkpoint } = found;
  const { logs, folder = group.logPath } = command;
  if (logs === 'all') return [`${folder}\\${prefix}*.log`];
  // The pattern matches every log except the current one, which has no number.
  const closedLogs = [`${folder}\\${prefix}0*.log`];
  const current = getCurrentLog(world, group);
  if (logs === 'committed') return checkpoint === current ? closedLogs : [null];
  const closed = subtractRanges(listLogFiles(world, group), [[current, current]]);
  if (sameName(folder, group.logPath) && closed.join() === logs.join()) return closedLogs;
  if (countInRanges(logs) > MAX_NAMED_LOGS) return [null];
  return logs
    .flatMap(([first, last]) => Array.from({ length: last - first + 1 }, (_, index) => first + index))
    .map((generation) => `${folder}\\${formatLogFileName(prefix, generation, current)}`);
}

/** Without the folder, `move` and `copy` would create a file that has its name. */
const createFolder = (command: CommandOf<'moveLogFiles' | 'moveDataFile'>, world: World): Line | false =>
  findFolderLine(world, command) ?? false;

/** A database goes together with its streaming file. */
const isPair = ({ path, singleFile }: CommandOf<'moveDataFile' | 'deleteDataFile'>): boolean =>
  singleFile !== true && /\.edb$/i.test(path);

function moveDataFile(command: CommandOf<'moveDataFile'>, world: World): Lines {
  const { path, destination, copy, overwrite } = command;
  const transfer = (from: string, to: string) =>
    join([copy ? 'copy' : 'move', overwrite === true && '/y', cmd`${from} ${to}`]);
  const keepsName = sameName(
    path.slice(parentOf(path).length),
    destination.slice(parentOf(destination).length),
  );
  if (isPair(command) && keepsName)
    return [createFolder(command, world), transfer(path.replace(/edb$/i, '*'), parentOf(destination))];
  return [
    createFolder(command, world),
    transfer(path, destination),
    isPair(command) && transfer(toStreamingPath(path), toStreamingPath(destination)),
  ];
}

/** Setup does not add the folder of the Exchange tools to the search path. */
function findTool(world: World, node: string, program: 'eseutil' | 'isinteg'): Line {
  const folder = findNodeByName(world, node)?.exchange?.path;
  return folder === undefined ? null : cmd`${`${folder}\\bin\\${program}`}`;
}

const eseutilModes = { repair: '/p', defragment: '/d', integrity: '/g', checksum: '/k' };

function runDatabaseTool(command: CommandOf<'runDatabaseTool'>, world: World): Lines {
  const { node, server, storageGroup, store, tool, tempPath } = command;
  // The program lists the stores and asks which one to check.
  if (tool === 'checkTables' || tool === 'fixTables')
    return [
      join([
        findTool(world, node, 'isinteg'),
        cmd`-s ${server}`,
        tool === 'fixTables' && '-fix',
        '-test alltests',
      ]),
    ];
  const evs = findEvsByName(world, server);
  const placed = (evs === undefined ? [] : listAllStores(evs)).find(
    (one) => sameName(one.group.name, storageGroup) && sameName(one.store.name, store),
  );
  if (evs === undefined || placed === undefined) return NO_LINES;
  const eseutil = findTool(world, node, 'eseutil');
  if (tool === 'hardRecovery' || tool === 'hardRecoveryToBackup') {
    const restore = placed.store.file?.pendingRestore;
    const folder = restore && `${restore.folder}\\${(findOriginalStore(evs, placed) ?? placed).group.name}`;
    return [join([eseutil, cmd`/cc ${folder}`, tool === 'hardRecoveryToBackup' && '/t'])];
  }
  return [
    join([
      eseutil,
      eseutilModes[tool],
      cmd`${command.path ?? placed.store.database}`,
      tempPath !== undefined && cmd`/t${tempPath}`,
      command.keepOriginal === true && '/p',
      command.createStream === true && '/createstm',
    ]),
  ];
}

export const exchangeLines: LineTable = {
  moveLogFiles: (command, world) => [
    command.newMask === undefined ? createFolder(command, world) : null,
    ...selectLogs(command, world).map(
      (files) => cmd`${command.copy ? 'copy' : 'move'} ${files} ${command.destination}`,
    ),
  ],
  deleteLogFiles: (command, world) => selectLogs(command, world).map((files) => cmd`del ${files}`),
  moveDataFile,
  deleteDataFile: (command) => [
    join([cmd`del ${command.path}`, isPair(command) && cmd`${toStreamingPath(command.path)}`]),
  ],
  runDatabaseTool,
  replayLogs(command, world) {
    const { group, prefix } = findLogs(world, command) ?? {};
    const { node, logFolder, databaseFolder } = command;
    return [
      join([
        findTool(world, node, 'eseutil'),
        cmd`/r ${prefix} /l${logFolder ?? group?.logPath} /s${logFolder ?? group?.systemPath}`,
        databaseFolder !== undefined && cmd`/d${databaseFolder}`,
      ]),
    ];
  },
  stopDatabaseTool: ({ program }) => [program === undefined ? null : `taskkill /f /im ${program}.exe`],
  setExchangeGroupMembership({ group, member, isMember }, world) {
    const container = member === 'Exchange Domain Servers' ? 'Users' : 'Computers';
    const option = isMember ? 'addmbr' : 'rmmbr';
    return [cmd`dsmod group ${locate(world, group, 'Users')} -${option} ${locate(world, member, container)}`];
  },
};
