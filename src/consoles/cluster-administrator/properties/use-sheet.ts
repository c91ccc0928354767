import { useState } from 'react';
import type { Command } from '#domain';
import { reasonText } from '../../shared/reason-text.ts';
import type { Commands } from '../../shared/use-commands.tsx';

/** A property sheet's draft values and button handlers. */
export interface SheetControl<Draft> {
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

/**
 * Holds a property sheet's edits until the user clicks OK or Apply, and validates them against the engine.
 */
export function useSheet<Draft extends object>(
  initial: () => Draft,
  commandsOf: (draft: Draft) => readonly Command[],
  commands: Commands,
  onClose: () => void,
): SheetControl<Draft> {
  const [draft, setDraft] = useState(initial);
  const changes = commandsOf(draft);
  const refusal = changes.map((command) => reasonText(commands.query(command))).find((text) => text !== '');
  const apply = () => changes.every((command) => commands.submitAndTell(command).ok);
  return {
    draft,
    change: (part) => setDraft((before) => ({ ...before, ...part })),
    frame: {
      onOk: () => apply() && onClose(),
      onCancel: onClose,
      onApply: () => void apply(),
      canOk: refusal === undefined,
      canApply: changes.length > 0,
      blockedReason: refusal,
    },
  };
}
