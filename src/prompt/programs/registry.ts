import { clusterProgram } from '../cluster/cluster-program.ts';
import { listHostNames } from '../network/names.ts';
import { networkPrograms } from '../network/program-table.ts';
import { restrictOnWorkstation } from '../network/workstation.ts';
import type { Program, ProgramEntry, ProgramResponse } from '../prompt-types.ts';
import { outputResponse } from '../responses.ts';
import { chkdsk } from './chkdsk.ts';
import { convertProgram } from './convert.ts';
import { ipconfig } from './ipconfig.ts';
import { iscsicli } from './iscsicli.ts';
import { mountvol } from './mountvol.ts';
import { nbtstat } from './nbtstat.ts';
import { netProgram } from './net.ts';
import { nlb } from './nlb.ts';
import { ntbackup } from './ntbackup.ts';
import { ping } from './ping.ts';
import { regProgram } from './reg.ts';
import { scProgram } from './sc.ts';
import { exchangeSetupProgram } from './setup.ts';
import { createChangeDriveProgram, shellBuiltins } from './shell-builtins.ts';
import { shutdown } from './shutdown.ts';
import { systeminfo } from './systeminfo.ts';
import { moreProgram, textSearchProgram, typeProgram } from './text-files.ts';
import { timeProgram, w32tm } from './time.ts';

/** All programs and built-in commands, keyed by lowercase name without `.exe`. */
export const programTable: Readonly<Record<string, ProgramEntry>> = {
  ...networkPrograms,
  cd: { run: shellBuiltins.cd, summary: 'prompt-system:summary.cd', aliases: ['chdir'] },
  chkdsk: { run: chkdsk, summary: 'prompt-system:summary.chkdsk' },
  cls: { run: shellBuiltins.cls, summary: 'prompt-system:summary.cls' },
  cluster: { run: clusterProgram, summary: 'prompt-system:summary.cluster' },
  convert: { run: convertProgram, summary: 'prompt-system:summary.convert' },
  echo: { run: shellBuiltins.echo, summary: 'prompt-system:summary.echo' },
  exit: { run: shellBuiltins.exit, summary: 'prompt-system:summary.exit' },
  find: { run: textSearchProgram, summary: 'prompt-system:summary.find' },
  help: { run: listPrograms, summary: 'prompt-system:summary.help' },
  hostname: { run: shellBuiltins.hostname, summary: 'prompt-system:summary.hostname' },
  ipconfig: { run: ipconfig, summary: 'prompt-system:summary.ipconfig' },
  iscsicli: { run: iscsicli, summary: 'prompt-system:summary.iscsicli' },
  more: { run: moreProgram, summary: 'prompt-system:summary.more' },
  mountvol: { run: mountvol, summary: 'prompt-system:summary.mountvol' },
  nbtstat: { run: nbtstat, summary: 'prompt-system:summary.nbtstat' },
  net: { run: netProgram, summary: 'prompt-system:summary.net', aliases: ['net1'] },
  nlb: { run: nlb, summary: 'prompt-system:summary.nlb', aliases: ['wlbs'] },
  ntbackup: { run: ntbackup, summary: 'prompt-system:summary.ntbackup' },
  ping: { run: ping, summary: 'prompt-system:summary.ping', complete: listHostNames },
  reg: { run: regProgram, summary: 'prompt-system:summary.reg' },
  rem: { run: shellBuiltins.rem, summary: 'prompt-system:summary.rem' },
  sc: { run: scProgram, summary: 'prompt-system:summary.sc' },
  setup: { run: exchangeSetupProgram, summary: 'prompt-system:summary.setup' },
  shutdown: { run: shutdown, summary: 'prompt-system:summary.shutdown' },
  systeminfo: { run: systeminfo, summary: 'prompt-system:summary.systeminfo' },
  time: { run: timeProgram, summary: 'prompt-system:summary.time' },
  type: { run: typeProgram, summary: 'prompt-system:summary.type' },
  ver: { run: shellBuiltins.ver, summary: 'prompt-system:summary.ver' },
  w32tm: { run: w32tm, summary: 'prompt-system:summary.w32tm' },
  whoami: { run: shellBuiltins.whoami, summary: 'prompt-system:summary.whoami' },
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
    [...'abcdefghijklmnopqrstuvwxyz'].map((letter) => [
      `${letter}:`,
      createChangeDriveProgram(letter.toUpperCase()),
    ]),
  ),
  ...Object.fromEntries(
    [...entriesByName].map(([name, { run }]) => [name, restrictOnWorkstation(name, run)]),
  ),
};

/** The program names that tab completion offers. */
export const completableProgramNames: readonly string[] = [...entriesByName.keys()];

function listPrograms(): ProgramResponse {
  return outputResponse(
    Object.entries(programTable)
      .toSorted(([one], [other]) => (one < other ? -1 : 1))
      .map(([name, { summary }]) => ({ kind: 'definition', term: name.toUpperCase(), text: summary })),
  );
}
