import { useCallback, useEffect, useState } from 'react';
import type { Session } from '#session';
import {
  cancelInputLine,
  completePendingCommand,
  createTerminal,
  interruptWait,
  isWaitOver,
  runTerminalLines,
  type TerminalResult,
} from './terminal.ts';

/** A terminal's state and input handlers. */
export interface TerminalControl {
  readonly turn: TerminalResult;
  /** Runs one typed line or several pasted lines. */
  readonly enter: (lines: readonly string[]) => void;
  /** Handles Ctrl+C by interrupting the wait or discarding the input line. */
  readonly interrupt: (line: string) => void;
}

/** Manages a window's terminal and completes pending commands as the simulation advances. */
export function useTerminal(session: Session, node: string): TerminalControl {
  const [turn, setTurn] = useState<TerminalResult>(() => ({
    terminal: createTerminal(node),
    waiting: null,
    isOver: false,
  }));
  const { terminal, waiting } = turn;
  useEffect(() => {
    if (waiting === null) return;
    const checkPending = () => {
      if (isWaitOver(waiting, session.frame().world))
        setTurn(completePendingCommand(session, terminal, waiting));
    };
    checkPending();
    return session.subscribe(checkPending);
  }, [session, terminal, waiting]);
  const enter = useCallback(
    (lines: readonly string[]) => {
      if (waiting === null) setTurn(runTerminalLines(session, terminal, lines));
    },
    [session, terminal, waiting],
  );
  const interrupt = useCallback(
    (line: string) =>
      setTurn(
        waiting === null
          ? { terminal: cancelInputLine(terminal, line), waiting, isOver: false }
          : interruptWait(terminal, waiting),
      ),
    [terminal, waiting],
  );
  return { turn, enter, interrupt };
}
