import { nlbHostNamed, nlbStatus, shareOfHost, type World } from '#domain';
import type { Mismatch } from './hardware.ts';
import type { Expectation } from './scenario-schema.ts';

/** Values up to 1 are fractions. Larger values are percentages. */
const part = (number: number): number => (number > 1 ? number / 100 : number);

/** Allows for floating-point error in shares such as one third. */
const slack = 1e-9;

/**
 * Checks a host's status in NLB Manager and its share of new connections (B-8, B-28a). The port defaults to
 * the start of the first port rule.
 */
export function lookAtNlbHost(
  world: World,
  { nlbHost: name = '', port, ...expected }: Expectation,
): Mismatch {
  const { nlb } = world;
  const host = nlbHostNamed(world, name);
  if (nlb === undefined || host === undefined) return `NLB host ${name} does not exist`;
  const status = nlbStatus(world, nlb, host);
  const state = `${status.slice(0, 1).toUpperCase()}${status.slice(1)}`;
  const { state: wanted, stateNot, share } = expected;
  if ((wanted !== undefined && wanted !== state) || stateNot === state) return `host ${name} is ${state}`;
  const asked = port ?? nlb.rules[0]?.from ?? 0;
  const takes = shareOfHost(world, nlb, host, asked);
  const { atLeast = 0, atMost = 1 } = share ?? {};
  const isRight = takes >= part(atLeast) - slack && takes <= part(atMost) + slack;
  return isRight ? null : `host ${name} handles ${Math.round(takes * 100)}% of the traffic on port ${asked}`;
}
