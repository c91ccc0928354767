import { Command, Option } from 'commander';
import { createClassCliCommand } from './class-command.ts';
import { withLauncherDefaults } from './class-launcher.ts';
import { parsePort } from './option-parsers.ts';
import type { Output } from './output.ts';
import { type CliInvocation, runCliCommand } from './run-command.ts';
import { createScormCliCommand } from './scorm-command.ts';
import type { ServeOptions } from './serve.ts';
import { createSimCliCommand } from './sim-command.ts';

/** The game's default port. Browsers store progress per origin, so changing it would hide all progress. */
const DEFAULT_PORT = 5173;

/** Defines `cluster-room` and all of its commands. */
export function createRootCliCommand(invocation: CliInvocation): Command {
  return new Command('cluster-room')
    .description('If you do not specify a command, Cluster Room starts locally and opens in your browser.')
    .option(
      '--port <number>',
      'port to listen on (each port has its own saved progress)',
      parsePort,
      DEFAULT_PORT,
    )
    .addOption(
      new Option(
        '--data <folder>',
        'folder for the copy of your progress (default: .cluster-room in your home folder)',
      ).env('CLUSTER_ROOM_DATA'),
    )
    .option('--no-open', 'do not open the browser')
    .addCommand(createClassCliCommand(invocation))
    .addCommand(createScormCliCommand(invocation))
    .addCommand(createSimCliCommand(invocation))
    .action(async (options: ServeOptions) => {
      const { runServeCommand: serve } = await import('./serve.ts');
      invocation.exitCode = await serve(options, invocation.output);
    });
}

/** Runs `cluster-room` and returns the exit code. A server keeps running afterward. */
export const runClusterRoomCli = (args: readonly string[], output: Output): Promise<number> =>
  runCliCommand(createRootCliCommand, withLauncherDefaults(args), output);

/** Runs `npm run sim` and returns the exit code. */
export const runSimCli = (args: readonly string[], output: Output): Promise<number> =>
  runCliCommand(createSimCliCommand, args, output);
