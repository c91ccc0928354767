import { createContext, type ReactNode, use, useCallback, useMemo, useState } from 'react';
import type { Command, CommandResult, Reason } from '#domain';
import { addSourceComputerToCommand } from '#domain/selectors';
import type { Session } from '#session';
import { MessageBox } from '#ui';
import { translateReason } from './reason-text.ts';

/** A console's interface for validating and submitting engine commands. */
export interface CommandRunner {
  /** Validates a command without running it. Used to disable menu items and wizard buttons. */
  readonly query: (command: Command) => CommandResult;
  /** Submits a command and returns the result. A rejection is also shown in a message box. */
  readonly submit: (command: Command) => CommandResult;
  /** Like `submit`, but also shows warnings, for example that a saved change has not taken effect yet. */
  readonly submitAndWarn: (command: Command) => CommandResult;
}

interface CommandMessage {
  readonly kind: 'error' | 'warning';
  readonly reasons: readonly Reason[];
}

const CommandErrorContext = createContext<((message: CommandMessage) => void) | null>(null);

/**
 * Shows descendants' command rejections and warnings in a message box. The desktop wraps each console in one.
 */
export function CommandErrorHost({ title, children }: { title: string; children: ReactNode }): ReactNode {
  const [message, setMessage] = useState<CommandMessage | null>(null);
  return (
    <CommandErrorContext value={setMessage}>
      {children}
      {message === null ? null : (
        <MessageBox kind={message.kind} title={title} onAnswer={() => setMessage(null)}>
          {message.reasons.map((reason) => (
            <p key={reason.reason}>{translateReason(reason)}</p>
          ))}
        </MessageBox>
      )}
    </CommandErrorContext>
  );
}

/**
 * Returns functions for validating and submitting commands. Outside a {@link CommandErrorHost}, rejections
 * are returned but not displayed. Pass `node` if the commands depend on the user who is logged on to that
 * server.
 */
export function useCommands(session: Session, node?: string): CommandRunner {
  const show = use(CommandErrorContext);
  const withOrigin = useCallback(
    (command: Command) => (node === undefined ? command : addSourceComputerToCommand(command, node)),
    [node],
  );
  const query = useCallback((command: Command) => session.query(withOrigin(command)), [session, withOrigin]);
  const submit = useCallback(
    (command: Command) => {
      const result = session.submit(withOrigin(command));
      if (!result.ok) show?.({ kind: 'error', reasons: [{ reason: result.reason, params: result.params }] });
      return result;
    },
    [session, show, withOrigin],
  );
  const submitAndWarn = useCallback(
    (command: Command) => {
      const result = submit(command);
      if (result.ok && result.warnings.length > 0) show?.({ kind: 'warning', reasons: result.warnings });
      return result;
    },
    [submit, show],
  );
  return useMemo(() => ({ query, submit, submitAndWarn }), [query, submit, submitAndWarn]);
}
