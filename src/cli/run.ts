import { Command } from 'commander';
import { classCommand } from './class-command.ts';
import { parsePort } from './option-parsers.ts';
import type { Output } from './output.ts';
import { type Invocation, runCommand } from './run-command.ts';
import { scormCommand } from './scorm-command.ts';
import type { ServeOptions } from './serve.ts';
import { simCommand } from './sim-command.ts';

/** Browsers store progress per origin, so changing this port would hide every player's progress. */
const DEFAULT_PORT = 5173;

function rootCommand(invocation: Invocation): Command {
  return new Command('cluster-room')
    .description('If you do not specify a command, Cluster Room starts locally and opens in your browser.')
    .option(
      '--port <number>',
      'port to listen on (each port has its own saved progress)',
      parsePort,
      DEFAULT_PORT,
    )
    .option('--no-open', 'do not open the browser')
    .addCommand(classCommand(invocation))
    .addCommand(scormCommand(invocation))
    .addCommand(simCommand(invocation))
    .action(async (options: ServeOptions) => {
      const { serve } = await import('./serve.ts');
      invocation.exitCode = await serve(options, invocation.output);
    });
}

/** Runs `cluster-room` and returns the exit code. A server keeps running afterward. */
export const runProgram = (args: readonly string[], output: Output): Promise<number> =>
  runCommand(rootCommand, args, output);

/** Runs `npm run sim` and returns the exit code. */
export const runSimCli = (args: readonly string[], output: Output): Promise<number> =>
  runCommand(simCommand, args, output);
