import type { PromptMessageParams, PromptOutputText } from '../prompt-types.ts';
import { messageLine } from '../responses.ts';
import type { DatabaseMessageName } from '../text-keys.ts';

/** Creates an output line from the `prompt-database` namespace. */
export function databaseLine(name: DatabaseMessageName, params: PromptMessageParams = {}): PromptOutputText {
  return messageLine(`prompt-database:${name}`, params);
}
