import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { boundAddresses } from '../../windows/commands/address-support.ts';
import type { BoundAddress } from '../../windows/world.ts';
import type { NlbMode, NlbPortRule } from '../world.ts';
import type { NlbHostFields } from './nlb-support.ts';
import {
  goodClusterAddress,
  goodHost,
  goodMoreAddresses,
  goodPortRules,
  hostFields,
  newHost,
  portRules,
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
      moreAddresses: z.optional(boundAddresses()),
      mode: z.enum(['unicast', 'multicast', 'igmp']),
      rules: portRules,
      ...hostFields,
    }),
  place: 'Network Load Balancing Manager ▸ Cluster ▸ New',
  query: (world, command) =>
    judge([
      () => refuseIf(world.nlb !== undefined, 'nlb.exists', { nlb: world.nlb?.name ?? '' }),
      () => goodClusterAddress(world, command.address, command.mask),
      () => goodMoreAddresses(world, command.address, command.moreAddresses ?? []),
      () =>
        refuseIf(!/^[a-z0-9-]+(\.[a-z0-9-]+)+$/i.test(command.name), 'nlb.nameNotFull', {
          name: command.name,
        }),
      () => goodPortRules(command.rules),
      () => goodHost(world, command, command.address, command.mask),
    ]),
  execute(tx, command) {
    const { name, address, mask, mode, rules, moreAddresses = [] } = command;
    const host = newHost(tx.world, command);
    const more = moreAddresses.length === 0 ? {} : { moreAddresses };
    const agreed = { map: [], aim: [], phase: 'converged' as const };
    tx.setNlb({ name, address, mask, ...more, mode, rules, hosts: [host], ...agreed });
    tx.emit('nlb.created', name, { nlb: name, address });
    tx.emit('nlb.hostAdded', host.node, { nlb: name, node: command.node });
  },
};
