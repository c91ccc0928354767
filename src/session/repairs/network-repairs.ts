import {
  type Command,
  type CommandOf,
  getRemedyCommands,
  type Nic,
  type WeaknessId,
  type World,
} from '#domain';
import {
  findNameResource,
  findNetworkByName,
  findNicOnNetwork,
  findNlbHostByName,
  findNodeByName,
  listClusterNodes,
  listNameAddresses,
  nicsOf,
  OWA_PORT,
  portsOfNic,
  rows,
} from '#domain/selectors';
import { reconnect, restoreCabling } from './cable-repairs.ts';
import { getHostOfEvs, issue, type Repair, send } from './procedure.ts';

const toAdapter = (port: string): string => port.slice(port.indexOf('/') + 1);

/** Returns the command that gives a connection these settings, and keeps its others. */
export function configure(world: World, nic: Nic, settings: Partial<Nic>): CommandOf<'configureConnection'> {
  const { name, address, mask, gateway, dns, registerInDns, netbios } = { ...nic, ...settings };
  const node = world.entities.node[nic.node]?.name ?? '';
  const adapter = toAdapter(nic.port);
  return {
    type: 'configureConnection',
    node,
    adapter,
    name,
    address,
    mask,
    gateway,
    dns: [...dns],
    registerInDns,
    netbios,
  };
}

export function listConnections(world: World, name: string): readonly Nic[] {
  const node = findNodeByName(world, name);
  return node === undefined ? [] : nicsOf(world, node);
}

const connectAdapter: Repair = (world, port) => {
  const nic = rows(world, 'nic').find((one) => one.disabled && portsOfNic(one).some((id) => id === port));
  const node = world.entities.node[nic?.node ?? 'node:']?.name;
  return node === undefined
    ? reconnect(world, port)
    : issue(world, { type: 'setConnectionEnabled', node, adapter: toAdapter(port), enabled: true });
};

/** Returns the addresses and cables of a network to what they were at the start. */
const restoreNetwork: Repair = function* (world, name, start) {
  const network = findNetworkByName(start, name);
  let latest = world;
  for (const { id } of listClusterNodes(start)) {
    const was = network && findNicOnNetwork(start, id, network);
    const nic = was && world.entities.nic[was.id];
    if (was === undefined || nic === undefined) continue;
    if (nic.address !== was.address || nic.mask !== was.mask) latest = yield configure(world, nic, was);
    latest = yield* restoreCabling(latest, start, [nic.port]);
  }
  return latest;
};

const clearPrivateRoutes: Repair = (world, node) =>
  issue(
    world,
    ...rows(world, 'network').flatMap((network) => {
      const id = findNodeByName(world, node)?.id ?? 'node:';
      const nic = network.role === 'internal' ? findNicOnNetwork(world, id, network) : undefined;
      return nic === undefined ? [] : configure(world, nic, { gateway: '', dns: [], registerInDns: false });
    }),
  );

const changeRules = (change: Partial<CommandOf<'setNlbPortRules'>['rules'][number]>): Repair =>
  send(({ nlb }) => ({
    type: 'setNlbPortRules',
    rules: (nlb?.rules ?? []).map((rule) =>
      rule.from <= OWA_PORT && OWA_PORT <= rule.to ? { ...rule, ...change } : rule,
    ),
  }));

export const networkRepairs = {
  heartbeatsOff: (world, subject) =>
    issue(world, ...getRemedyCommands(world, { weakness: 'heartbeatsOff', subject })),
  adapterDisconnected: connectAdapter,
  networkDown: restoreNetwork,
  teamDissolved: (world, node, start) =>
    issue(
      world,
      ...listConnections(start, node)
        .filter(({ team }) => team !== undefined)
        .map(
          (nic): Command => ({
            type: 'teamAdapters',
            node,
            adapters: portsOfNic(nic).map(toAdapter),
            name: nic.name,
          }),
        ),
    ),
  noDnsServer: (world, node) =>
    issue(
      world,
      ...listConnections(world, node)
        .filter(({ gateway }) => gateway !== '')
        .map((nic) => configure(world, nic, { dns: [world.directory.controllerAddress] })),
    ),
  heartbeatRouted: clearPrivateRoutes,
  publicNetworkFirst: send((world, first) => ({
    type: 'setNetworkPriority',
    networks: [
      first,
      ...(world.cluster?.networkPriority ?? [])
        .flatMap((id) => world.entities.network[id]?.name ?? [])
        .filter((name) => name !== first),
    ],
  })),
  dnsRecordMissing: send((world, name) => {
    const resource = findNameResource(world, name);
    const [address = ''] = resource === undefined ? [] : listNameAddresses(world, resource);
    return { type: 'addDnsRecord', node: listClusterNodes(world)[0]?.name ?? '', name, address };
  }),
  controllerDown: (world, device) => reconnect(world, device),
  controllerPinned: send((world, server) => ({
    type: 'setDirectoryAccess',
    node: getHostOfEvs(world, server),
    server,
    controllers: [],
  })),
  frontEndStopped: (world, node) =>
    issue(
      world,
      { type: 'controlNlbHost', node, action: 'resume' },
      { type: 'controlNlbHost', node, action: 'start' },
      { type: 'controlNlbPort', node, action: 'enable', port: 'all' },
    ),
  frontEndRemoved: send((_, node, start) => {
    const { nic = 'nic:', priority = 1 } = findNlbHostByName(start, node) ?? {};
    const adapter = toAdapter(start.entities.nic[nic]?.port ?? '');
    return { type: 'addNlbHost', node, adapter, priority, initialState: 'started' };
  }),
  logonWithoutAffinity: changeRules({ affinity: 'single' }),
  loadUnbalanced: changeRules({ filtering: 'multiple' }),
} satisfies Partial<Record<WeaknessId, Repair>>;
