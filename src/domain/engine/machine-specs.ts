import { invariant } from '#kernel';
import type { MachineSpec } from '../core/machine-spec.ts';
import { mergeSubjects } from './subjects.ts';

/** All state machine specs, keyed by machine ID. */
export const machineSpecs: Readonly<Record<string, MachineSpec>> = mergeSubjects('machines');

/** Returns the spec of the machine with this ID. */
export function getMachineSpec(machine: string): MachineSpec {
  const spec = machineSpecs[machine];
  invariant(spec !== undefined, `unknown state machine ${machine}`);
  return spec;
}
