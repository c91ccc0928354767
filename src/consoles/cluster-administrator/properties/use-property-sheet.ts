import { useState } from 'react';
import type { Command } from '#domain';
import { getRejectionMessage } from '../../shared/reason-text.ts';
import type { CommandRunner } from '../../shared/use-commands.tsx';

/** A property sheet's draft values and button handlers. */
export interface PropertySheetState<Draft> {
  readonly draft: Draft;
  readonly change: (part: Partial<Draft>) => void;
  /** Props to spread onto `PropertySheet`. */
  readonly frame: {
    readonly onOk: () => void;
    readonly onCancel: () => void;
    readonly onApply: () => void;
    readonly canOk: boolean;
    readonly canApply: boolean;
    readonly blockedReason: string | undefined;
  };
}

/** Holds a property sheet's edits, validates them against the engine, and submits them on OK or Apply. */
export function usePropertySheet<Draft extends object>(
  initial: () => Draft,
  commandsOf: (draft: Draft) => readonly Command[],
  commands: CommandRunner,
  onClose: () => void,
): PropertySheetState<Draft> {
  const [draft, setDraft] = useState(initial);
  const changes = commandsOf(draft);
  const rejection = changes
    .map((command) => getRejectionMessage(commands.query(command)))
    .find((text) => text !== '');
  const apply = () => changes.every((command) => commands.submitAndWarn(command).ok);
  return {
    draft,
    change: (part) => setDraft((before) => ({ ...before, ...part })),
    frame: {
      onOk: () => apply() && onClose(),
      onCancel: onClose,
      onApply: () => void apply(),
      canOk: rejection === undefined,
      canApply: changes.length > 0,
      blockedReason: rejection,
    },
  };
}
