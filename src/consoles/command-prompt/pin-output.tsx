import type { ReactNode } from 'react';
import type { Session } from '#session';
import { rememberTranscript } from '../shared/evidence.ts';
import { PinButton } from '../shared/pin-button.tsx';
import { findLastCommand, formatTranscript } from './last-command.ts';
import type { TerminalState } from './terminal.ts';

/** Pins the output of the last command. The run's log records the program, but not its arguments or output. */
export function PinOutputButton(props: {
  readonly session: Session;
  readonly node: string;
  readonly terminal: TerminalState;
}): ReactNode {
  const { session, node, terminal } = props;
  const command = findLastCommand(terminal);
  if (command === null) return null;
  const evidence = { source: 'command', node, at: command.at, id: command.id } as const;
  const keepText = () => rememberTranscript(session, evidence, formatTranscript(command.entries));
  return <PinButton session={session} evidence={evidence} onPin={keepText} />;
}
