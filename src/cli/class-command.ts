import { isIP } from 'node:net';
import { Command, InvalidArgumentError, Option } from 'commander';
import type { ClassCommandOptions } from './class.ts';
import type { StorageOptions } from './class-storage.ts';
import { parsePort } from './option-parsers.ts';
import type { CliInvocation } from './run-command.ts';

const withStorageOptions = (command: Command): Command =>
  command
    .option('--data <folder>', 'data folder (default: .cluster-room in your home folder)')
    .addOption(new Option('--default-data <folder>', "the launcher's data folder").hideHelp())
    .option(
      '--postgres <url>',
      'URL of a PostgreSQL database that servers can share (postgres://user:password@host/database)',
    );

function isProxyAddress(text: string): boolean {
  const [, address = '', prefix = '1'] = /^([^/]+)(?:\/([1-9]\d*))?$/.exec(text) ?? [];
  const family = isIP(address);
  return text === 'loopback' || (family !== 0 && Number(prefix) <= (family === 4 ? 32 : 128));
}

function parseProxies(text: string): number | readonly string[] {
  if (/^\d$/.test(text)) return Number(text);
  const addresses = text.split(',').map((address) => address.trim());
  if (addresses.every(isProxyAddress)) return addresses;
  throw new InvalidArgumentError(
    'Specify the number of proxies, or a comma-separated list of their IP addresses or subnets.',
  );
}

export function createClassCliCommand(invocation: CliInvocation): Command {
  const command = withStorageOptions(new Command('class'))
    .summary('start or maintain the class server')
    .description(
      'Starts the class server. No internet connection is required. If the data folder contains lti.json, a learning management system (LMS) can launch labs and exams on this server. For more information, see docs/operators/server.md and docs/operators/lti.md.',
    )
    .option('--port <number>', 'port to listen on', parsePort, 8080)
    .option('--host <address>', 'address to listen on (default: all network interfaces)')
    .addOption(
      new Option(
        '--trust-proxy [proxies]',
        'trust the X-Forwarded-For header from these reverse proxies (addresses, subnets or "loopback"; a proxy count is less safe)',
      )
        .preset('1')
        .argParser(parseProxies),
    )
    .addOption(
      new Option('--log-level <level>', 'log level ("info" records every request)')
        .choices(['error', 'warn', 'info'])
        .default('warn'),
    )
    .option('--delete-expired', 'delete courses, classes and exam sessions as soon as they expire')
    .option(
      '--allow-http-sign-in',
      'let instructors sign in over plain HTTP from other computers, which exposes their passwords to the network',
    )
    .option('--no-open', 'do not open the browser')
    .action(async (options: ClassCommandOptions) => {
      const { serveClass } = await import('./class.ts');
      invocation.exitCode = await serveClass(options, invocation.output);
    });
  addMaintenanceCommands(command, invocation);
  addLtiCommands(command, invocation);
  return command;
}

function addMaintenanceCommands(parent: Command, invocation: CliInvocation): void {
  const tasks = () => import('./class-maintenance.ts');
  withStorageOptions(parent.command('backup <file>'))
    .description('back up the database and custom content without stopping the server')
    .action(async (file: string, options: StorageOptions) => {
      invocation.exitCode = await (await tasks()).runBackupCommand(file, options, invocation.output);
    });
  withStorageOptions(parent.command('restore [file]'))
    .description(
      'replace a damaged database with the newest snapshot, or restore a backup into a new or damaged one',
    )
    .action(async (file: string | undefined, options: StorageOptions) => {
      invocation.exitCode = await (await tasks()).runRestoreCommand(file, options, invocation.output);
    });
  withStorageOptions(parent.command('reset-password'))
    .description('generate a new password for the admin account, and end its sessions')
    .action(async (options: StorageOptions) => {
      invocation.exitCode = await (await tasks()).runResetPasswordCommand(options, invocation.output);
    });
}

function addLtiCommands(parent: Command, invocation: CliInvocation): void {
  const tasks = () => import('./lti-registrations.ts');
  withStorageOptions(parent.command('lti-register'))
    .description('print a single-use URL with which an LMS can register itself')
    .action(async (options: StorageOptions) => {
      invocation.exitCode = await (await tasks()).runLtiRegisterCommand(options, invocation.output);
    });
  withStorageOptions(parent.command('lti-list'))
    .description('list the LMS platforms that have registered themselves')
    .action(async (options: StorageOptions) => {
      invocation.exitCode = await (await tasks()).runLtiListCommand(options, invocation.output);
    });
  withStorageOptions(parent.command('lti-remove <id>'))
    .description('remove a registration that lti-list shows')
    .action(async (id: string, options: StorageOptions) => {
      invocation.exitCode = await (await tasks()).runLtiRemoveCommand(id, options, invocation.output);
    });
}
