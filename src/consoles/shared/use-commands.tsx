import { createContext, type ReactNode, use, useCallback, useMemo, useState } from 'react';
import type { Command, Reason, Verdict } from '#domain';
import { atDesk } from '#domain/selectors';
import type { Session } from '#session';
import { MessageBox } from '#ui';
import { textOfReason } from './reason-text.ts';

/** A console's interface for validating and submitting engine commands. */
export interface Commands {
  /** Validates a command without running it. Used to disable menu items and wizard buttons. */
  readonly query: (command: Command) => Verdict;
  /** Submits a command and returns the verdict. A rejection is also shown in a message box. */
  readonly submit: (command: Command) => Verdict;
  /** Like `submit`, but also shows warnings, for example that a saved change has not taken effect yet. */
  readonly submitAndTell: (command: Command) => Verdict;
}

interface Told {
  readonly kind: 'error' | 'warning';
  readonly reasons: readonly Reason[];
}

const RefusalContext = createContext<((told: Told) => void) | null>(null);

/** Shows a message box when a descendant's command is rejected. The desktop wraps each console in one. */
export function RefusalHost({ title, children }: { title: string; children: ReactNode }): ReactNode {
  const [told, setTold] = useState<Told | null>(null);
  return (
    <RefusalContext value={setTold}>
      {children}
      {told === null ? null : (
        <MessageBox kind={told.kind} title={title} onAnswer={() => setTold(null)}>
          {told.reasons.map((reason) => (
            <p key={reason.reason}>{textOfReason(reason)}</p>
          ))}
        </MessageBox>
      )}
    </RefusalContext>
  );
}

/**
 * Returns functions for validating and submitting commands. Outside a {@link CommandErrorHost}, rejections
 * are returned but not displayed. Pass `node` if the commands depend on the user who is logged on to that
 * server.
 */
export function useCommands(session: Session, node?: string): Commands {
  const show = use(RefusalContext);
  const here = useCallback(
    (command: Command) => (node === undefined ? command : atDesk(command, node)),
    [node],
  );
  const query = useCallback((command: Command) => session.query(here(command)), [session, here]);
  const submit = useCallback(
    (command: Command) => {
      const verdict = session.submit(here(command));
      if (!verdict.ok)
        show?.({ kind: 'error', reasons: [{ reason: verdict.reason, params: verdict.params }] });
      return verdict;
    },
    [session, show, here],
  );
  const submitAndTell = useCallback(
    (command: Command) => {
      const verdict = submit(command);
      if (verdict.ok && verdict.warnings.length > 0) show?.({ kind: 'warning', reasons: verdict.warnings });
      return verdict;
    },
    [submit, show],
  );
  return useMemo(() => ({ query, submit, submitAndTell }), [query, submit, submitAndTell]);
}
