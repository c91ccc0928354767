import type { World } from '#domain';
import type { PromptWait } from '../prompt-types.ts';
import { has, type ObjectCall, valueFor } from './options.ts';

/** The default timeout for `/moveto` when `/wait` is not specified (C-8). */
export const moveWaitMs = 20_000;

/**
 * Interprets `/wait[:seconds]`. A bare `/wait` has no timeout. Without the option, the timeout is
 * `defaultMs`, where 0 means no wait.
 */
export function waitFor(
  call: ObjectCall,
  done: (world: World) => boolean,
  usualMs = 0,
): { readonly wait: PromptWait | null; readonly waitWasAsked: boolean } {
  if (!has(call, 'wait'))
    return { wait: usualMs === 0 ? null : { timeoutMs: usualMs, done }, waitWasAsked: false };
  const seconds = valueFor(call, 'wait');
  return {
    wait: { timeoutMs: seconds === undefined ? null : Number(seconds) * 1000, done },
    waitWasAsked: true,
  };
}
