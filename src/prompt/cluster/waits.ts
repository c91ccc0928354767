import type { World } from '#domain';
import type { PromptWait } from '../prompt-types.ts';
import { getOptionValue, hasOption, type SubcommandCall } from './options.ts';

/** The default timeout for `/moveto` when `/wait` is not specified (C-8). */
export const DEFAULT_MOVE_WAIT_MS = 20_000;

/**
 * Interprets `/wait[:seconds]`. A bare `/wait` has no timeout. Without the option, the timeout is
 * `defaultMs`, and only `/moveto` has one (C-8).
 */
export function parseWaitOption(
  call: SubcommandCall,
  done: (world: World) => boolean,
  defaultMs: number | null = null,
): { readonly wait: PromptWait; readonly waitWasAsked: boolean } {
  if (!hasOption(call, 'wait')) return { wait: { timeoutMs: defaultMs, done }, waitWasAsked: false };
  const seconds = getOptionValue(call, 'wait');
  return {
    wait: { timeoutMs: seconds === undefined ? null : Number(seconds) * 1000, done },
    waitWasAsked: true,
  };
}
