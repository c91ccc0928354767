import { invariant } from '#kernel';
import { groupMachineSpec } from '../cluster/groups/group-actions.ts';
import { clusterServiceMachineSpec } from '../cluster/membership/cluster-service-actions.ts';
import { interfaceMachineSpec } from '../cluster/membership/interface-actions.ts';
import { membershipMachineSpec } from '../cluster/membership/membership-actions.ts';
import { quorumMachineSpec } from '../cluster/membership/quorum-actions.ts';
import { resourceMachineSpec } from '../cluster/resources/resource-actions.ts';
import type { MachineSpec } from '../core/machine-spec.ts';
import { computerMachineSpec, linkMachineSpec, powerMachineSpec } from '../windows/computer-actions.ts';

/** All state machine specs, keyed by machine ID. */
export const machineSpecs: Readonly<Record<string, MachineSpec>> = {
  clusterService: clusterServiceMachineSpec,
  computer: computerMachineSpec,
  group: groupMachineSpec,
  interface: interfaceMachineSpec,
  link: linkMachineSpec,
  membership: membershipMachineSpec,
  power: powerMachineSpec,
  quorum: quorumMachineSpec,
  resource: resourceMachineSpec,
};

/** Returns the spec of the machine with this ID. */
export function getMachineSpec(machine: string): MachineSpec {
  const spec = machineSpecs[machine];
  invariant(spec !== undefined, `unknown state machine ${machine}`);
  return spec;
}
