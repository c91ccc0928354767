import { Command } from 'commander';
import type { ClassOptions } from './class.ts';
import { parsePort } from './option-parsers.ts';
import type { Invocation } from './run-command.ts';

export function classCommand(invocation: Invocation): Command {
  return new Command('class')
    .summary('start the class server')
    .description(
      'Starts the class server. It needs no internet connection. If the data folder contains lti.json, learning platforms can launch levels on this server; see docs/lms.md.',
    )
    .option('--port <number>', 'port to listen on', parsePort, 8080)
    .option('--host <address>', 'address to listen on (default: all network interfaces)')
    .option('--data <folder>', 'data folder (default: .cluster-room in your home folder)')
    .option(
      '--postgres <url>',
      'store classes in a PostgreSQL database, which several servers can share: postgres://user:password@host/database',
    )
    .option('--no-open', 'do not open the browser')
    .action(async (options: ClassOptions) => {
      const { serveClass } = await import('./class.ts');
      invocation.exitCode = await serveClass(options, invocation.output);
    });
}
