import { z } from 'zod/mini';
import { isValidAddress, isValidMask, sameSubnet } from '../../core/addresses.ts';
import { type Refusal, refuseIf } from '../../core/checks.ts';
import { nicId, portId } from '../../core/ids.ts';
import { nodeNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { addressInUse } from '../../windows/address-conflicts.ts';
import { eachOnce } from '../../windows/commands/address-support.ts';
import { runningNode, theNode } from '../../windows/commands/computer-checks.ts';
import { nicsOf } from '../../windows/computers.ts';
import type { BoundAddress, Nic } from '../../windows/world.ts';
import { nlbHostNamed, ruleForPort } from '../hosts.ts';
import type { NlbCluster, NlbHost, NlbPortRule } from '../world.ts';

/** The maximum number of hosts, which is also the largest valid priority number (B-2, B-11). */
export const mostNlbHosts = 32;

/** Schema fields for {@link NlbHostFields}. */
export const hostFields = {
  node: z.string(),
  adapter: z.string(),
  priority: z.int(),
  initialState: z.enum(['started', 'stopped', 'suspended']),
  retainSuspended: z.optional(z.boolean()),
};

/** Schema for a list of port rules (B-13). */
export const portRules = z.array(
  z.strictObject({
    from: z.int(),
    to: z.int(),
    protocol: z.enum(['tcp', 'udp', 'both']),
    filtering: z.enum(['multiple', 'single', 'disabled']),
    affinity: z.enum(['none', 'single', 'classC']),
  }),
);

/** Settings for a new NLB host. `adapter` is a LAN port name, and `priority` is unique, from 1 to 32. */
export interface NlbHostFields {
  readonly node: string;
  readonly adapter: string;
  readonly priority: number;
  readonly initialState: NlbHost['initialState'];
  /** Whether a suspended host remains suspended after Windows restarts. Defaults to false. */
  readonly retainSuspended?: boolean;
}

/** Finds the network connection for the node and adapter named in a command. */
export function adapterOf(world: World, { node: name, adapter }: NlbHostFields): Nic | undefined {
  const node = nodeNamed(world, name);
  const device = node === undefined ? undefined : world.entities.device[node.device];
  if (node === undefined || device === undefined) return undefined;
  return nicsOf(world, node).find(({ id }) => id === nicId(portId(device.name, adapter)));
}

/**
 * Checks that a computer can become an NLB host. It must be running, must not be a server cluster node
 * (L-59), and needs an adapter with a static IP address (L-58).
 */
export function goodHost(world: World, choice: NlbHostFields, address: string, mask: string): Refusal {
  const { node, adapter, priority } = choice;
  const nic = adapterOf(world, choice);
  const taken = world.nlb?.hosts.find((host) => host.priority === priority);
  return (
    runningNode(world, node) ??
    refuseIf(theNode(world, node).clusterMember, 'nlb.clusterMember', { node }) ??
    refuseIf(nlbHostNamed(world, node) !== undefined, 'nlb.alreadyHost', { node }) ??
    refuseIf(nic === undefined, 'connection.unknown', { node, adapter }) ??
    refuseIf(nic?.address === '', 'nlb.noStaticAddress', { connection: nic?.name ?? '' }) ??
    refuseIf(!sameSubnet(nic?.address ?? '', address, mask), 'nlb.otherSubnet', {
      connection: nic?.name ?? '',
      address,
    }) ??
    refuseIf(priority < 1 || priority > mostNlbHosts, 'nlb.priorityRange') ??
    refuseIf(taken !== undefined, 'nlb.priorityTaken', { priority })
  );
}

/** Checks that an NLB cluster IP address is valid and unused (L-58). */
export function goodClusterAddress(world: World, address: string, mask: string): Refusal {
  return (
    refuseIf(!isValidAddress(address), 'address.invalid', { address }) ??
    refuseIf(!isValidMask(mask), 'mask.invalid', { mask }) ??
    refuseIf(addressInUse(world, address), 'address.taken', { address, owner: '' })
  );
}

/**
 * Checks that additional cluster IP addresses are valid, distinct and unused. Addresses already assigned to
 * the NLB cluster do not count as conflicts.
 */
export function goodMoreAddresses(
  world: World,
  first: string,
  moreAddresses: readonly BoundAddress[],
): Refusal {
  for (const { address, mask } of moreAddresses) {
    const refusal = goodClusterAddress(world, address, mask);
    if (refusal !== null) return refusal;
  }
  return eachOnce(first, moreAddresses);
}

/** Rejects invalid or overlapping port ranges, and affinity None for load-balanced UDP (B-13, B-16). */
export function goodPortRules(rules: readonly NlbPortRule[]): Refusal {
  const overlap = rules.some((rule, index) =>
    rules.slice(index + 1).some((other) => rule.from <= other.to && other.from <= rule.to),
  );
  const wrong = rules.some(({ from, to }) => from < 0 || to > 65_535 || from > to);
  const split = rules.some(
    ({ protocol, filtering, affinity }) =>
      protocol !== 'tcp' && filtering === 'multiple' && affinity === 'none',
  );
  return (
    refuseIf(wrong, 'nlb.portRange') ??
    refuseIf(overlap, 'nlb.rulesOverlap') ??
    refuseIf(split, 'nlb.affinityForUdp')
  );
}

/** Checks that the computer is a host in the NLB cluster. */
export function knownHost(world: World, node: string): Refusal {
  return refuseIf(nlbHostNamed(world, node) === undefined, 'nlb.noHost', { node });
}

/** Checks that a port rule covers the port (B-12). */
export function coveredPort(world: World, port: number): Refusal {
  return refuseIf(ruleForPort(theNlb(world), port) === undefined, 'nlb.noRule', { port });
}

/** Builds a host record in its configured initial state. */
export function newHost(world: World, choice: NlbHostFields): NlbHost {
  const nic = adapterOf(world, choice);
  const { priority, initialState, retainSuspended } = choice;
  if (nic === undefined) throw new Error('Adapter not found. Validate the command first.');
  const host = { node: nic.node, nic: nic.id, priority, initialState, state: initialState, wentDown: false };
  return retainSuspended === true ? { ...host, retainSuspended } : host;
}

/** Returns the NLB cluster. Throws if there is none, so call it only after validation. */
export function theNlb(world: World): NlbCluster {
  if (world.nlb === undefined) throw new Error('NLB cluster not found. Validate the command first.');
  return world.nlb;
}
