import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { addHostToCluster } from '../convergence.ts';
import type { NlbHostFields } from './nlb-support.ts';
import {
  buildNlbHostRecord,
  checkNewNlbHost,
  getNlbCluster,
  MAX_NLB_HOSTS,
  nlbHostSchemaFields,
} from './nlb-support.ts';

export interface AddNlbHost extends NlbHostFields {
  readonly type: 'addNlbHost';
}

/** Adds a host to the NLB cluster. The host inherits the cluster's port rules and IP address (B-20). */
export const addNlbHost: CommandSpec<AddNlbHost> = {
  type: 'addNlbHost',
  schema: () => z.strictObject(nlbHostSchemaFields),
  query: (world, command) =>
    runChecks([
      () => rejectIf(world.nlb === undefined, 'nlb.none'),
      () =>
        rejectIf(getNlbCluster(world).hosts.length >= MAX_NLB_HOSTS, 'nlb.tooManyHosts', {
          most: MAX_NLB_HOSTS,
        }),
      () => checkNewNlbHost(world, command, getNlbCluster(world).address, getNlbCluster(world).mask),
    ]),
  execute(tx, command) {
    const nlb = getNlbCluster(tx.world);
    const host = buildNlbHostRecord(tx.world, command);
    addHostToCluster(tx, nlb, host);
    tx.emit('nlb.hostAdded', host.node, { nlb: nlb.name, node: command.node });
  },
};
