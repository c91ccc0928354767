import type { NlbCluster, NlbHost, World } from '#domain';
import type { NlbHostStatus } from '#domain/selectors';
import { areHostsSeparated, findNodeByName, nlbHostStatus } from '#domain/selectors';

/** A host's response to NLB Manager. */
export interface HostStatusReport {
  readonly status: NlbHostStatus;
  /** The names of the hosts in this host's convergence. Empty unless the host has converged. */
  readonly members: readonly string[];
}

/** Whether a network partition separates a host from the computer that runs NLB Manager (J-16). */
export function isHostSeparatedFrom(world: World, host: string, from: string): boolean {
  const [a, b] = [host, from].map((name) => findNodeByName(world, name)?.id);
  const { nlb } = world;
  return nlb !== undefined && a !== undefined && b !== undefined && areHostsSeparated(world, nlb, a, b);
}

/** Returns a host's status as seen from a computer. Each side of a partition converges separately (J-16). */
export function getHostStatusReport(
  world: World,
  nlb: NlbCluster,
  host: NlbHost,
  from: string,
): HostStatusReport {
  const getName = (node: NlbHost['node']): string => world.entities.node[node]?.name ?? '';
  const isSeparated = isHostSeparatedFrom(world, getName(host.node), from);
  const status = isSeparated ? 'unreachable' : nlbHostStatus(world, nlb, host);
  const side = nlb.map.filter((other) => !areHostsSeparated(world, nlb, host.node, other));
  return { status, members: status === 'converged' ? side.map(getName) : [] };
}
