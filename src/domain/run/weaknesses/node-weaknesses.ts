import { isNodeOperational } from '../../cluster/connectivity.ts';
import { listClusterNodes } from '../../cluster/members.ts';
import { findForceQuorumValue } from '../../cluster/membership/forced-quorum.ts';
import { chartStatePath, clusterServiceChartId } from '../../core/charts.ts';
import { getGenerationRules } from '../../core/generation.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listNonOrphanedEvss } from '../../exchange/exchange-resources.ts';
import {
  canRunExchangeVersion,
  getLowestInstallablePack,
  hasExchangeServicePack,
} from '../../exchange/versions.ts';
import { hasPower, isDeviceOn } from '../../hardware/devices.ts';
import { clockOffset, MAX_KERBEROS_SKEW_MS } from '../../windows/clock.ts';
import { missingExchangePrerequisites } from '../../windows/components.ts';
import { isWindowsRunning } from '../../windows/computers.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { listNodesLackingCertificate } from '../latent-defects.ts';
import { isNodeChangingState } from '../node-transitions.ts';
import { defineLoss } from './safeguards.ts';
import type { FixableWeaknessSpec, RemedyCommand, WeaknessSpec } from './weakness.ts';

export const listMemberNamesWhere = (
  world: World,
  matches: (node: ComputerNode) => boolean,
): readonly string[] =>
  listClusterNodes(world)
    .filter(matches)
    .map(({ name }) => name);

/** One outage of a node takes several forms, such as no power and then off, which all have the same cause. */
const listUnavailableNodes = (world: World): readonly string[] =>
  listMemberNamesWhere(world, ({ id }) => !isNodeOperational(world, id) || isNodeChangingState(world, id));

/** Omits the nodes that will rejoin without help. Whoever stops such a node is the reason that it stays down. */
function listNodesThatMayStayStopped(world: World): readonly string[] {
  const rejoining = listMemberNamesWhere(
    world,
    ({ id }) =>
      getGenerationRules(world).keepsTryingToJoin &&
      isWindowsRunning(world, id) &&
      !['stopping', 'stopped'].includes(chartStatePath(world, clusterServiceChartId(id))),
  );
  return listUnavailableNodes(world).filter((node) => !rejoining.includes(node));
}

/** The node is paused, so groups cannot fail over to it. It stays paused while it is down (N-9, P-20). */
export const nodePausedWeakness: FixableWeaknessSpec = {
  standing: (world) => listMemberNamesWhere(world, ({ paused }) => paused),
  remedy: (_world, node) => [{ type: 'resumeNode', node }],
};

/** The node is connected to power but is turned off. */
export const nodeOffWeakness: FixableWeaknessSpec = {
  standing: (world) =>
    listMemberNamesWhere(world, ({ device }) => !isDeviceOn(world, device) && hasPower(world, device)),
  suspects: listNodesThatMayStayStopped,
  remedy: (world, node) => {
    const device = world.entities.device[findNodeByName(world, node)?.device ?? 'dev:'];
    return device === undefined ? [] : [{ type: 'pressPowerButton', device: device.name }];
  },
};

/** Windows is running on the node, but the Cluster service is stopped (N-14). */
export const serviceStoppedWeakness: FixableWeaknessSpec = {
  standing: (world) =>
    listMemberNamesWhere(
      world,
      ({ id }) =>
        isWindowsRunning(world, id) && chartStatePath(world, clusterServiceChartId(id)) === 'stopped',
    ),
  suspects: listNodesThatMayStayStopped,
  remedy: (_world, node) => [{ type: 'startClusterService', node }],
};

/** The node is down for another reason, such as a lack of power or a Cluster service that cannot start. */
export const nodeDownWeakness: WeaknessSpec = {
  standing(world) {
    const explained = [nodeOffWeakness, serviceStoppedWeakness].flatMap(({ standing }) => standing(world));
    return listMemberNamesWhere(
      world,
      ({ id, name }) =>
        !isNodeOperational(world, id) && !explained.includes(name) && !isNodeChangingState(world, id),
    );
  },
  suspects: listUnavailableNodes,
};

/** The cluster has fewer nodes than at the start (N-28). */
export const nodeEvictedWeakness = defineLoss('nodeEvicted', (world) =>
  listClusterNodes(world).map(({ id, name }) => ({ id, kind: 'node', name })),
);

/** The node's clock is off by more than half of what Kerberos tolerates (F-31). */
export const clockSkewWeakness: WeaknessSpec = {
  standing: (world) =>
    listMemberNamesWhere(world, (node) => Math.abs(clockOffset(node)) > MAX_KERBEROS_SKEW_MS / 2),
};

/** The node lacks the certificate that an EVS needs for SSL (E-75). */
export const noCertificateWeakness: WeaknessSpec = {
  standing: (world) => listNodesLackingCertificate(world).map(({ name }) => name),
};

/** Exchange is not installed on the node, so it cannot host an EVS (E-66). */
export const exchangeMissingWeakness: FixableWeaknessSpec = {
  standing: (world) => {
    const without = listMemberNamesWhere(world, ({ exchange }) => exchange === null);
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
export const exchangeVersionWeakness: FixableWeaknessSpec = {
  standing(world) {
    const servers = listNonOrphanedEvss(world).filter(({ version }) => version === undefined);
    return listMemberNamesWhere(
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

/** The node would force the quorum at every start, which can split the cluster. */
export const forceQuorumLeftWeakness: WeaknessSpec = {
  generation: '2003',
  standing: (world) => listMemberNamesWhere(world, (node) => Boolean(findForceQuorumValue(node)?.data)),
};

/** Windows would start a service that the cluster must control, or Exchange Management is disabled (E-6, E-23). */
export const wrongStartTypeWeakness: WeaknessSpec = {
  standing: (world) =>
    listMemberNamesWhere(world, ({ startTypes = {} }) =>
      Object.entries(startTypes).some(
        ([service, type]) => type === (service === 'MSExchangeMGMT' ? 'disabled' : 'automatic'),
      ),
    ),
};
