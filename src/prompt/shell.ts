import { addSourceComputerToCommand, findNodeByName, validateCommand, type World } from '#domain';
import { findFilterByName, pipeSyntaxErrorResponse, pipeThrough, splitPipeline } from './pipeline.ts';
import { programs } from './programs/registry.ts';
import type {
  CommandLinePlan,
  PipedTextFormatter,
  ProgramCall,
  ProgramResponse,
  PromptOutputAndExitCode,
  ShellState,
} from './prompt-types.ts';
import { messageLine, outputResponse } from './responses.ts';
import { hasUnquotedSeparator, stripQuotes, tokenize } from './tokens.ts';

/** The exit code that cmd.exe uses for an unrecognized command. */
export const EXIT_COMMAND_NOT_FOUND = 9009;

/** Returns the shell state for a newly opened window. */
export function initialShellState(node: string): ShellState {
  return { node, cwd: 'C:\\', errorLevel: 0 };
}

/** Returns the prompt string, such as `C:\>`. */
export function formatPromptString({ cwd, interactive }: ShellState): string {
  return interactive?.prompt ?? `${cwd}>`;
}

/** The fallback formatter, which returns message keys untranslated. */
const untranslatedFormatter: PipedTextFormatter = {
  text: (key) => key,
  reason: (reason) => reason,
  logLine: ({ type }) => type,
};

/**
 * Converts a typed command line to a plan, without side effects. The caller submits the plan's commands,
 * waits if required, and then calls `outcome`.
 */
export function planCommandLine(
  world: World,
  at: ShellState,
  line: string,
  reader: PipedTextFormatter = untranslatedFormatter,
): CommandLinePlan {
  if (at.interactive !== undefined) {
    const call = { world, at, reader, input: null, words: tokenize(line), rest: line };
    return createPlan(world, at, at.interactive.readLine(call));
  }
  const expanded = expandVariables(line.slice(0, 8_191), world, at);
  const [first, ...rest] = splitPipeline(expanded);
  const syntaxError = findSyntaxError(expanded, rest);
  if (syntaxError !== null) return createPlan(world, at, syntaxError);
  let run = createPlan(world, at, runProgram({ world, at, reader, input: null }, first));
  for (const part of rest) {
    const call = { world, at, reader, ...parseProgramCall(part) };
    const filter = findFilterByName(call.name);
    if (filter !== undefined)
      run = { ...pipeThrough(run, reader, (input) => filter({ ...call, input })), place: at };
  }
  return run;
}

function createPlan(world: World, at: ShellState, response: ProgramResponse): CommandLinePlan {
  const { output = [], exitCode = 0, opening = [], waitFor = null, effect = 'none', interactive } = response;
  const place = { ...(response.place ?? at), interactive };
  const requested = (response.commands ?? []).map((command) => addSourceComputerToCommand(command, at.node));
  // A command line is all or nothing. If any command would be rejected, submit only that one so that the
  // rejection is logged.
  const rejected = requested.find((command) => !validateCommand(world, command).ok);
  const commands = requested.length > 1 && rejected !== undefined ? [rejected] : requested;
  const fixed: PromptOutputAndExitCode = { output, exitCode };
  return { commands, opening, waitFor, effect, place, outcome: response.outcome ?? (() => fixed) };
}

/**
 * Returns an error for redirection, `&`, an empty pipeline stage or a program that cannot read from a pipe.
 * Otherwise returns null.
 */
function findSyntaxError(line: string, pipedStages: readonly string[]): ProgramResponse | null {
  if (hasUnquotedSeparator(line, '<>&')) return outputResponse([messageLine('shell.noPipes')], 1);
  if (splitPipeline(line).length > 1 && splitPipeline(line).some((part) => part.trim() === ''))
    return pipeSyntaxErrorResponse;
  const reads = pipedStages.every((part) => findFilterByName(parseProgramCall(part).name) !== undefined);
  return reads ? null : outputResponse([messageLine('shell.noPipes')], 1);
}

/** Splits a command line into the program name, its arguments and the unparsed remainder. */
function parseProgramCall(
  line: string,
): Pick<ProgramCall, 'words' | 'rest'> & { name: string; first: string } {
  const [first = '', ...words] = tokenize(line);
  return { name: programName(first), first, words, rest: line.slice(line.indexOf(first) + first.length) };
}

function runProgram(
  context: Pick<ProgramCall, 'world' | 'at' | 'reader' | 'input'>,
  line: string,
): ProgramResponse {
  const { name, first, words, rest } = parseProgramCall(line);
  if (first === '') return outputResponse([], context.at.errorLevel);
  const program = Object.hasOwn(programs, name) ? programs[name] : undefined;
  if (program === undefined)
    return outputResponse(
      [messageLine('shell.notRecognized', { name: stripQuotes(first) })],
      EXIT_COMMAND_NOT_FOUND,
    );
  return program({ ...context, words, rest });
}

/**
 * Normalizes a program name by removing its path and extension. Drive changes, `cd..`, `cd\` and `echo.` are
 * special cases.
 */
function programName(word: string): string {
  const plain = stripQuotes(word).toLowerCase();
  if (/^[a-z]:$/.test(plain) || /^cd(\.\.|\\)$/.test(plain)) return plain;
  if (/^echo[.:]$/.test(plain)) return 'echo.';
  const file = plain.split('\\').at(-1) ?? plain;
  return file.replace(/\.(exe|com)$/, '');
}

function expandVariables(line: string, world: World, at: ShellState): string {
  const variables: Readonly<Record<string, string>> = {
    COMPUTERNAME: at.node,
    ERRORLEVEL: String(at.errorLevel),
    CD: at.cwd,
    SYSTEMROOT: 'C:\\WINDOWS',
    WINDIR: 'C:\\WINDOWS',
    SYSTEMDRIVE: 'C:',
    USERNAME: 'Administrator',
    USERDOMAIN: findNodeByName(world, at.node)?.domain === null ? at.node : world.directory.netbiosName,
  };
  return line.replaceAll(/%(\w+)%/g, (whole, name: string) => variables[name.toUpperCase()] ?? whole);
}
