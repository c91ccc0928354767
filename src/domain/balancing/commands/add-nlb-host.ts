import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { NlbHostFields } from './nlb-support.ts';
import { goodHost, hostFields, mostNlbHosts, newHost, theNlb } from './nlb-support.ts';

export interface AddNlbHost extends NlbHostFields {
  readonly type: 'addNlbHost';
}

/** Adds a host to the NLB cluster. The host inherits the cluster's port rules and IP address (B-20). */
export const addNlbHost: CommandSpec<AddNlbHost> = {
  type: 'addNlbHost',
  schema: () => z.strictObject(hostFields),
  place: 'Network Load Balancing Manager ▸ cluster ▸ Add Host To Cluster',
  query: (world, command) =>
    judge([
      () => refuseIf(world.nlb === undefined, 'nlb.none'),
      () => refuseIf(theNlb(world).hosts.length >= mostNlbHosts, 'nlb.tooManyHosts', { most: mostNlbHosts }),
      () => goodHost(world, command, theNlb(world).address, theNlb(world).mask),
    ]),
  execute(tx, command) {
    const nlb = theNlb(tx.world);
    const host = newHost(tx.world, command);
    tx.setNlb({ ...nlb, hosts: [...nlb.hosts, host] });
    tx.emit('nlb.hostAdded', host.node, { nlb: nlb.name, node: command.node });
  },
};
