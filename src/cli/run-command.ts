import { type Command, CommanderError } from 'commander';
import { formatProductVersion } from '#version';
import { exitCodes, type Output } from './output.ts';

/** One run of the program. An action writes to `output` and sets `exitCode`. */
export interface CliInvocation {
  readonly output: Output;
  exitCode: number;
}

/** Parses the arguments, runs the selected action and returns its exit code. Usage errors return 2. */
export async function runCliCommand(
  define: (invocation: CliInvocation) => Command,
  args: readonly string[],
  output: Output,
): Promise<number> {
  const invocation: CliInvocation = { output, exitCode: exitCodes.ok };
  const root = define(invocation).hook('preAction', (_, command) => checkArguments(command));
  configure(root, output);
  try {
    helpTopic(root, args)?.help();
    await root.parseAsync(args, { from: 'user' });
    return invocation.exitCode;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.ok : exitCodes.badInput;
    if (!(error instanceof Error && ENGINE_ERRORS.includes(error.name))) throw error;
    return reportEngineError(output, error);
  }
}

/** Identified by name, so that `--help` does not have to load the engine. */
const ENGINE_ERRORS = ['EngineError', 'InvariantError'];

function reportEngineError(output: Output, error: Error): number {
  const { stack = '' } = error.cause instanceof Error ? error.cause : error;
  output.error(`The simulator stopped because of an internal error. ${error.message}`);
  output.error(
    '  To continue, change or remove the last step before that point. To report the error, include',
  );
  output.error(`  your input files, the program version (${formatProductVersion()}) and these details:`);
  output.error(stack.replaceAll(/^/gm, '    '));
  return exitCodes.notWon;
}

/** Applies the settings that all commands share. */
function configure(command: Command, output: Output): void {
  command
    .exitOverride()
    .enablePositionalOptions()
    // `checkArguments` reports excess arguments instead, because Commander's message does not name them.
    .allowExcessArguments()
    .helpCommand(false)
    .helpOption('-h, --help', 'show this help')
    .showHelpAfterError(`  Run "${fullName(command)} --help" for usage.`)
    .configureOutput({
      writeOut: (text) => output.line(text.trimEnd()),
      writeErr: (text) => output.error(text.trimEnd()),
    });
  checkOptions(command);
  if (!command.options.some(({ long }) => long === '--version'))
    command.version(formatProductVersion(), '--version', 'show the program version');
  for (const subcommand of command.commands) configure(subcommand, output);
}

/** A value can also begin with two hyphens, as one public key in 4,096 does. */
const LONG_OPTION = /^--[a-z-]*(?:=|$)/;

/**
 * Rejects what Commander would silently accept: a repeated option, `--data --no-open` and `--port 80 class`.
 */
function checkOptions(command: Command): void {
  const given = new Set<string>();
  for (const option of command.options) {
    const name = `--${option.name()}`;
    command.on(`option:${option.name()}`, (value?: string | null) => {
      if (given.has(name)) command.error(`error: option '${name}' cannot be specified more than once`);
      if (LONG_OPTION.test(value ?? '')) command.error(`error: option '${option.flags}' argument missing`);
      given.add(name);
    });
  }
  command.hook('preSubcommand', (_, subcommand) => {
    for (const name of given)
      subcommand.error(`error: option '${name}' must follow the command '${subcommand.name()}'`);
  });
}

function checkArguments(command: Command): void {
  const { args, commands, registeredArguments } = command;
  if (args[0] === 'help') command.help();
  const extra = registeredArguments.at(-1)?.variadic ? undefined : args[registeredArguments.length];
  if (extra !== undefined)
    command.error(`error: ${commands.length > 0 ? 'unknown command' : 'unexpected argument'} '${extra}'`);
}

/**
 * The command meant by `help sim play`, `sim help play` or `sim play help`. Commander's own `help` goes only
 * one level deep.
 */
function helpTopic(root: Command, args: readonly string[]): Command | null {
  let command = root;
  let isHelp = false;
  for (const arg of args) {
    const subcommand = command.commands.find((candidate) => candidate.name() === arg);
    if (subcommand !== undefined) command = subcommand;
    else if (arg === 'help') isHelp = true;
    else break;
  }
  return isHelp ? command : null;
}

const fullName = (command: Command): string =>
  command.parent === null ? command.name() : `${fullName(command.parent)} ${command.name()}`;
