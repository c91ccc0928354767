import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { additionalAddressesSchema } from '../../windows/commands/address-support.ts';
import type { BoundAddress } from '../../windows/world.ts';
import { checkAdditionalNlbAddresses, getNlbCluster } from './nlb-support.ts';

export interface SetNlbAddresses {
  readonly type: 'setNlbAddresses';
  /** All cluster IP addresses other than the primary address. */
  readonly moreAddresses: BoundAddress[];
}

/** Replaces the NLB cluster's additional IP addresses. */
export const setNlbAddresses: CommandSpec<SetNlbAddresses> = {
  type: 'setNlbAddresses',
  schema: () => z.strictObject({ moreAddresses: additionalAddressesSchema() }),
  query: (world, { moreAddresses }) =>
    runChecks([
      () => rejectIf(world.nlb === undefined, 'nlb.none'),
      () => checkAdditionalNlbAddresses(world, getNlbCluster(world).address, moreAddresses),
    ]),
  execute(tx, { moreAddresses }) {
    const { moreAddresses: _before, ...nlb } = getNlbCluster(tx.world);
    tx.setNlb(moreAddresses.length === 0 ? nlb : { ...nlb, moreAddresses });
    tx.emit('nlb.addressesChanged', nlb.name, { nlb: nlb.name, addresses: moreAddresses.length + 1 });
  },
};
