import type { Command } from '#domain';
import { getRejectionMessage } from './reason-text.ts';
import type { CommandRunner } from './use-commands.tsx';

/** The commands that save a dialog's input, and how to validate them. */
export interface Submission {
  readonly commands: CommandRunner;
  /** The commands to submit, in order. The list is empty if there is nothing to save. */
  readonly changes: readonly Command[];
  /**
   * When the engine validates the changes. With `live` (the default), a rejection disables OK. With
   * `onSubmit`, OK stays enabled and the rejection appears in a message box.
   */
  readonly validation?: 'live' | 'onSubmit';
  /** A message about invalid input. Unless it is empty, it disables OK. */
  readonly problem?: string;
  /** Whether the warnings of an accepted command appear in a message box. */
  readonly showsWarnings?: boolean;
}

/** Returns why the changes cannot be submitted, or an empty string if they can. */
export function getBlockedReason({
  commands,
  changes,
  validation = 'live',
  problem = '',
}: Submission): string {
  if (problem !== '' || validation === 'onSubmit') return problem;
  const rejection = changes.map((command) => commands.query(command)).find(({ ok }) => !ok);
  return rejection === undefined ? '' : getRejectionMessage(rejection);
}

/** Submits the changes in order, stopping at the first rejection. Returns whether all were accepted. */
export function submitChanges({ commands, changes, showsWarnings = false }: Submission): boolean {
  const submit = showsWarnings ? commands.submitAndWarn : commands.submit;
  return changes.every((command) => submit(command).ok);
}
