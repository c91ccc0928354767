import { isShift } from '#domain/selectors';
import type { CompiledLevel } from '#levels';
import { drawVariants } from './instantiate-level.ts';

/**
 * Whether a seed gives a shift two incidents of the same kind. A transient fault is not an incident, and the
 * faults of one variant were chosen to go together.
 */
export function hasRepeatedIncident({ setup, twists = [] }: CompiledLevel, seed: number): boolean {
  if (!isShift(setup)) return false;
  const kinds = [setup, ...drawVariants(twists, seed)].flatMap(({ faults }) => [
    ...new Set(faults.flatMap(({ faultKind, flapping }) => (flapping ? [] : faultKind))),
  ]);
  return new Set(kinds).size < kinds.length;
}
