import { z } from 'zod/mini';
import { type CheckResult, rejectIf } from '../../core/checks.ts';
import type { BoundAddress } from '../world.ts';

/** Returns the schema for a list of additional IP addresses and subnet masks. */
export const additionalAddressesSchema = () =>
  z.array(z.strictObject({ address: z.string(), mask: z.string() }));

/** Checks that the primary and additional IP addresses contain no duplicates. */
export function checkAddressesUnique(primary: string, additional: readonly BoundAddress[]): CheckResult {
  const all = [primary, ...additional.map(({ address }) => address)];
  const duplicate = all.find((address, index) => all.indexOf(address) !== index);
  return rejectIf(duplicate !== undefined, 'address.twice', { address: duplicate ?? '' });
}
