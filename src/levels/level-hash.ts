import { hashOf } from '#kernel';
import type { CompiledLevel } from './compiled-level.ts';

/** Hashes the parts of a level that determine a run. Its texts and solution are not included. */
export function levelHashOf({
  setup,
  horizonMs,
  past,
  twists,
}: Pick<CompiledLevel, 'setup' | 'horizonMs' | 'past' | 'twists'>): string {
  return hashOf({ setup, horizonMs, past, twists });
}
