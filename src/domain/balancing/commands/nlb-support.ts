import { z } from 'zod/mini';
import { isValidMask, isValidUnicastAddress, sameSubnet } from '../../core/addresses.ts';
import { type CheckResult, rejectIf } from '../../core/checks.ts';
import { nicId, portId } from '../../core/ids.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isAddressInUse } from '../../windows/address-conflicts.ts';
import { checkAddressesUnique } from '../../windows/commands/address-support.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { nicsOf } from '../../windows/computers.ts';
import type { BoundAddress, Nic } from '../../windows/world.ts';
import { findNlbHostByName, findRuleForPort } from '../hosts.ts';
import type { NlbCluster, NlbHost, NlbPortRule } from '../world.ts';

/** The maximum number of hosts, which is also the largest valid priority number (B-2, B-11). */
export const MAX_NLB_HOSTS = 32;

/** Schema fields for {@link NlbHostFields}. */
export const nlbHostSchemaFields = {
  node: z.string(),
  adapter: z.string(),
  priority: z.int(),
  initialState: z.enum(['started', 'stopped', 'suspended']),
  retainSuspended: z.optional(z.boolean()),
};

/** Schema for a list of port rules (B-13). */
export const portRulesSchema = z.array(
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
export function findNicForHostFields(world: World, { node: name, adapter }: NlbHostFields): Nic | undefined {
  const node = findNodeByName(world, name);
  const device = node === undefined ? undefined : world.entities.device[node.device];
  if (node === undefined || device === undefined) return undefined;
  return nicsOf(world, node).find(({ id }) => id === nicId(portId(device.name, adapter)));
}

/**
 * Checks that a computer can become an NLB host. It must be running, must not be a server cluster node
 * (L-59), and needs an unused host priority and a static IP address in the cluster's subnet (L-58).
 */
export function checkNewNlbHost(
  world: World,
  settings: NlbHostFields,
  address: string,
  mask: string,
): CheckResult {
  const { node, adapter, priority } = settings;
  const nic = findNicForHostFields(world, settings);
  const taken = world.nlb?.hosts.find((host) => host.priority === priority);
  return (
    checkNodeRunning(world, node) ??
    rejectIf(getNodeByName(world, node).clusterMember, 'nlb.clusterMember', { node }) ??
    rejectIf(findNlbHostByName(world, node) !== undefined, 'nlb.alreadyHost', { node }) ??
    rejectIf(nic === undefined, 'connection.unknown', { node, adapter }) ??
    rejectIf(nic?.address === '', 'nlb.noStaticAddress', { connection: nic?.name ?? '' }) ??
    rejectIf(!sameSubnet(nic?.address ?? '', address, mask), 'nlb.otherSubnet', {
      connection: nic?.name ?? '',
      address,
    }) ??
    rejectIf(priority < 1 || priority > MAX_NLB_HOSTS, 'nlb.priorityRange') ??
    rejectIf(taken !== undefined, 'nlb.priorityTaken', { priority })
  );
}

/** Checks that an NLB cluster IP address is valid and unused (L-58). */
export function checkNlbClusterAddress(world: World, address: string, mask: string): CheckResult {
  return (
    rejectIf(!isValidUnicastAddress(address), 'address.invalid', { address }) ??
    rejectIf(!isValidMask(mask), 'mask.invalid', { mask }) ??
    rejectIf(isAddressInUse(world, address), 'address.taken', { address, owner: '' })
  );
}

/**
 * Checks that additional cluster IP addresses are valid, distinct and unused. Addresses already assigned to
 * the NLB cluster do not count as conflicts.
 */
export function checkAdditionalNlbAddresses(
  world: World,
  first: string,
  moreAddresses: readonly BoundAddress[],
): CheckResult {
  for (const { address, mask } of moreAddresses) {
    const rejection = checkNlbClusterAddress(world, address, mask);
    if (rejection !== null) return rejection;
  }
  return checkAddressesUnique(first, moreAddresses);
}

/** Rejects invalid or overlapping port ranges, and affinity None for load-balanced UDP (B-13, B-16). */
export function checkPortRules(rules: readonly NlbPortRule[]): CheckResult {
  const overlap = rules.some((rule, index) =>
    rules.slice(index + 1).some((other) => rule.from <= other.to && other.from <= rule.to),
  );
  const hasInvalidRange = rules.some(({ from, to }) => from < 0 || to > 65_535 || from > to);
  const hasUdpWithoutAffinity = rules.some(
    ({ protocol, filtering, affinity }) =>
      protocol !== 'tcp' && filtering === 'multiple' && affinity === 'none',
  );
  return (
    rejectIf(hasInvalidRange, 'nlb.portRange') ??
    rejectIf(overlap, 'nlb.rulesOverlap') ??
    rejectIf(hasUdpWithoutAffinity, 'nlb.affinityForUdp')
  );
}

/** Checks that the computer is a host in the NLB cluster. */
export function checkNlbHostExists(world: World, node: string): CheckResult {
  return rejectIf(findNlbHostByName(world, node) === undefined, 'nlb.noHost', { node });
}

/** Checks that a port rule covers the port (B-12). */
export function checkPortHasRule(world: World, port: number): CheckResult {
  return rejectIf(findRuleForPort(getNlbCluster(world), port) === undefined, 'nlb.noRule', { port });
}

export function buildNlbHostRecord(world: World, settings: NlbHostFields): NlbHost {
  const nic = findNicForHostFields(world, settings);
  const { priority, initialState, retainSuspended } = settings;
  if (nic === undefined) throw new Error('Adapter not found. Validate the command first.');
  const host = { node: nic.node, nic: nic.id, priority, initialState };
  return retainSuspended === true ? { ...host, retainSuspended } : host;
}

/** Returns the NLB cluster. Throws if there is none, so call it only after validation. */
export function getNlbCluster(world: World): NlbCluster {
  if (world.nlb === undefined) throw new Error('NLB cluster not found. Validate the command first.');
  return world.nlb;
}
