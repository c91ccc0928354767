import { type Design, type DesignSheet, emptyDesignSheet } from '#domain';
import { type CompiledLevel, type DeviceModelName, deviceModels } from '#levels';
import { countFreePorts, DesignDraft, DoesNotFit, type DraftDevice } from './design-draft.ts';

/** The options for each decision that a designer makes. */
export const recipeOptions = {
  sites: [1, 2],
  server: ['server-2u-pci', 'server-2u'],
  virtualServers: [1, 2, 3, 4],
  passiveNodes: [0, 1, 2, 3],
  /** `pairs` gives each virtual server a single standby node. */
  owners: ['all', 'pairs'],
  quorum: ['disk', 'majorityNodeSet'],
  lanSwitch: ['uplink-switch-16', 'core-switch-24'],
  /** The number of switches at each site. */
  lanSwitches: [1, 2],
  publicAdapters: [1, 2],
  controllerAdapters: [1, 2],
  secondController: [null, 'server-1u', 'controller-2u'],
  frontEnds: [0, 1, 2, 3],
  fabric: [null, 'fc-switch-8', 'fc-switch-16'],
  storagePaths: [1, 2],
  isMirrored: [false, true],
  /** The first device on each of the one or two power circuits at a site. */
  circuits: [
    ['pdu-12'],
    ['ups-small'],
    ['ups-large'],
    ['pdu-12', 'pdu-12'],
    ['ups-small', 'pdu-12'],
    ['ups-large', 'pdu-12'],
    ['ups-large', 'ups-small'],
    ['ups-large', 'ups-large'],
  ],
  feeds: [1, 2],
} as const;

export type Recipe = { readonly [K in keyof typeof recipeOptions]: (typeof recipeOptions)[K][number] };

type Site = readonly string[];

const repeat = <T>(count: number, create: (index: number) => T): readonly T[] =>
  Array.from({ length: count }, (_, index) => create(index));

const cycle = <T>(items: readonly T[], index: number): T => items[index % items.length] as T;

const listAt = (devices: readonly DraftDevice[], site: Site) =>
  devices.filter(({ rack }) => site.includes(rack));

const roleOf = ({ name }: DraftDevice): string => name.replace(/\d+$/, '');

/** Returns a device's position among those with the same role, which should not share a switch or a circuit. */
const indexAmongLike = (devices: readonly DraftDevice[], device: DraftDevice): number =>
  devices.filter((other) => roleOf(other) === roleOf(device)).indexOf(device);

/** Connects each device to the next one. */
function chain(draft: DesignDraft, kind: 'lan' | 'fc', devices: readonly DraftDevice[]): void {
  for (const [index, device] of devices.slice(1).entries())
    draft.connect(kind, cycle(devices, index), device);
}

function countPublicAdapters(recipe: Recipe, { model }: DraftDevice): number {
  if (deviceModels[model].deviceKind === 'domainController') return recipe.controllerAdapters;
  return model === 'web-server-1u' ? 1 : recipe.publicAdapters;
}

function cableClientNetwork(draft: DesignDraft, recipe: Recipe, sites: readonly Site[]): void {
  const servers = draft.devices.filter(({ model }) =>
    ['server', 'domainController'].includes(deviceModels[model].deviceKind),
  );
  const switches = sites.flatMap((site) =>
    repeat(recipe.lanSwitches, () => draft.acquire(recipe.lanSwitch, site)),
  );
  chain(draft, 'lan', switches);
  for (const site of sites)
    for (const server of listAt(servers, site)) {
      const index = indexAmongLike(listAt(servers, site), server);
      const adapters = countPublicAdapters(recipe, server);
      for (let path = 0; path < adapters; path++)
        draft.connect('lan', server, cycle(listAt(switches, site), index + path));
    }
}

function cableHeartbeat(draft: DesignDraft, nodes: readonly DraftDevice[], sites: readonly Site[]): void {
  if (nodes.length === 2) draft.connect('crossover', cycle(nodes, 0), cycle(nodes, 1));
  if (nodes.length <= 2) return;
  const hubs = sites.map((site) => draft.acquire('hub-8', site));
  chain(draft, 'lan', hubs);
  for (const [index, node] of nodes.entries()) draft.connect('lan', node, cycle(hubs, index));
}

function cableStorage(
  draft: DesignDraft,
  { fabric, storagePaths, isMirrored }: Recipe,
  nodes: readonly DraftDevice[],
  sites: readonly Site[],
): Pick<DesignSheet, 'array' | 'mirror'> {
  const model = isMirrored ? 'storage-array-mirror' : 'storage-array';
  const arrays = repeat(isMirrored ? 2 : 1, (index) => draft.acquire(model, cycle(sites, index)));
  if (fabric === null) chain(draft, 'fc', arrays);
  for (let path = 0; path < storagePaths; path++) {
    if (fabric === null) {
      // At a single site, the second path leads to the mirror.
      for (const [index, node] of nodes.entries())
        draft.connect('fc', node, cycle(arrays, sites.length > 1 ? index : path));
      continue;
    }
    const switches = sites.map((site) => draft.acquire(fabric, site));
    chain(draft, 'fc', switches);
    for (const devices of [nodes, arrays])
      for (const [index, device] of devices.entries()) draft.connect('fc', device, cycle(switches, index));
  }
  return { array: cycle(arrays, 0).name, mirror: arrays[1]?.name ?? null };
}

/** Connects dual power supplies to both circuits, and alternates the other devices between them. */
function cablePower(draft: DesignDraft, recipe: Recipe, site: Site): void {
  const isSource = (model: DeviceModelName) =>
    deviceModels[model].ports.some((one) => one.portKind === 'outlet');
  const loads = listAt(draft.devices, site).filter(({ model }) => !isSource(model));
  const feeds = repeat(recipe.feeds, () => draft.acquire('building-feed', site));
  const extend = (source: DraftDevice, model: DeviceModelName): DraftDevice => {
    const device = draft.acquire(model, site);
    draft.connect('power', source, device);
    return device;
  };
  for (const [circuit, model] of recipe.circuits.entries()) {
    const assigned = loads.filter((load) => {
      const inlets = deviceModels[load.model].ports.filter(({ portKind }) => portKind === 'inlet').length;
      return inlets > 1 || indexAmongLike(loads, load) % recipe.circuits.length === circuit;
    });
    let source = extend(cycle(feeds, circuit), model);
    for (const [index, load] of assigned.entries()) {
      if (countFreePorts(source, 'outlet') === 1 && index < assigned.length - 1)
        source = extend(source, 'pdu-12');
      draft.connect('power', source, load);
    }
  }
}

function planVirtualServers(recipe: Recipe, nodes: readonly string[]): DesignSheet['virtualServers'] {
  const passive = nodes.slice(recipe.virtualServers);
  return nodes.slice(0, recipe.virtualServers).map((activeNode, index) => {
    const candidates = passive.length > 0 ? passive : nodes.filter((node) => node !== activeNode);
    const isPaired = recipe.owners === 'pairs' && candidates.length > 0;
    return { activeNode, standbyNodes: isPaired ? [cycle(candidates, index)] : candidates };
  });
}

function assemble(level: CompiledLevel, recipe: Recipe): Design {
  const draft = new DesignDraft(level);
  const allSites = Object.values(
    level.setup.sites ?? { only: [...new Set(draft.devices.map(({ rack }) => rack))] },
  );
  if (allSites.length < recipe.sites) throw new DoesNotFit('sites');
  const sites = allSites.slice(0, recipe.sites);
  const count = recipe.virtualServers + recipe.passiveNodes;
  const nodes = repeat(count, (index) => draft.acquire(recipe.server, cycle(sites, index)));
  for (const node of nodes) {
    draft.ensurePorts(node, 'network', recipe.publicAdapters + Number(count > 1));
    draft.ensurePorts(node, 'hba', recipe.storagePaths);
  }
  draft.acquire('server-1u', cycle(sites, 0));
  if (recipe.secondController !== null) draft.acquire(recipe.secondController, cycle(sites, 1));
  repeat(recipe.frontEnds, (index) => draft.acquire('web-server-1u', cycle(sites, index)));
  cableClientNetwork(draft, recipe, sites);
  cableHeartbeat(draft, nodes, sites);
  const storage = cableStorage(draft, recipe, nodes, sites);
  for (const site of sites) cablePower(draft, recipe, site);
  const virtualServers = planVirtualServers(
    recipe,
    nodes.map(({ name }) => name),
  );
  return draft.toDesign({ ...emptyDesignSheet, ...storage, quorum: recipe.quorum, virtualServers });
}

/** Cables a recipe as a careful designer would. Returns null if it does not fit the challenge's parts. */
export function createDesign(level: CompiledLevel, recipe: Recipe): Design | null {
  try {
    return assemble(level, recipe);
  } catch (error) {
    if (error instanceof DoesNotFit) return null;
    throw error;
  }
}
