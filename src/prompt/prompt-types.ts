import type { Command, CommandResult, ReasonCode, ReasonParams, World } from '#domain';
import type { ClusterLogLine, WindowsEvent } from '#domain/selectors';
import type { PromptMessageKey } from './text-keys.ts';

/** Shell state that persists between command lines. */
export interface ShellState {
  /** The name of the server that the command prompt is running on. */
  readonly node: string;
  /** The current directory, initially `C:\`. */
  readonly cwd: string;
  /** The previous command's exit code, available as `%errorlevel%`. */
  readonly errorLevel: number;
  /** The last directory used on each drive, keyed like `S:`. */
  readonly otherDirectories?: Readonly<Record<string, string>>;
  /** The environment variables that the user has set. An empty value removes a variable. */
  readonly variables?: readonly (readonly [name: string, value: string])[];
  /** The files created by redirection. They are not part of the simulation state. */
  readonly files?: readonly UserFile[] | undefined;
  /** The IDs of the consoles that this server offers. If absent, it offers all of them. */
  readonly consoles?: readonly string[];
  /** The program that receives the typed lines instead of the shell. */
  readonly interactive?: InteractiveProgram | undefined;
  /** Whether a script is running the commands, so that nobody can answer a program's questions. */
  readonly isUnattended?: boolean;
  /** The variables and functions of a PowerShell session. */
  readonly scope?: object;
  /** The characters that fit on a line of the window. */
  readonly columns?: number | undefined;
  /** The file that is open in the window's editor. */
  readonly editing?: { readonly path: string; readonly text: string } | undefined;
}

/** A file created by redirection or `copy`, a folder created by `md`, or a connection created by `net use`. */
export interface UserFile {
  /** Identifies the volume and the folder on it. */
  readonly folder: string;
  readonly name: string;
  readonly lines: readonly string[];
  readonly writtenAt: number;
  /** A folder's `name` is its path on the volume. A deleted file keeps its entry, to replace older copies. */
  readonly kind?: 'folder' | 'connection' | 'deleted';
  /** Set for a working copy of the cluster database. */
  readonly isHive?: true;
}

/** A running program that reads lines from the keyboard, such as `diskpart` or `telnet`. */
export interface InteractiveProgram {
  /** The text before the cursor, such as `DISKPART> `. It can be empty. */
  readonly prompt: string;
  /**
   * Handles one line, which arrives unchanged in `rest`. The program ends unless the response sets
   * `interactive` again.
   */
  readonly readLine: Program;
  /** The words that Tab completes. */
  readonly completions?: readonly string[];
  /** Whether the shell itself is reading the rest of an incomplete input. */
  readonly isContinuation?: true;
  readonly cleanUp?: CleanUp;
}

/** Plans what a script still does after Ctrl+C. */
export type CleanUp = (world: World, at: ShellState) => CommandLinePlan;

/** Values for a message's placeholders. */
export type PromptMessageParams = Readonly<Record<string, string | number>>;

/** A table column. `width` is the minimum width in characters. The last column is not padded. */
export interface PromptColumn {
  readonly header: PromptMessageKey;
  readonly width: number;
  readonly align?: 'right';
}

/** Output text, either a translatable message or a literal string. */
export type PromptOutputText = (
  | { readonly kind: 'text'; readonly key: PromptMessageKey; readonly params: PromptMessageParams }
  | { readonly kind: 'raw'; readonly text: string }
) & {
  /** Whether the text is aligned in columns and must not wrap. */
  readonly isColumnar?: true;
  /** PowerShell shows warnings and errors in color. */
  readonly tone?: 'warning' | 'error';
};

/** An output item: text, a labeled field, a table, or the engine's explanation of a rejection or warning. */
export type PromptOutputItem =
  | PromptOutputText
  /** A label and a value separated by dots, as in `ipconfig` output. */
  | { readonly kind: 'field'; readonly label: PromptMessageKey; readonly value: PromptOutputText }
  | {
      readonly kind: 'table';
      readonly columns: readonly PromptColumn[];
      readonly rows: readonly (readonly string[])[];
    }
  /** A program name and its description, as in `help` output. */
  | { readonly kind: 'definition'; readonly term: string; readonly text: PromptMessageKey }
  | { readonly kind: 'reason'; readonly reason: ReasonCode; readonly params: ReasonParams };

/** The condition that a command waits for before the prompt returns. */
export interface PromptWait {
  /** The timeout in simulated time, or null to wait indefinitely. */
  readonly timeoutMs: number | null;
  readonly done: (world: World) => boolean;
  /** Measures a job that has a known duration. */
  readonly progress?: (world: World) => PromptJobProgress;
  /** The command that Ctrl+C submits. Without one, the operation continues in the background. */
  readonly cancel?: Command;
  readonly cleanUp?: CleanUp;
  /** Whether a script is waiting although the engine may have no work in progress. */
  readonly isSleep?: boolean;
}

export interface PromptJobProgress {
  readonly percent: number;
  readonly remainingMinutes: number;
}

/** A command line's final output and exit code. */
export interface PromptOutputAndExitCode {
  readonly output: readonly PromptOutputItem[];
  /** A Windows error code. 0 means success, and 997 means that the operation is still in progress. */
  readonly exitCode: number;
  /** The user's files after a redirection. Absent if they are unchanged. */
  readonly files?: ShellState['files'];
}

/** A side effect in the user interface, such as clearing or closing the window. */
export type PromptEffect = 'none' | 'clear' | 'exit';

/** An interpreted command line: the engine commands to submit, and how to report their result. */
export interface CommandLinePlan {
  /** The engine commands. Submit them in order, and stop at the first rejection. */
  readonly commands: readonly Command[];
  /** Output to print before the commands are submitted. */
  readonly opening: readonly PromptOutputItem[];
  readonly waitFor: PromptWait | null;
  /** Computes the final output. Call it with the current world after submitting the commands and waiting. */
  readonly outcome: (results: readonly CommandResult[], world: World) => PromptOutputAndExitCode;
  readonly effect: PromptEffect;
  /** The ID of a console to open. */
  readonly opensConsole: string | null;
  /** The shell state for the next command. `finishCommand` adds the outcome to it. */
  readonly place: ShellState;
  /** Whether the line contains another command after this one. */
  readonly isChained: boolean;
  /** Plans the command that follows `&`, `&&` or `||`, given the state from `finishCommand`. */
  readonly next: (world: World, at: ShellState) => CommandLinePlan | null;
}

/** Translates output messages. The CLI and the Command Prompt window each provide an implementation. */
export interface PromptTranslator {
  readonly text: (key: PromptMessageKey, params: PromptMessageParams) => string;
  readonly reason: (reason: ReasonCode, params: ReasonParams) => string;
}

/** The formatters needed by programs that process text from pipes or files. */
export interface PipedTextFormatter extends PromptTranslator {
  /** Formats a line as it appears in cluster.log. */
  readonly logLine: (line: ClusterLogLine, startYear: number) => string;
  /** Returns an event's message, or undefined if it has none. */
  readonly eventMessage?: (event: WindowsEvent) => string | undefined;
}

/** The environment in which a program runs. */
export interface ProgramContext {
  readonly world: World;
  readonly at: ShellState;
  readonly reader: PipedTextFormatter;
}

export interface ProgramCall extends ProgramContext {
  /** The piped input lines, or null if there is no pipe. */
  readonly input: readonly string[] | null;
  /** The arguments after the program name, including any quotes. */
  readonly words: readonly string[];
  /** The unparsed text after the program name. */
  readonly rest: string;
}

/** A simulated Windows command-line program. */
export type Program = (call: ProgramCall) => ProgramResponse;

/** A program's response. Omitted fields default to doing nothing. */
export type ProgramResponse = Partial<CommandLinePlan> & {
  /** Fixed output, used when there is no `outcome` function. */
  readonly output?: readonly PromptOutputItem[];
  readonly exitCode?: number;
  /** Whether each command acts on the result of the one before, so that it cannot be validated in advance. */
  readonly isSequence?: true;
  /** Returns the rest of the response, once the wait has ended without Ctrl+C. */
  readonly resume?: (world: World) => ProgramResponse;
  /** Keeps the program running, so that it receives the next line. */
  readonly interactive?: InteractiveProgram;
};

/**
 * The switches that the real program accepts in one mode, without their `/` or `-`. A trailing `=` marks a switch
 * that takes a value.
 */
export interface SwitchGroup {
  /** Matches the arguments of this mode. The first matching group applies, and one without a mode always does. */
  readonly mode?: RegExp;
  /** Whether the first argument selects the mode, although it looks like a switch. */
  readonly startsWithMode?: true;
  readonly isCaseSensitive?: true;
  readonly effective?: readonly string[];
  /** The program runs without these, and says so. */
  readonly noEffect?: readonly string[];
  /** The program refuses these, and says why. */
  readonly notSimulated?: readonly string[];
}

/** An entry in the program table. */
export interface ProgramEntry {
  readonly run: Program;
  /** The one-line description that `help` prints. */
  readonly summary: PromptMessageKey;
  readonly aliases?: readonly string[];
  /** The ID of the console that the program opens. */
  readonly console?: string;
  readonly switches?: readonly SwitchGroup[];
  /** Whether the program can follow `|`. */
  readonly readsInput?: true;
  /** The lowest exit code at which the output goes to standard error. Many tools never use that stream. */
  readonly stderrFromExitCode?: number;
  /** Whether Tab completes the arguments as paths. Switches are still completed by `complete`. */
  readonly takesPaths?: 'folders' | 'files';
  /** Returns the tab completion candidates for the argument that follows `words`. */
  readonly complete?: (world: World, words: readonly string[]) => readonly string[];
}

/** Tab completion candidates for the last token on a command line. */
export interface TabCompletions {
  /** The text before the token being completed. */
  readonly before: string;
  /** The replacement tokens, in the order that Tab cycles through them. */
  readonly choices: readonly string[];
}

/** A command interpreter: cmd.exe or PowerShell. */
export interface Shell {
  /**
   * Converts a typed line to a plan, without side effects. The caller submits the plan's commands, waits if
   * required, calls `finishCommand`, and continues with the plan's `next` command.
   */
  readonly planLine: (context: ProgramContext, line: string) => CommandLinePlan;
  readonly complete: (world: World, line: string, at: ShellState) => TabCompletions;
  readonly formatPrompt: (at: ShellState) => string;
  /** Whether pasted lines form one input, which is parsed whole before any of it runs. */
  readonly readsScripts?: true;
}
