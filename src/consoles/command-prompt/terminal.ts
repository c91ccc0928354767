import type { CommandResult, DomainEvent, World } from '#domain';
import {
  type CommandLinePlan,
  commandShell,
  finishCommand,
  initialShellState,
  type PromptOutputItem,
  type Shell,
  type ShellState,
  submitPlannedCommand,
} from '#prompt';
import type { Session } from '#session';
import { createPipedTextFormatter } from './prompt-reader.ts';

interface TypedLine {
  readonly kind: 'typed';
  readonly prompt: string;
  readonly line: string;
  /** The simulated time at which the line was run. Absent if it was canceled. */
  readonly at?: number;
  /** Whether an interactive program, such as `telnet`, read the line instead of the shell. */
  readonly isProgramInput?: boolean;
}

/** A scrollback entry: the banner, a typed command or its output. */
export type ScrollbackEntry =
  | { readonly id: number; readonly kind: 'greeting' }
  | ({ readonly id: number } & TypedLine)
  | { readonly id: number; readonly kind: 'output'; readonly output: readonly PromptOutputItem[] };

/** The state of a Command Prompt or PowerShell window. */
export interface TerminalState {
  readonly shell: Shell;
  readonly place: ShellState;
  readonly entries: readonly ScrollbackEntry[];
  readonly nextId: number;
  /** Previously entered commands, newest last. */
  readonly history: readonly string[];
  /** The IDs of the consoles that commands have started, in order. */
  readonly startedConsoles: readonly string[];
  /** The pasted lines of a script, which run together with the next line. */
  readonly pasted?: string | undefined;
}

/** A command that is waiting for the cluster, and any pasted lines queued behind it. */
export interface PendingCommand {
  readonly run: CommandLinePlan;
  readonly results: readonly CommandResult[];
  /** The simulated time in ms at which the wait times out, or null for no timeout. */
  readonly untilMs: number | null;
  readonly rest: readonly string[];
  /** The latest event when the wait began. Undoing the command removes it from the world. */
  readonly lastEvent: DomainEvent | undefined;
}

/** The terminal's state after running a command. */
export interface TerminalResult {
  readonly terminal: TerminalState;
  readonly waiting: PendingCommand | null;
  /** Whether the user entered `exit`. */
  readonly isOver: boolean;
}

export type SimCommandTarget = Pick<Session, 'frame' | 'submit'>;

const MAX_SCROLLBACK_ENTRIES = 400;
const MAX_HISTORY_LINES = 50;
const MAX_ECHO_LENGTH = 20_000;

export function createTerminal(node: string, shell = commandShell): TerminalState {
  return {
    shell,
    place: initialShellState(node),
    entries: [{ id: 0, kind: 'greeting' }],
    nextId: 1,
    history: [],
    startedConsoles: [],
  };
}

type NewEntry = TypedLine | { readonly kind: 'output'; readonly output: readonly PromptOutputItem[] };

function add(terminal: TerminalState, entry: NewEntry): TerminalState {
  const entries = [...terminal.entries, { ...entry, id: terminal.nextId }].slice(-MAX_SCROLLBACK_ENTRIES);
  return { ...terminal, entries, nextId: terminal.nextId + 1 };
}

export const getPrompt = ({ shell, place, pasted }: TerminalState): string =>
  pasted === undefined ? shell.formatPrompt(place) : '>> ';

/** Echoes pasted lines without running them. */
export function holdPastedLines(terminal: TerminalState, lines: readonly string[]): TerminalState {
  const text = lines.join('\n');
  const line = text.slice(0, MAX_ECHO_LENGTH).replaceAll('\n', '\n>> ');
  const isProgramInput = terminal.pasted !== undefined;
  const echoed = add(terminal, { kind: 'typed', prompt: getPrompt(terminal), line, isProgramInput });
  return { ...echoed, pasted: `${terminal.pasted ?? ''}${text}\n` };
}

export function print(terminal: TerminalState, output: readonly PromptOutputItem[]): TerminalState {
  return output.length === 0 ? terminal : add(terminal, { kind: 'output', output });
}

/** Adds a line to the history, skipping blank lines and consecutive duplicates. */
function addToHistory(terminal: TerminalState, line: string): TerminalState {
  if (line.trim() === '' || terminal.history.at(-1) === line) return terminal;
  return { ...terminal, history: [...terminal.history, line].slice(-MAX_HISTORY_LINES) };
}

/** Echoes a line followed by `^C` without running it, and ends an interactive program. */
export function cancelInputLine(terminal: TerminalState, line: string): TerminalState {
  const { place } = terminal;
  const echoed = add(terminal, {
    kind: 'typed',
    prompt: getPrompt(terminal),
    line: `${line}^C`,
  });
  return { ...echoed, pasted: undefined, place: { ...place, interactive: undefined } };
}

/** Runs lines in order, stopping at the first command that has to wait. */
export function runTerminalLines(
  session: SimCommandTarget,
  terminal: TerminalState,
  lines: readonly string[],
): TerminalResult {
  let next = terminal;
  for (const [index, line] of lines.entries()) {
    const { world: before } = session.frame();
    const reader = createPipedTextFormatter(before.startsAtMs);
    const run = terminal.shell.planLine(
      { world: before, at: next.place, reader },
      `${next.pasted ?? ''}${line}`,
    );
    const isProgramInput = (next.place.interactive ?? next.pasted) !== undefined;
    const typed = {
      prompt: getPrompt(next),
      line: line.slice(0, MAX_ECHO_LENGTH),
      at: before.now,
      isProgramInput,
    };
    next = { ...addToHistory(add(next, { kind: 'typed', ...typed }), typed.line), pasted: undefined };
    const result = runChain(session, next, run, lines.slice(index + 1));
    if (result.waiting !== null || result.isOver) return result;
    next = result.terminal;
  }
  return { terminal: next, waiting: null, isOver: false };
}

/** Runs the commands of one line, starting with `first`. `rest` holds the lines queued behind it. */
function runChain(
  session: SimCommandTarget,
  terminal: TerminalState,
  first: CommandLinePlan | null,
  rest: readonly string[],
): TerminalResult {
  let next = terminal;
  for (let run = first; run !== null; run = run.next(session.frame().world, next.place)) {
    if (run.effect === 'exit') return { terminal: next, waiting: null, isOver: true };
    if (run.opensConsole !== null)
      next = { ...next, startedConsoles: [...next.startedConsoles, run.opensConsole] };
    if (run.effect === 'clear') next = { ...next, entries: [] };
    next = print(next, run.opening);
    const results: CommandResult[] = [];
    for (const command of run.commands) {
      results.push(submitPlannedCommand(session.frame().world, command, (one) => session.submit(one)));
      if (results.at(-1)?.ok === false) break;
    }
    const { world } = session.frame();
    const { waitFor } = run;
    if (waitFor !== null && results.every(({ ok }) => ok) && !waitFor.done(world)) {
      const untilMs = waitFor.timeoutMs === null ? null : world.now + waitFor.timeoutMs;
      return {
        terminal: next,
        waiting: { run, results, untilMs, rest, lastEvent: world.events.at(-1) },
        isOver: false,
      };
    }
    next = finish(next, run, results, world);
  }
  return { terminal: next, waiting: null, isOver: false };
}

function finish(
  terminal: TerminalState,
  run: CommandLinePlan,
  results: readonly CommandResult[],
  world: World,
): TerminalState {
  const { output, place } = finishCommand(run, results, world);
  return { ...print(terminal, output), place };
}

function isUndone({ lastEvent }: PendingCommand, { events }: World): boolean {
  const found = lastEvent && events[lastEvent.id - 1];
  return found?.type !== lastEvent?.type || found?.at !== lastEvent?.at;
}

/** Whether the command has completed or been undone, its wait has timed out, or the level has ended. */
export function isWaitOver(waiting: PendingCommand, world: World): boolean {
  const { run, untilMs } = waiting;
  if (isUndone(waiting, world)) return true;
  if (run.waitFor?.done(world) !== false || world.goal.outcome !== 'running') return true;
  return untilMs !== null && world.now >= untilMs;
}

const abandonWait = (terminal: TerminalState): TerminalResult => ({
  terminal: print(terminal, [{ kind: 'raw', text: '^C' }]),
  waiting: null,
  isOver: false,
});

/** Prints the result of a finished wait and runs the rest of its line and any queued lines. */
export function completePendingCommand(
  session: SimCommandTarget,
  terminal: TerminalState,
  waiting: PendingCommand,
): TerminalResult {
  const { world } = session.frame();
  if (isUndone(waiting, world)) return abandonWait(terminal);
  const ended = finish(terminal, waiting.run, waiting.results, world);
  const result = runChain(session, ended, waiting.run.next(world, ended.place), waiting.rest);
  return result.waiting !== null || result.isOver
    ? result
    : runTerminalLines(session, result.terminal, waiting.rest);
}

/**
 * Handles Ctrl+C during a wait. It stops a program such as `eseutil`, but a cluster operation continues.
 * A script runs its `finally` blocks.
 */
export function interruptWait(
  session: SimCommandTarget,
  terminal: TerminalState,
  { run, results }: PendingCommand,
): TerminalResult {
  const cancel = run.waitFor?.cancel;
  const isStopped = cancel !== undefined && session.submit(cancel).ok;
  const interrupted = isStopped
    ? finish(terminal, run, results, session.frame().world)
    : { ...terminal, place: run.place };
  const cleanUp = run.waitFor?.cleanUp?.(session.frame().world, interrupted.place) ?? null;
  return runChain(session, abandonWait(interrupted).terminal, cleanUp, []);
}

/** Handles Ctrl+C at a prompt. A script that asked the question runs its `finally` blocks. */
export function interruptInput(
  session: SimCommandTarget,
  terminal: TerminalState,
  line: string,
): TerminalResult {
  const canceled = cancelInputLine(terminal, line);
  const cleanUp = terminal.place.interactive?.cleanUp?.(session.frame().world, canceled.place) ?? null;
  return runChain(session, canceled, cleanUp, []);
}
