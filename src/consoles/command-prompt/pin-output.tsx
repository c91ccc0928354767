import type { ReactNode } from 'react';
import { EXIT_COMMAND_NOT_FOUND, renderOutput } from '#prompt';
import type { Session } from '#session';
import { rememberTranscript } from '../shared/evidence.ts';
import { PinButton } from '../shared/pin-button.tsx';
import { promptTranslator } from './prompt-reader.ts';
import type { TerminalState } from './terminal.ts';

/** Pins the output of the last command. The run's log records the program, but not its arguments or output. */
export function PinOutputButton(props: {
  readonly session: Session;
  readonly node: string;
  readonly terminal: TerminalState;
}): ReactNode {
  const { session, node, terminal } = props;
  const index = terminal.entries.findLastIndex(({ kind }) => kind === 'typed');
  const typed = terminal.entries[index];
  if (typed?.kind !== 'typed' || typed.at === undefined) return null;
  const output = terminal.entries
    .slice(index)
    .flatMap((entry) => (entry.kind === 'output' ? entry.output : []));
  if (output.length === 0 || terminal.place.errorLevel === EXIT_COMMAND_NOT_FOUND) return null;
  const program = /^\s*(\w{1,16})/.exec(typed.line)?.[1]?.toLowerCase() ?? 'cmd';
  const evidence = { source: 'command', node, at: typed.at, id: `${program}.${typed.id}` } as const;
  const keepText = () =>
    rememberTranscript(
      session,
      evidence,
      [typed.prompt + typed.line, ...renderOutput(output, promptTranslator)].join('\n'),
    );
  return <PinButton session={session} evidence={evidence} onPin={keepText} />;
}
