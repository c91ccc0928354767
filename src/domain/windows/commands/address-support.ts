import { z } from 'zod/mini';
import { type Refusal, refuseIf } from '../../core/checks.ts';
import type { BoundAddress } from '../world.ts';

/** Returns the schema for a list of additional IP addresses and subnet masks. */
export const boundAddresses = () => z.array(z.strictObject({ address: z.string(), mask: z.string() }));

/** Checks that the primary and additional IP addresses contain no duplicates. */
export function eachOnce(first: string, more: readonly BoundAddress[]): Refusal {
  const all = [first, ...more.map(({ address }) => address)];
  const twice = all.find((address, index) => all.indexOf(address) !== index);
  return refuseIf(twice !== undefined, 'address.twice', { address: twice ?? '' });
}
