import type { World } from '#domain';
import type { PromptWait } from '../prompt-types.ts';
import { getOptionValue, hasOption, type SubcommandCall } from './options.ts';

/** The default timeout for `/moveto` when `/wait` is not specified (C-8). */
export const DEFAULT_MOVE_WAIT_MS = 20_000;

/**
 * Interprets `/wait[:seconds]`. A bare `/wait` has no timeout. Without the option, the timeout is
 * `defaultMs`, where 0 means no wait.
 */
export function parseWaitOption(
  call: SubcommandCall,
  done: (world: World) => boolean,
  defaultMs = 0,
): { readonly wait: PromptWait | null; readonly waitWasAsked: boolean } {
  if (!hasOption(call, 'wait'))
    return { wait: defaultMs === 0 ? null : { timeoutMs: defaultMs, done }, waitWasAsked: false };
  const seconds = getOptionValue(call, 'wait');
  return {
    wait: { timeoutMs: seconds === undefined ? null : Number(seconds) * 1000, done },
    waitWasAsked: true,
  };
}
