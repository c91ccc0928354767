import { z } from 'zod/mini';
import { type Refusal, refuseIf } from '../../core/checks.ts';
import type { BoundAddress } from '../world.ts';

/** Schema of further addresses. */
export const boundAddresses = () => z.array(z.strictObject({ address: z.string(), mask: z.string() }));

/** No address stands in the list twice, the first one included. */
export function eachOnce(first: string, more: readonly BoundAddress[]): Refusal {
  const all = [first, ...more.map(({ address }) => address)];
  const twice = all.find((address, index) => all.indexOf(address) !== index);
  return refuseIf(twice !== undefined, 'address.twice', { address: twice ?? '' });
}
