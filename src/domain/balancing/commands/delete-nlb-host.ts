import { NLB_CHART_ID, nlbHostChartId } from '../../core/charts.ts';
import { assertDefined, rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findNlbHostByName } from '../hosts.ts';
import { checkNlbHostExists, getNlbCluster } from './nlb-support.ts';

export interface DeleteNlbHost {
  readonly type: 'deleteNlbHost';
  readonly node: string;
}

/** Unbinds NLB from a host. Removing the last host deletes the cluster. */
export const deleteNlbHost: CommandSpec<DeleteNlbHost> = {
  type: 'deleteNlbHost',
  schema: () => singleNameCommandSchema('node'),
  query: (world, { node }) =>
    runChecks([() => rejectIf(world.nlb === undefined, 'nlb.none'), () => checkNlbHostExists(world, node)]),
  execute(tx, { node }) {
    const nlb = getNlbCluster(tx.world);
    const host = assertDefined(findNlbHostByName(tx.world, node));
    const hosts = nlb.hosts.filter((other) => other !== host);
    tx.setChart(nlbHostChartId(host.node), null);
    tx.emit('nlb.hostRemoved', host.node, { nlb: nlb.name, node });
    if (hosts.length === 0) tx.setChart(NLB_CHART_ID, null);
    tx.setNlb(hosts.length === 0 ? undefined : { ...nlb, hosts });
  },
};
