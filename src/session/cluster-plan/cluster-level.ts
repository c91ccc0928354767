// The levels with which a sandbox starts.
import { defaultTiming, type Shelf, type WorldSetup } from '#domain';
import { exchangePrerequisiteComponents, windowsEditions } from '#domain/selectors';
import { HOUR_MS } from '#kernel';
import {
  type ClusterDescription,
  type CompiledLevel,
  cardModels,
  completeDescription,
  type DescribedCluster,
  type DeviceModel,
  deviceModels,
  getRatingField,
} from '#levels';
import { listClusterCommands } from './cluster-commands.ts';
import { createDomainSetup } from './cluster-plan.ts';
import { createFreePlayLevel, freePlayGoal, unlimitedSpares } from './free-play-level.ts';
import { type ClusterHardware, createHardware, planAdapters } from './hardware.ts';
import { cable, installRacks } from './racks.ts';
import { listDiskSizesMb } from './shared-disks.ts';

/** Every run of a described cluster uses the same seed, so that a rehearsal can be repeated. */
export const SANDBOX_SEED = 1;

function createSetup(levelId: string, cluster: DescribedCluster, hardware: ClusterHardware): WorldSetup {
  const { generation, nodes, services } = cluster;
  const frontEnds = cluster.frontEnds.map(({ name }) => name);
  return {
    levelId,
    startsAtMs: 9 * HOUR_MS,
    timing: defaultTiming,
    ...hardware,
    spares: unlimitedSpares,
    ...createDomainSetup(cluster, [...nodes.map(({ name }) => name), ...frontEnds]),
    ...(generation === '2003' ? { windowsCds: windowsEditions, servicePacks: [1, 2] } : { generation }),
    mailUsers: 0,
    mailboxes: Object.fromEntries(services.map(({ name, users }) => [name, { users, storageGroups: 1 }])),
    ...(frontEnds.length > 0 && { frontEnds, clients: { outlook: 1, owa: 3 } }),
    ...freePlayGoal,
  };
}

/** Returns a level without objectives, whose setup steps build a valid description's cluster. */
export function createClusterLevel(description: ClusterDescription, levelId: string): CompiledLevel {
  const cluster = completeDescription(description);
  const setup = createSetup(levelId, cluster, createHardware(cluster));
  return createFreePlayLevel(setup, listClusterCommands(planAdapters(cluster)));
}

/** An unlimited supply of every part. Servers have Windows and the Exchange prerequisites installed. */
const createFullShelf = (): Shelf => ({
  units: 24,
  devices: Object.entries<DeviceModel>(deviceModels).map(([model, part]) => ({
    listing: 'cluster',
    slots: 0,
    ...part,
    ...getRatingField(model, true),
    model,
    edition: 'enterprise',
    windowsComponents: exchangePrerequisiteComponents,
    left: null,
    disksMb: part.deviceKind === 'storageArray' ? listDiskSizesMb(7) : [],
  })),
  cards: Object.entries(cardModels).map(([card, part]) => ({ card, ...part, left: null })),
});

/** Returns a room with only the domain controller and a switch of a description, and a full parts shelf. */
export function createEmptyRacksLevel(description: ClusterDescription, levelId: string): CompiledLevel {
  const cluster = completeDescription(description);
  const { name = '' } = cluster.controllers[0] ?? {};
  const first = [
    { name: 'LAN-SW1', model: 'lan-switch-16', uplink: true },
    { name, model: 'server-1u' },
  ] as const;
  const { devices, cables } = installRacks([[first, []]], 2);
  const hardware = { devices, cables: [...cables, cable('lan', `${name}/nic1`, 'LAN-SW1/1')], disks: [] };
  const setup = createSetup(levelId, { ...cluster, nodes: [], services: [] }, hardware);
  return createFreePlayLevel(
    { ...setup, shelf: createFullShelf(), mailUsers: cluster.services[0]?.users ?? 0 },
    [],
  );
}
