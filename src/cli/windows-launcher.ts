// Play.cmd and Teach.cmd start this program, which prepares the Windows folder and then runs `cluster-room`.
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { exitCodes } from './output.ts';
import { createStdioOutput } from './stdio.ts';
import { askOnConsole } from './windows/console-prompt.ts';
import { prepareLaunch } from './windows/prepare-launch.ts';
import { runProgram } from './windows/run-program.ts';

const output = createStdioOutput();
const { LOCALAPPDATA = join(homedir(), 'AppData', 'Local'), OneDrive } = process.env;
const node = await prepareLaunch({
  bundledNode: process.execPath,
  home: homedir(),
  localAppData: LOCALAPPDATA,
  oneDrive: OneDrive,
  ask: askOnConsole,
  output,
});
const program = join(dirname(fileURLToPath(import.meta.url)), 'cluster-room.js');
const args = ['--disable-warning=ExperimentalWarning', program, ...process.argv.slice(2)];
process.exitCode = node === null ? exitCodes.notWon : await runProgram(node, args, output);
