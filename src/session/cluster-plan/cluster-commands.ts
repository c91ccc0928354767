import type { Command, CommandOf } from '#domain';
import type { DescribedCluster } from '#levels';
import type { ClusterPlan, PlannedNode } from './cluster-plan.ts';
import { listExchangeClusterCommands } from './exchange-commands.ts';
import { listFileClusterCommands } from './file-server-commands.ts';
import { formatDisk, listVolumes } from './shared-disks.ts';

const buildCluster = { '2003': listExchangeClusterCommands, current: listFileClusterCommands };

/** Returns the commands that build the plan's clusters, in the order that an administrator would use. */
export function listClusterCommands(plan: ClusterPlan): readonly Command[] {
  const [first] = plan.nodes;
  if (first === undefined) return [];
  return [
    ...plan.nodes.flatMap((node) => configureNetworks(plan, node)),
    ...listVolumes(plan).flatMap(({ letter, label }, index) =>
      formatDisk(first.name, index + 1, letter, label),
    ),
    ...buildCluster[plan.generation](plan, first),
    ...plan.frontEnds.flatMap((host, index) => addNlbHost(plan, host, index)),
  ];
}

type Connection = Pick<CommandOf<'configureConnection'>, 'node' | 'adapter' | 'name' | 'address' | 'mask'>;

/** Configures a connection to the clients' network. Every domain controller is also a DNS server. */
export const configurePublicConnection = (
  { controllers, gateway, subnet }: DescribedCluster,
  connection: Omit<Connection, 'mask'>,
): Command => ({
  type: 'configureConnection',
  ...connection,
  mask: subnet.mask,
  gateway,
  dns: controllers.map(({ address }) => address),
  registerInDns: true,
  netbios: true,
});

/** Configures a connection for heartbeats or storage (W-28 to W-33). */
export const configurePrivateConnection = (connection: Connection): Command => ({
  type: 'configureConnection',
  ...connection,
  gateway: '',
  dns: [],
  registerInDns: false,
  netbios: false,
});

function configureNetworks(plan: ClusterPlan, planned: PlannedNode): readonly Command[] {
  const { name: node, address, heartbeatAddress, publicAdapters, privateAdapter: adapter } = planned;
  const commands = [
    configurePublicConnection(plan, { node, adapter: publicAdapters[0] ?? '', name: 'Public', address }),
  ];
  if (publicAdapters.length > 1)
    commands.push({ type: 'teamAdapters', node, adapters: [...publicAdapters], name: 'Public' });
  if (adapter !== undefined && plan.heartbeat !== null)
    commands.push(
      configurePrivateConnection({
        node,
        adapter,
        name: 'Private',
        address: heartbeatAddress,
        mask: plan.heartbeat.mask,
      }),
    );
  return commands;
}

/** Adds a front-end server to the NLB cluster. The first host creates the cluster (B-15, B-20). */
function addNlbHost(
  plan: ClusterPlan,
  { name: node, address, adapter }: ClusterPlan['frontEnds'][number],
  index: number,
): readonly Command[] {
  const host = { node, adapter, priority: index + 1, initialState: 'started' } as const;
  const rule = { protocol: 'tcp', filtering: 'multiple', affinity: 'single' } as const;
  const rules = [80, 443].map((port) => ({ from: port, to: port, ...rule }));
  return [
    configurePublicConnection(plan, { node, adapter, name: 'Public', address }),
    index === 0 && plan.nlb !== null
      ? { type: 'createNlbCluster', ...plan.nlb, mask: plan.subnet.mask, mode: 'unicast', rules, ...host }
      : { type: 'addNlbHost', ...host },
  ];
}
