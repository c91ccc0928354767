import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { additionalAddressesSchema } from '../../windows/commands/address-support.ts';
import type { BoundAddress } from '../../windows/world.ts';
import { addHostToCluster } from '../convergence.ts';
import type { NlbMode, NlbPortRule } from '../world.ts';
import type { NlbHostFields } from './nlb-support.ts';
import {
  buildNlbHostRecord,
  checkAdditionalNlbAddresses,
  checkNewNlbHost,
  checkNlbClusterAddress,
  checkPortRules,
  nlbHostSchemaFields,
  portRulesSchema,
} from './nlb-support.ts';

export interface CreateNlbCluster extends NlbHostFields {
  readonly type: 'createNlbCluster';
  /** Full Internet name. */
  readonly name: string;
  readonly address: string;
  readonly mask: string;
  /** Additional cluster IP addresses, if any. */
  readonly moreAddresses?: BoundAddress[];
  readonly mode: NlbMode;
  readonly rules: NlbPortRule[];
}

/** Creates an NLB cluster with its first host. */
export const createNlbCluster: CommandSpec<CreateNlbCluster> = {
  type: 'createNlbCluster',
  schema: () =>
    z.strictObject({
      name: z.string(),
      address: z.string(),
      mask: z.string(),
      moreAddresses: z.optional(additionalAddressesSchema()),
      mode: z.enum(['unicast', 'multicast', 'igmp']),
      rules: portRulesSchema,
      ...nlbHostSchemaFields,
    }),
  query: (world, command) =>
    runChecks([
      () => rejectIf(world.nlb !== undefined, 'nlb.exists', { nlb: world.nlb?.name ?? '' }),
      () => checkNlbClusterAddress(world, command.address, command.mask),
      () => checkAdditionalNlbAddresses(world, command.address, command.moreAddresses ?? []),
      () =>
        rejectIf(!/^[a-z0-9-]+(\.[a-z0-9-]+)+$/i.test(command.name), 'nlb.nameNotFull', {
          name: command.name,
        }),
      () => checkPortRules(command.rules),
      () => checkNewNlbHost(world, command, command.address, command.mask),
    ]),
  execute(tx, command) {
    const { name, address, mask, mode, rules, moreAddresses = [] } = command;
    const host = buildNlbHostRecord(tx.world, command);
    const more = moreAddresses.length === 0 ? {} : { moreAddresses };
    const membership = { hosts: [], map: [], aim: [], isSplit: false };
    addHostToCluster(tx, { name, address, mask, ...more, mode, rules, ...membership }, host);
    tx.emit('nlb.created', name, { nlb: name, address });
    tx.emit('nlb.hostAdded', host.node, { nlb: name, node: command.node });
  },
};
