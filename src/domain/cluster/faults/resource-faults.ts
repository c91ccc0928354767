import { minutes } from '#kernel';
import { resourceChartId } from '../../core/charts.ts';
import type { FaultSpec } from '../../core/fault-spec.ts';
import { computerTargetKinds } from '../../core/fault-spec.ts';
import { findNodeByName, findResourceByName, rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isRunningAsClusterMember, resourceState } from '../states.ts';
import type { Resource, ResourceProcessFault } from '../world.ts';
import { isTargetMember } from './service-faults.ts';

/** Applies a health problem to a resource. Has no effect unless the resource is online. */
function markUnhealthy(tx: Tx, name: string, ailment: ResourceProcessFault): void {
  const resource = findResourceByName(tx.world, name);
  if (resource !== undefined && resourceState(tx.world, resource.id) === 'Online')
    tx.patch('resource', resource.id, { ailment });
}

function healthFaultBase(
  kind: ResourceProcessFault['kind'],
): Pick<FaultSpec, 'hits' | 'targets' | 'isTargetReady' | 'heal' | 'healed'> {
  return {
    hits: ['resource'],
    targets: 'resources',
    isTargetReady(world, hit) {
      const resource = findResourceByName(world, hit);
      return resource !== undefined && resourceState(world, resource.id) === 'Online';
    },
    heal(tx, hit) {
      const resource = findResourceByName(tx.world, hit);
      if (resource?.ailment?.kind === kind) tx.patch('resource', resource.id, { ailment: null });
    },
    healed: (world, hit) => findResourceByName(world, hit)?.ailment?.kind !== kind,
  };
}

/**
 * A resource's process keeps running but is unhealthy. `seenBy` selects the health check that detects it
 * (R-34, R-38).
 */
const sickFault: FaultSpec = {
  ...healthFaultBase('sick'),
  handbookPage: 'resource-monitor',
  optionalFields: ['seenBy'],
  inject: (tx, hit, target) =>
    markUnhealthy(tx, hit, {
      kind: 'sick',
      seenBy: target.kind === 'resource' ? (target.seenBy ?? 'isAlive') : 'isAlive',
    }),
};

/** The resource's process terminates (F-9, E-45). */
const crashFault: FaultSpec = {
  ...healthFaultBase('crashed'),
  handbookPage: 'restart',
  inject: (tx, hit) => markUnhealthy(tx, hit, { kind: 'crashed' }),
};

/** The resource's process stops responding (F-10, E-42). */
const hangsFault: FaultSpec = {
  ...healthFaultBase('hung'),
  handbookPage: 'evs-checks',
  inject: (tx, hit) => markUnhealthy(tx, hit, { kind: 'hung', since: tx.world.now }),
};

/** Lists the active resources in a node's shared Resource Monitor. */
function sharedResources(world: World, node: string): readonly Resource[] {
  const id = findNodeByName(world, node)?.id;
  return rows(world, 'resource').filter(
    (resource) =>
      !resource.ownMonitor &&
      resource.id !== world.cluster?.quorumResource &&
      world.entities.group[resource.group]?.owner === id &&
      !['Offline', 'Failed'].includes(resourceState(world, resource.id)),
  );
}

/** A node's Resource Monitor crashes. Its resources fail and are restarted (R-54, F-33). */
const monitorCrashFault: FaultSpec = {
  hits: computerTargetKinds,
  targets: 'computers',
  handbookPage: 'resource-monitor',
  isTargetReady: isTargetMember,
  inject(tx, hit) {
    const node = findNodeByName(tx.world, hit);
    if (node === undefined || !isRunningAsClusterMember(tx.world, node.id)) return;
    tx.emit('monitor.died', node.id, { node: node.name }, 'error');
    for (const { id } of sharedResources(tx.world, hit)) {
      const stopping = resourceState(tx.world, id) === 'Offline Pending';
      tx.ask(resourceChartId(id), stopping ? { type: 'LOST' } : { type: 'FAIL', reason: 'monitorDied' });
    }
  },
  healed: () => true,
};

/** Another machine on the network uses the address of an IP Address resource (F-21). */
const duplicateAddressFault: FaultSpec = {
  visitMs: minutes(10),
  hits: ['resource'],
  targets: 'resources',
  resourceType: 'IP Address',
  handbookPage: 'name-and-address',
  inject: (tx, hit) =>
    tx.setSurroundings({
      foreignAddresses: [...tx.world.surroundings.foreignAddresses, addressOf(tx.world, hit)],
    }),
  heal(tx, hit) {
    const address = addressOf(tx.world, hit);
    const { foreignAddresses } = tx.world.surroundings;
    tx.setSurroundings({ foreignAddresses: foreignAddresses.filter((other) => other !== address) });
  },
  healed: (world, hit) => !world.surroundings.foreignAddresses.includes(addressOf(world, hit)),
};

/** Another machine on the network uses the name of a Network Name resource (F-22). */
const duplicateNameFault: FaultSpec = {
  visitMs: minutes(10),
  hits: ['resource'],
  targets: 'resources',
  resourceType: 'Network Name',
  handbookPage: 'name-and-address',
  inject: (tx, hit) =>
    tx.setSurroundings({
      foreignNames: [...tx.world.surroundings.foreignNames, networkNameOf(tx.world, hit)],
    }),
  heal(tx, hit) {
    const name = networkNameOf(tx.world, hit);
    const { foreignNames } = tx.world.surroundings;
    tx.setSurroundings({ foreignNames: foreignNames.filter((other) => other !== name) });
  },
  healed: (world, hit) => !world.surroundings.foreignNames.includes(networkNameOf(world, hit)),
};

const addressOf = (world: World, name: string): string =>
  findResourceByName(world, name)?.parameters.address ?? '';
const networkNameOf = (world: World, name: string): string =>
  findResourceByName(world, name)?.parameters.networkName ?? '';

/** Cluster resource faults. */
export const resourceFaults = {
  sick: sickFault,
  crash: crashFault,
  hangs: hangsFault,
  monitorCrash: monitorCrashFault,
  duplicateAddress: duplicateAddressFault,
  duplicateName: duplicateNameFault,
};
