import { listClusterNodes } from '../../cluster/members.ts';
import { nodeState } from '../../cluster/states.ts';
import { chartStatePath, clusterServiceChartId } from '../../core/charts.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listNonOrphanedEvss } from '../../exchange/exchange-resources.ts';
import {
  canRunExchangeVersion,
  getLowestInstallablePack,
  hasExchangeServicePack,
} from '../../exchange/versions.ts';
import { hasPower, isDeviceOn } from '../../hardware/devices.ts';
import { missingExchangePrerequisites } from '../../windows/components.ts';
import { isWindowsRunning } from '../../windows/computers.ts';
import type { ComputerNode } from '../../windows/world.ts';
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
      ({ id }) =>
        isWindowsRunning(world, id) && chartStatePath(world, clusterServiceChartId(id)) === 'stopped',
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

/** The node has a different service pack than an Exchange 2003 EVS, which cannot fail over to it (Y-20). */
export const exchangeVersionWeakness: WeaknessSpec = {
  standing(world) {
    const servers = listNonOrphanedEvss(world).filter(({ version }) => version === undefined);
    return memberNamesWhere(
      world,
      (node) => node.exchange !== null && servers.some((evs) => !canRunExchangeVersion(node, evs)),
    );
  },
  // Only a node that is behind can be fixed without downtime. A node that is ahead needs the EVS to be upgraded.
  remedy(world, node) {
    const row = findNodeByName(world, node);
    const servers = listNonOrphanedEvss(world);
    const pack = ([2, 1] as const).find((one) => servers.some(({ servicePack }) => servicePack === one));
    if (row === undefined || pack === undefined || hasExchangeServicePack(row, pack)) return [];
    const isActive = servers.some(({ group }) => world.entities.group[group]?.owner === row.id);
    return isActive || getLowestInstallablePack(world, row) > pack
      ? []
      : [{ type: 'installExchangeServicePack', node, pack }];
  },
};
