import { isShift } from '#domain/selectors';
import type { CompiledLevel } from '#levels';
import { instantiateLevel } from './instantiate-level.ts';

/** Whether a seed gives a shift two incidents of the same kind. A transient fault is not an incident. */
export function hasRepeatedIncident(level: CompiledLevel, seed: number): boolean {
  if (!isShift(level.setup)) return false;
  const kinds = instantiateLevel(level, seed).setup.faults.flatMap(({ faultKind, flapping }) =>
    flapping ? [] : faultKind,
  );
  return new Set(kinds).size < kinds.length;
}
