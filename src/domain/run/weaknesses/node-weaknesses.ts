import { listClusterNodes } from '../../cluster/members.ts';
import { nodeState } from '../../cluster/states.ts';
import { chartStatePath } from '../../core/charts.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listNonOrphanedEvss } from '../../exchange/exchange-resources.ts';
import { hasExchangeServicePack } from '../../exchange/versions.ts';
import { hasPower, isDeviceOn } from '../../hardware/devices.ts';
import { missingExchangePrerequisites } from '../../windows/components.ts';
import { isWindowsRunning } from '../../windows/computers.ts';
import type { ComputerNode, ServicePack } from '../../windows/world.ts';
import type { RemedyCommand, WeaknessSpec } from './weakness.ts';

const memberNamesWhere = (world: World, matches: (node: ComputerNode) => boolean): readonly string[] =>
  listClusterNodes(world)
    .filter(matches)
    .map(({ name }) => name);

/** The node is paused, so groups cannot fail over to it (N-9, P-20). */
export const nodePausedWeakness: WeaknessSpec = {
  standing: (world) => memberNamesWhere(world, ({ id }) => nodeState(world, id) === 'Paused'),
  remedy: (_world, node) => [{ type: 'resumeNode', node }],
};

/** The node is connected to power but is turned off. */
export const nodeOffWeakness: WeaknessSpec = {
  standing: (world) =>
    memberNamesWhere(world, ({ device }) => !isDeviceOn(world, device) && hasPower(world, device)),
  remedy: (world, node) => {
    const device = world.entities.device[findNodeByName(world, node)?.device ?? 'dev:'];
    return device === undefined ? [] : [{ type: 'pressPowerButton', device: device.name }];
  },
};

/** Windows is running on the node, but the Cluster service is stopped (N-14). */
export const serviceStoppedWeakness: WeaknessSpec = {
  standing: (world) =>
    memberNamesWhere(
      world,
      ({ id }) => isWindowsRunning(world, id) && chartStatePath(world, `clussvc:${id}`) === 'stopped',
    ),
  remedy: (_world, node) => [{ type: 'startClusterService', node }],
};

/** Exchange is not installed on the node, so it cannot host an EVS (E-66). */
export const exchangeMissingWeakness: WeaknessSpec = {
  standing: (world) => {
    const without = memberNamesWhere(world, ({ exchange }) => exchange === null);
    return without.length < listClusterNodes(world).length ? without : [];
  },
  remedy: (world, node) => {
    const row = findNodeByName(world, node);
    const path = listClusterNodes(world).find(({ exchange }) => exchange !== null)?.exchange?.path;
    if (row === undefined || path === undefined) return [];
    const components = [...missingExchangePrerequisites(row)];
    const prepare: readonly RemedyCommand[] =
      components.length === 0 ? [] : [{ type: 'installWindowsComponents', node, components }];
    return [
      ...prepare,
      { type: 'installExchange', node, components: ['messaging', 'systemManagement'], path },
    ];
  },
};

/** Returns the latest service pack on any member or EVS, or undefined if none has one. */
function findLatestServicePack(world: World): ServicePack | undefined {
  const installed = [
    ...listClusterNodes(world).map(({ exchange }) => exchange),
    ...listNonOrphanedEvss(world),
  ];
  return ([2, 1] as const).find((pack) => installed.some((one) => one?.servicePack === pack));
}

/** The node lacks an Exchange service pack that the rest of the cluster has, so a failover can fail (Y-20). */
export const exchangeVersionWeakness: WeaknessSpec = {
  standing(world) {
    const pack = findLatestServicePack(world) ?? 0;
    return memberNamesWhere(world, (node) => node.exchange !== null && !hasExchangeServicePack(node, pack));
  },
  remedy(world, node) {
    const pack = findLatestServicePack(world);
    const id = findNodeByName(world, node)?.id;
    // Updating the node that runs a server would cause the outage that the remedy is meant to prevent.
    const isActive = listNonOrphanedEvss(world).some(
      ({ group }) => world.entities.group[group]?.owner === id,
    );
    return pack === undefined || isActive ? [] : [{ type: 'installExchangeServicePack', node, pack }];
  },
};
