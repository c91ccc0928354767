import { invariant } from '#kernel';
import { groupSpec } from '../cluster/groups/group-actions.ts';
import { clusterServiceSpec } from '../cluster/membership/cluster-service-actions.ts';
import { interfaceSpec } from '../cluster/membership/interface-actions.ts';
import { membershipSpec } from '../cluster/membership/membership-actions.ts';
import { quorumSpec } from '../cluster/membership/quorum-actions.ts';
import { resourceSpec } from '../cluster/resources/resource-actions.ts';
import type { MachineSpec } from '../core/machine-spec.ts';
import { computerSpec, linkSpec, powerSpec } from '../windows/computer-actions.ts';

/** All state machine specs, keyed by machine ID. */
export const machineSpecs: Readonly<Record<string, MachineSpec>> = {
  clusterService: clusterServiceSpec,
  computer: computerSpec,
  group: groupSpec,
  interface: interfaceSpec,
  link: linkSpec,
  membership: membershipSpec,
  power: powerSpec,
  quorum: quorumSpec,
  resource: resourceSpec,
};

/** Returns the spec of the machine with this ID. */
export function machineSpecOf(machine: string): MachineSpec {
  const spec = machineSpecs[machine];
  invariant(spec !== undefined, `unknown state machine ${machine}`);
  return spec;
}
