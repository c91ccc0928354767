import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { exitCodes, type Output } from '../output.ts';

/** The exit code of a Windows program that Ctrl+C has ended. */
const STATUS_CONTROL_C_EXIT = 0xc000013a;
const KNOWN_CODES: readonly unknown[] = Object.values(exitCodes);

async function run(node: string, args: readonly string[]): Promise<number | null> {
  const [code] = await once(spawn(node, args, { stdio: 'inherit' }), 'exit');
  return code;
}

/** Runs the program in this console, and returns the launcher's exit code. */
export async function runProgram(node: string, args: readonly string[], output: Output): Promise<number> {
  // Windows ends a child with its parent, so the launcher must outlast the server's shutdown.
  for (const signal of ['SIGINT', 'SIGHUP', 'SIGBREAK']) process.on(signal, () => {});
  // A policy can forbid programs in the user's profile.
  const code = await run(node, args).catch(() => run(process.execPath, args));
  if (code === STATUS_CONTROL_C_EXIT) return exitCodes.ok;
  if (code !== null && KNOWN_CODES.includes(code)) return code;
  output.error(`Cluster Room stopped unexpectedly (exit code ${code}). Start it again to continue.`);
  return exitCodes.notWon;
}
