import { createInterface } from 'node:readline';
import { runResetPasswordCommand } from './class-maintenance.ts';
import type { StorageOptions } from './class-storage.ts';
import type { Output } from './output.ts';

export const RESET_PROMPT =
  'If you have lost the password for admin, type reset in this window and press Enter.';

/** Resets the administrator's password on request. An instructor who double-clicked has no other command line. */
export async function offerPasswordReset(
  input: NodeJS.ReadableStream,
  options: StorageOptions,
  output: Output,
): Promise<void> {
  for await (const line of createInterface({ input, terminal: false }))
    if (line.trim().toLowerCase() === 'reset') await runResetPasswordCommand(options, output);
    else output.line(RESET_PROMPT);
}
