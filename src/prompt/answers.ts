import { type Command, parseCommand, type Verdict, type World } from '#domain';
import { codeOfReason, type WindowsErrorCode } from './errors.ts';
import type {
  Answer,
  PromptColumn,
  PromptLine,
  PromptParams,
  PromptText,
  PromptWait,
} from './prompt-types.ts';
import type { PromptKey } from './text-keys.ts';

/** Creates an output line from a translation key. */
export function say(key: PromptKey, params: PromptParams = {}): PromptText {
  return { kind: 'text', key, params };
}

/** Creates an output line that is printed without translation, such as a name, an address or `echo` text. */
export function raw(text: string): PromptText {
  return { kind: 'raw', text };
}

export const blank: PromptLine = raw('');

/** Creates a table in the style of cluster.exe. */
export function table(columns: readonly PromptColumn[], rows: readonly (readonly string[])[]): PromptLine {
  return { kind: 'table', columns, rows };
}

/** Creates a response that prints output and issues no commands. */
export function printed(output: readonly PromptLine[], exitCode = 0): Answer {
  return { output, exitCode };
}

/**
 * Returns a heading such as `System error 5013 has occurred (0x00001395).`, followed by the error's
 * description.
 */
export function systemErrorLines(code: WindowsErrorCode): readonly PromptLine[] {
  const hex = code.toString(16).padStart(8, '0');
  return [say('error.heading', { code, hex }), say(`error.e${code}`)];
}

/** Creates a response that prints a Windows error and optional details, and exits with that error code. */
export function systemError(code: WindowsErrorCode, ...why: readonly PromptLine[]): Answer {
  return printed([...systemErrorLines(code), ...why], code);
}

/** The engine commands that a command line issues, and how to report their result. */
export interface Deed {
  readonly commands: readonly Command[];
  readonly opening?: readonly PromptLine[];
  readonly wait?: PromptWait | null;
  /** Whether the user explicitly requested the wait. Only then is a timeout reported. */
  readonly waitWasAsked?: boolean;
  /** Returns the output to print after the commands are accepted. */
  readonly shows?: (world: World) => readonly PromptLine[];
  /** Whether to print the commands' warnings after the output. */
  readonly tellsWarnings?: boolean;
  /** Returns an error code if the operation failed even though its commands were accepted. */
  readonly fails?: (world: World) => WindowsErrorCode | null;
  /** Formats a rejection or failure. Defaults to the cluster.exe format. */
  readonly refusal?: (code: WindowsErrorCode) => readonly PromptLine[];
  /** Maps a rejection's error code to a program-specific one. */
  readonly ownCode?: (code: WindowsErrorCode) => WindowsErrorCode;
}

/** Creates the response for a command line that changes the world. */
export function deed(parts: Deed): Answer {
  const { commands, opening = [], wait = null, shows, fails } = parts;
  const { refusal = systemErrorLines, ownCode = (code) => code } = parts;
  return {
    commands,
    opening,
    waitFor: wait,
    outcome: (verdicts, world) => {
      const refused = verdicts.find((verdict) => !verdict.ok);
      if (refused !== undefined && !refused.ok) {
        const { reason, params } = refused;
        const code = ownCode(codeOfReason(reason));
        return { output: [...refusal(code), { kind: 'reason', reason, params }], exitCode: code };
      }
      const failed = fails?.(world) ?? null;
      const warned = parts.tellsWarnings === true ? verdicts.flatMap(warningLines) : [];
      const shown = [...(shows?.(world) ?? []), ...warned];
      if (failed !== null) return { output: [...refusal(failed), ...shown], exitCode: failed };
      const goesOn = parts.waitWasAsked === true && wait !== null && !wait.done(world);
      return goesOn
        ? { output: [...systemErrorLines(997), ...shown], exitCode: 997 }
        : { output: shown, exitCode: 0 };
    },
  };
}

function warningLines(verdict: Verdict): readonly PromptLine[] {
  return verdict.ok ? verdict.warnings.map((warning) => ({ kind: 'reason' as const, ...warning })) : [];
}

/** Builds an engine command from user input. Returns null if it fails schema validation. */
export function commandFrom(
  fields: { readonly type: string } & Readonly<Record<string, unknown>>,
): Command | null {
  const parsed = parseCommand(fields);
  return parsed.ok ? parsed.value : null;
}
