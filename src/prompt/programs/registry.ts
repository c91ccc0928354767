import { clusterProgram } from '../cluster/cluster-program.ts';
import type { Program } from '../prompt-types.ts';
import { stripQuotes } from '../tokens.ts';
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

const letters = [...'abcdefghijklmnopqrstuvwxyz'];

/** All programs and built-in commands, keyed by lowercase name without `.exe`. */
export const programs: Readonly<Record<string, Program>> = {
  ...shellBuiltins,
  ...Object.fromEntries(
    letters.map((letter) => [`${letter}:`, createChangeDriveProgram(letter.toUpperCase())]),
  ),
  cluster: clusterProgram,
  net: netProgram,
  net1: netProgram,
  ntbackup,
  ping,
  ipconfig,
  iscsicli,
  nbtstat,
  nlb,
  wlbs: nlb,
  chkdsk,
  convert: convertProgram,
  mountvol,
  reg: regProgram,
  sc: scProgram,
  setup: exchangeSetupProgram,
  shutdown,
  systeminfo,
  time: timeProgram,
  w32tm,
  type: typeProgram,
  find: textSearchProgram,
  more: moreProgram,
};

/** The program names that tab completion offers. */
export const completableProgramNames: readonly string[] = Object.keys(programs).filter((name) =>
  /^[a-z]+$/.test(stripQuotes(name)),
);
