import {
  findNetworkByName,
  findNlbHostByName,
  hostTrafficShare,
  networkAddress,
  nlbHostStatus,
  type World,
} from '#domain';
import type { ExpectationCheckResult } from './hardware.ts';
import type { Expectation } from './scenario-schema.ts';

/** Converts a share to a fraction. Values up to 1 are already fractions, and larger ones are percentages. */
const toFraction = (number: number): number => (number > 1 ? number / 100 : number);

/** The tolerance for comparing traffic shares, which absorbs floating-point error. */
const EPSILON = 1e-9;

/**
 * Checks a host's status in NLB Manager and its share of new connections (B-8, B-28a). The port defaults to
 * the start of the first port rule.
 */
export function checkNlbHost(
  world: World,
  { nlbHost: name = '', port, ...expected }: Expectation,
): ExpectationCheckResult {
  const { nlb } = world;
  const host = findNlbHostByName(world, name);
  if (nlb === undefined || host === undefined) return `NLB host ${name} does not exist`;
  const status = nlbHostStatus(world, nlb, host);
  const state = `${status.slice(0, 1).toUpperCase()}${status.slice(1)}`;
  const { state: wanted, stateNot, share } = expected;
  if ((wanted !== undefined && wanted !== state) || stateNot === state) return `host ${name} is ${state}`;
  const targetPort = port ?? nlb.rules[0]?.from ?? 0;
  const actualShare = hostTrafficShare(world, nlb, host, targetPort);
  const { atLeast = 0, atMost = 1 } = share ?? {};
  const matches = actualShare >= toFraction(atLeast) - EPSILON && actualShare <= toFraction(atMost) + EPSILON;
  return matches
    ? null
    : `host ${name} handles ${Math.round(actualShare * 100)}% of the traffic on port ${targetPort}`;
}

/** Whether the NLB cluster is on this network. Without a server cluster, only the heartbeat network is another one. */
export function isNlbNetwork(world: World, name: string): boolean {
  const { nlb } = world;
  const network = findNetworkByName(world, name);
  if (nlb === undefined) return false;
  return network === undefined
    ? name !== 'private'
    : network.subnet === networkAddress(nlb.address, nlb.mask);
}
