import { type Command, type CommandResult, parseCommand, type World } from '#domain';
import { toWindowsErrorCode, type WindowsErrorCode } from './errors.ts';
import type {
  ProgramResponse,
  PromptColumn,
  PromptMessageParams,
  PromptOutputItem,
  PromptOutputText,
  PromptTranslator,
  PromptWait,
} from './prompt-types.ts';
import type { PromptMessageKey, SystemMessageName } from './text-keys.ts';
import { stripQuotes } from './tokens.ts';

/** Creates an output line from a translation key. */
export function messageLine(key: PromptMessageKey, params: PromptMessageParams = {}): PromptOutputText {
  return { kind: 'text', key, params };
}

/** Creates an output line that is printed without translation, such as a name, an address or `echo` text. */
export function rawLine(text: string): PromptOutputText {
  return { kind: 'raw', text };
}

/** Creates an output line from the `prompt-system` namespace. */
export function systemLine(name: SystemMessageName, params: PromptMessageParams = {}): PromptOutputText {
  return messageLine(`prompt-system:${name}`, params);
}

/** Creates lines that are already aligned in columns. */
export function preformatted(lines: readonly string[]): PromptOutputText {
  return { kind: 'raw', text: lines.join('\n'), isColumnar: true };
}

/** Marks the lines of a hand-formatted table, so that a narrow window does not wrap them. */
export function columnar(...lines: readonly PromptOutputText[]): readonly PromptOutputText[] {
  return lines.map((line) => ({ ...line, isColumnar: true }));
}

/** Formats an integer for the language. The translator applies `Intl`, which the engine must not call. */
export function formatInteger(texts: PromptTranslator, value: number): string {
  return texts.text('prompt-system:format.integer', { value: Math.round(value) });
}

export const blankLine: PromptOutputItem = rawLine('');

/** Creates a table in the style of cluster.exe. */
export function tableOutput(
  columns: readonly PromptColumn[],
  rows: readonly (readonly string[])[],
): PromptOutputItem {
  return { kind: 'table', columns, rows };
}

/** Creates a response that prints output and issues no commands. */
export function outputResponse(output: readonly PromptOutputItem[], exitCode = 0): ProgramResponse {
  return { output, exitCode };
}

/** The exit code that cmd.exe uses for an unrecognized command. */
export const EXIT_COMMAND_NOT_FOUND = 9009;

export function notRecognizedResponse(typed: string): ProgramResponse {
  return outputResponse(
    [messageLine('shell.notRecognized', { name: stripQuotes(typed) })],
    EXIT_COMMAND_NOT_FOUND,
  );
}

/**
 * Returns a heading such as `System error 5013 has occurred (0x00001395).`, followed by the error's
 * description.
 */
export function systemErrorLines(code: WindowsErrorCode): readonly PromptOutputItem[] {
  const hex = code.toString(16).padStart(8, '0');
  return [messageLine('error.heading', { code, hex }), messageLine(`error.e${code}`)];
}

/** Creates a response that prints a Windows error and optional details, and exits with that error code. */
export function systemErrorResponse(
  code: WindowsErrorCode,
  ...details: readonly PromptOutputItem[]
): ProgramResponse {
  return outputResponse([...systemErrorLines(code), ...details], code);
}

/** The engine commands that a command line issues, and how to report their result. */
export interface CommandResponseOptions {
  readonly commands: readonly Command[];
  readonly opening?: readonly PromptOutputItem[];
  readonly wait?: PromptWait | null;
  /** Whether the user explicitly requested the wait. Only then is a timeout reported. */
  readonly waitWasAsked?: boolean;
  /** Returns the output to print after the commands are accepted. */
  readonly getOutput?: (world: World) => readonly PromptOutputItem[];
  /** Whether to print the commands' warnings after the output. */
  readonly tellsWarnings?: boolean;
  /** Returns an error code if the operation failed even though its commands were accepted. */
  readonly getFailureCode?: (world: World) => WindowsErrorCode | null;
  /** Formats a rejection or failure. Defaults to the cluster.exe format. */
  readonly formatError?: (code: WindowsErrorCode) => readonly PromptOutputItem[];
  /** Maps a rejection's error code to a program-specific one. */
  readonly mapErrorCode?: (code: WindowsErrorCode) => WindowsErrorCode;
}

/** Creates a response that issues engine commands, optionally waits, and then prints the result or error. */
export function commandResponse(plan: CommandResponseOptions): ProgramResponse {
  const { commands, opening = [], wait = null, getOutput, getFailureCode } = plan;
  const { formatError = systemErrorLines, mapErrorCode = (code) => code } = plan;
  return {
    commands,
    opening,
    waitFor: wait,
    outcome: (results, world) => {
      const rejected = results.find((result) => !result.ok);
      if (rejected !== undefined && !rejected.ok) {
        const { reason, params, errorCode } = rejected;
        const code = mapErrorCode(toWindowsErrorCode(reason, errorCode));
        return { output: [...formatError(code), { kind: 'reason', reason, params }], exitCode: code };
      }
      const failed = getFailureCode?.(world) ?? null;
      const warned = plan.tellsWarnings === true ? results.flatMap(warningLines) : [];
      const shown = [...(getOutput?.(world) ?? []), ...warned];
      if (failed !== null) return { output: [...formatError(failed), ...shown], exitCode: failed };
      const isStillPending = plan.waitWasAsked === true && wait !== null && !wait.done(world);
      return isStillPending
        ? { output: [...systemErrorLines(997), ...shown], exitCode: 997 }
        : { output: shown, exitCode: 0 };
    },
  };
}

export function warningLines(result: CommandResult): readonly PromptOutputItem[] {
  return result.ok ? result.warnings.map((warning) => ({ kind: 'reason' as const, ...warning })) : [];
}

/** Builds an engine command from user input. Returns null if it fails schema validation. */
export function tryBuildCommand(
  fields: { readonly type: string } & Readonly<Record<string, unknown>>,
): Command | null {
  const parsed = parseCommand(fields);
  return parsed.ok ? parsed.value : null;
}
