import { checkWritable, type ShellState, writeUserFile } from '#prompt';
import { getScriptWaits, type Session } from '#session';
import { installedConsoles } from '../shared/installed-consoles.ts';
import { createPipedTextFormatter } from './prompt-reader.ts';
import { getFiles, keepFiles } from './session-files.ts';
import {
  completePendingCommand,
  holdPastedLines,
  interruptInput,
  interruptWait,
  isWaitOver,
  print,
  runTerminalLines,
  type TerminalResult,
  type TerminalState,
} from './terminal.ts';

/** Returns the shell state with the session's current files and the server's installed consoles. */
export function currentShellState(session: Session, place: ShellState): ShellState {
  const consoles = installedConsoles(session.level.tools, session.frame().world, place.node);
  return { ...place, consoles, files: getFiles(session) };
}

const toIdle = (terminal: TerminalState): TerminalResult => ({ terminal, waiting: null, isOver: false });

/** Holds a window's terminal, and completes its pending commands as the simulation advances. */
export class TerminalController {
  private readonly session: Session;
  private readonly listeners = new Set<() => void>();
  private turn: TerminalResult;
  /** A command notifies the session's subscribers, which must not complete the same wait again. */
  private isUpdating = false;
  /** Whether the running line has submitted a command yet. Its later ones are undone together with that. */
  private hasSubmitted = false;

  constructor(session: Session, terminal: TerminalState) {
    this.session = session;
    this.turn = toIdle(terminal);
    if (terminal.place.files !== undefined) keepFiles(session, terminal.place.files);
  }

  get = (): TerminalResult => this.turn;

  subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  /** Follows the simulation until the returned function is called. */
  watch(): () => void {
    const check = () => this.update((turn) => turn);
    check();
    return this.session.subscribe(check);
  }

  /** Runs one typed line or several pasted lines. `columns` is the window's width in characters. */
  enter(lines: readonly string[], columns?: number): void {
    this.update((turn) => {
      const place = { ...currentShellState(this.session, turn.terminal.place), columns };
      return turn.waiting === null
        ? runTerminalLines(this.session, { ...turn.terminal, place }, lines)
        : turn;
    });
  }

  hold(lines: readonly string[]): void {
    this.update((turn) => ({ ...turn, terminal: holdPastedLines(turn.terminal, lines) }));
  }

  /** Handles Ctrl+C by interrupting the wait or discarding the input line. */
  interrupt(line: string): void {
    this.update(({ terminal, waiting }) =>
      waiting === null
        ? interruptInput(this.session, terminal, line)
        : interruptWait(this.session, terminal, waiting),
    );
  }

  /** Saves the editor's text. Returns false if the file can no longer be written. */
  saveFile(path: string, text: string): boolean {
    const { world } = this.session.frame();
    const at = currentShellState(this.session, this.turn.terminal.place);
    const context = { world, at, reader: createPipedTextFormatter(world.startsAtMs) };
    if (checkWritable(context, path) !== null) return false;
    const files = writeUserFile(context, path, { lines: text.split('\n') }, false);
    this.update(({ terminal, ...turn }) => {
      const saved = print(terminal, [{ kind: 'text', key: 'powershell:editor.saved', params: { path } }]);
      return { ...turn, terminal: { ...saved, place: { ...at, files } } };
    });
    return true;
  }

  closeEditor(): void {
    this.update(({ terminal, ...turn }) => ({
      ...turn,
      terminal: { ...terminal, place: { ...terminal.place, editing: undefined } },
    }));
  }

  reset(terminal: TerminalState): void {
    this.update(() => toIdle(terminal));
  }

  private update(change: (turn: TerminalResult) => TerminalResult): void {
    if (this.isUpdating) return;
    const { session, turn: before } = this;
    this.isUpdating = true;
    try {
      const { length } = session.deeds();
      if (before.waiting === null) this.hasSubmitted = false;
      this.turn = change(before);
      while (this.turn.waiting !== null && isWaitOver(this.turn.waiting, session.frame().world))
        this.turn = completePendingCommand(session, this.turn.terminal, this.turn.waiting);
      const submitted = session
        .deeds()
        .slice(length)
        .map(({ seq }) => seq);
      getScriptWaits(session).onContinued(submitted.slice(this.hasSubmitted ? 0 : 1));
      this.hasSubmitted ||= submitted.length > 0;
    } finally {
      this.isUpdating = false;
    }
    if (this.turn === before) return;
    const { terminal, waiting } = this.turn;
    if (terminal.place.files !== undefined) keepFiles(session, terminal.place.files);
    getScriptWaits(session).set(this, waiting?.run.waitFor?.isSleep ? (waiting.untilMs ?? Infinity) : null);
    for (const listener of this.listeners) listener();
  }
}
