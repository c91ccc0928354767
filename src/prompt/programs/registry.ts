import { listDomainAccounts } from '#domain/selectors';
import { clusterProgram } from '../cluster/cluster-program.ts';
import { databasePrograms } from '../databases/program-table.ts';
import { directoryPrograms } from '../directory/program-table.ts';
import { diskPrograms } from '../disks/program-table.ts';
import { filePrograms } from '../file-commands/program-table.ts';
import { listHostNames } from '../network/names.ts';
import { networkPrograms } from '../network/program-table.ts';
import { restrictOnWorkstation } from '../network/workstation.ts';
import type { Program, ProgramCall, ProgramEntry, ProgramResponse, ShellState } from '../prompt-types.ts';
import { notRecognizedResponse, outputResponse, systemLine } from '../responses.ts';
import { parseProgramCall } from '../tokens.ts';
import { consolePrograms, offersConsole } from './consoles.ts';
import { convertProgram } from './convert.ts';
import { changeDirectory, createChangeDriveProgram, dir } from './directories.ts';
import { setProgram } from './environment.ts';
import { findstr } from './findstr.ts';
import { fltmc } from './fltmc.ts';
import { gpresult } from './gpresult.ts';
import { iisreset } from './iisreset.ts';
import { ipconfig } from './ipconfig.ts';
import { iscsicli } from './iscsicli.ts';
import { nbtstat } from './nbtstat.ts';
import { completeNet, netProgram } from './net.ts';
import { completeNlb, nlb } from './nlb.ts';
import { ntbackup, ntbackupSwitches } from './ntbackup.ts';
import { ping } from './ping.ts';
import { regProgram } from './reg.ts';
import { listServerNames } from './remote-server.ts';
import { completeSc, scProgram } from './sc.ts';
import { exchangeSetupProgram } from './setup.ts';
import { shellBuiltins } from './shell-builtins.ts';
import { shutdown } from './shutdown.ts';
import { withSwitchTable } from './switch-table.ts';
import { systeminfo } from './systeminfo.ts';
import { taskkill } from './taskkill.ts';
import { tasklist } from './tasklist.ts';
import { moreProgram, textSearchProgram, typeProgram } from './text-files.ts';
import { timeProgram, w32tm } from './time.ts';
import { exchangeUpdateProgram } from './update.ts';

/** All programs and built-in commands, keyed by lowercase name without `.exe`. */
export const programTable: Readonly<Record<string, ProgramEntry>> = {
  ...databasePrograms,
  ...directoryPrograms,
  ...diskPrograms,
  ...filePrograms,
  ...networkPrograms,
  cd: {
    run: changeDirectory,
    summary: 'prompt-system:summary.cd',
    stderrFromExitCode: 1,
    takesPaths: 'folders',
    aliases: ['chdir'],
  },
  cls: { run: shellBuiltins.cls, summary: 'prompt-system:summary.cls' },
  cluster: { run: clusterProgram, summary: 'prompt-system:summary.cluster', stderrFromExitCode: 1 },
  convert: {
    run: convertProgram,
    summary: 'prompt-system:summary.convert',
    switches: [{ noEffect: ['v', 'x', 'nosecurity'] }],
  },
  echo: { run: shellBuiltins.echo, summary: 'prompt-system:summary.echo' },
  exit: { run: shellBuiltins.exit, summary: 'prompt-system:summary.exit' },
  find: {
    run: textSearchProgram,
    summary: 'prompt-system:summary.find',
    stderrFromExitCode: 2,
    takesPaths: 'files',
    readsInput: true,
  },
  fltmc: { run: fltmc, summary: 'prompt-network:summary.fltmc', complete: () => ['filters', 'unload'] },
  help: { run: listPrograms, summary: 'prompt-system:summary.help' },
  hostname: { run: shellBuiltins.hostname, summary: 'prompt-system:summary.hostname' },
  iisreset: {
    run: iisreset,
    summary: 'prompt-network:summary.iisreset',
    complete: listServerNames,
    switches: [
      { noEffect: ['noforce'], notSimulated: ['start', 'stop', 'reboot', 'status', 'enable', 'disable'] },
    ],
  },
  ipconfig: { run: ipconfig, summary: 'prompt-system:summary.ipconfig' },
  iscsicli: { run: iscsicli, summary: 'prompt-system:summary.iscsicli' },
  more: {
    run: moreProgram,
    summary: 'prompt-system:summary.more',
    stderrFromExitCode: 1,
    takesPaths: 'files',
    readsInput: true,
  },
  nbtstat: {
    run: nbtstat,
    summary: 'prompt-system:summary.nbtstat',
    complete: (world, words) =>
      words.length === 0 ? ['-a', '-A', '-c', '-n', '-R', '-RR'] : listHostNames(world),
    switches: [
      { isCaseSensitive: true, effective: ['a', 'A', 'c', 'n', 'R', 'RR'], notSimulated: ['r', 's', 'S'] },
    ],
  },
  net: {
    run: netProgram,
    summary: 'prompt-system:summary.net',
    stderrFromExitCode: 1,
    complete: completeNet,
    aliases: ['net1'],
  },
  nlb: { run: nlb, summary: 'prompt-system:summary.nlb', aliases: ['wlbs'], complete: completeNlb },
  ntbackup: { run: ntbackup, summary: 'prompt-system:summary.ntbackup', switches: ntbackupSwitches },
  ping: { run: ping, summary: 'prompt-system:summary.ping', complete: listHostNames },
  reg: { run: regProgram, summary: 'prompt-system:summary.reg', stderrFromExitCode: 1 },
  rem: { run: shellBuiltins.rem, summary: 'prompt-system:summary.rem' },
  sc: { run: scProgram, summary: 'prompt-system:summary.sc', complete: completeSc },
  set: { run: setProgram, summary: 'prompt-system:summary.set', stderrFromExitCode: 1 },
  setup: { run: exchangeSetupProgram, summary: 'prompt-system:summary.setup' },
  shutdown: {
    run: shutdown,
    summary: 'prompt-system:summary.shutdown',
    stderrFromExitCode: 1,
    complete: (world) => [...listServerNames(world), '/s', '/r', '/m', '/f', '/t', '/c'],
    switches: [{ noEffect: ['c=', 'd='], notSimulated: ['i', 'l', 'p', 'h', 'e'] }],
  },
  systeminfo: { run: systeminfo, summary: 'prompt-system:summary.systeminfo' },
  time: { run: timeProgram, summary: 'prompt-system:summary.time' },
  type: {
    run: typeProgram,
    summary: 'prompt-system:summary.type',
    stderrFromExitCode: 1,
    takesPaths: 'files',
  },
  update: {
    run: exchangeUpdateProgram,
    summary: 'prompt-system:summary.update',
    console: 'exchange-service-pack',
    complete: () => ['/sp:1', '/sp:2'],
  },
  ver: { run: shellBuiltins.ver, summary: 'prompt-system:summary.ver' },
  w32tm: { run: w32tm, summary: 'prompt-system:summary.w32tm', complete: () => ['/monitor', '/resync'] },
  whoami: { run: shellBuiltins.whoami, summary: 'prompt-system:summary.whoami' },
  dir: { run: dir, summary: 'prompt-system:summary.dir', stderrFromExitCode: 1, takesPaths: 'files' },
  findstr: {
    run: findstr,
    summary: 'prompt-system:summary.findstr',
    stderrFromExitCode: 2,
    takesPaths: 'files',
    readsInput: true,
  },
  gpresult: {
    run: gpresult,
    summary: 'prompt-system:summary.gpresult',
    stderrFromExitCode: 1,
    complete: (world, words) =>
      words.at(-1)?.toLowerCase() === '/user'
        ? listDomainAccounts(world).map(({ name }) => name)
        : ['/s', '/scope', '/user', '/v', '/z', ...listServerNames(world), 'computer', 'user'],
  },
  start: {
    run: start,
    summary: 'prompt-system:summary.start',
    stderrFromExitCode: 1,
    complete: () => Object.keys(consolePrograms),
  },
  taskkill: {
    run: taskkill,
    summary: 'prompt-system:summary.taskkill',
    stderrFromExitCode: 1,
    complete: (world, words) =>
      words.at(-1)?.toLowerCase() === '/im'
        ? ['chkdsk.exe', 'eseutil.exe', 'isinteg.exe', 'update.exe']
        : ['/f', '/im', '/pid', '/s', '/t', ...listServerNames(world)],
  },
  tasklist: {
    run: tasklist,
    summary: 'prompt-system:summary.tasklist',
    stderrFromExitCode: 1,
    complete: (world) => ['/fi', '/fo', '/nh', '/s', '/svc', '/v', ...listServerNames(world)],
  },
  ...consolePrograms,
};

const entriesByName = new Map(
  Object.entries(programTable).flatMap(([name, entry]) =>
    [name, ...(entry.aliases ?? [])].map((each) => [each, entry] as const),
  ),
);

/** Finds an entry by its lowercase name or alias. */
export function findProgramEntry(name: string): ProgramEntry | undefined {
  return entriesByName.get(name);
}

/** Every name that the shell can run, including drive changes such as `q:`. */
export const programs: Readonly<Record<string, Program>> = {
  ...shellBuiltins,
  ...Object.fromEntries(
    [...'abcdefghijklmnopqrstuvwxyz'].map((letter) => [`${letter}:`, createChangeDriveProgram(`${letter}:`)]),
  ),
  ...Object.fromEntries(
    [...entriesByName].map(([name, { run, switches }]) => [
      name,
      restrictOnWorkstation(name, switches === undefined ? run : withSwitchTable(name, switches, run)),
    ]),
  ),
};

const isAvailable = (at: ShellState, { console: id }: ProgramEntry): boolean =>
  id === undefined || offersConsole(at, id);

/** Returns the program names that tab completion offers. */
export function listProgramNames(at: ShellState): readonly string[] {
  return Object.entries(programTable)
    .filter(([, entry]) => isAvailable(at, entry))
    .flatMap(([name, entry]) => [name, ...(entry.console === undefined ? (entry.aliases ?? []) : [])]);
}

/** Simulates `start ["title"] program`. A command-line program runs in this window instead of a new one. */
function start(call: ProgramCall): ProgramResponse {
  const { name, first, words, rest } = parseProgramCall(call.rest.replace(/^\s*"[^"]*"\s+(?=\S)/, ''));
  if (first === '' || first === '/?') return outputResponse([systemLine('help.start')]);
  const program = findProgramEntry(name) === undefined ? undefined : programs[name];
  return program?.({ ...call, words, rest }) ?? notRecognizedResponse(first);
}

function listPrograms({ at }: ProgramCall): ProgramResponse {
  return outputResponse(
    Object.entries(programTable)
      .filter(([, entry]) => isAvailable(at, entry))
      .toSorted(([one], [other]) => (one < other ? -1 : 1))
      .map(([name, { summary }]) => ({ kind: 'definition', term: name.toUpperCase(), text: summary })),
  );
}
