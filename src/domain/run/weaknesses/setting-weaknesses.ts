import { defaultFailoverPolicy } from '../../cluster/groups/group-policy.ts';
import { listClusterNodes } from '../../cluster/members.ts';
import type { ClusterNetwork, Group, Resource } from '../../cluster/world.ts';
import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { findProtocolService, isResourceServiceDisabled } from '../../exchange/protocol-services.ts';
import { listCriticalGroups, listCriticalResources } from './critical-resources.ts';
import type { WeaknessSpec } from './weakness.ts';

const resourceNamesWhere = (world: World, matches: (resource: Resource) => boolean): readonly string[] =>
  listCriticalResources(world)
    .filter(matches)
    .map(({ name }) => name);

const groupNamesWhere = (world: World, matches: (group: Group) => boolean): readonly string[] =>
  listCriticalGroups(world)
    .filter(matches)
    .map(({ name }) => name);

/** A node is not a possible owner of a resource, so the whole group cannot fail over to it (R-52, P-20). */
export const ownerExcludedWeakness: WeaknessSpec = {
  standing: (world) =>
    resourceNamesWhere(world, ({ possibleOwners }) =>
      listClusterNodes(world).some(({ id }) => !possibleOwners.includes(id)),
    ),
  remedy: (world, resource) => [
    {
      type: 'setResourceProperties',
      resource,
      possibleOwners: listClusterNodes(world).map(({ name }) => name),
    },
  ],
};

/** The POP3 or IMAP4 service is disabled, so its resource cannot come online on the node (E-23). */
export const protocolDisabledWeakness: WeaknessSpec = {
  standing: (world) => {
    const types = listCriticalResources(world).map(({ resourceType }) => resourceType);
    return listClusterNodes(world)
      .filter((node) => node.exchange !== null && types.some((type) => isResourceServiceDisabled(node, type)))
      .map(({ name }) => name);
  },
  remedy: (world, node) =>
    [
      ...new Set(
        listCriticalResources(world).flatMap(({ resourceType }) => findProtocolService(resourceType) ?? []),
      ),
    ].map((service) => ({ type: 'setServiceStartType', node, service, startType: 'manual' })),
};

const carriesHeartbeats = ({ role }: ClusterNetwork): boolean => role === 'internal' || role === 'all';

/** Only one network carries heartbeats, although another is available (W-41). */
export const singleHeartbeatNetworkWeakness: WeaknessSpec = {
  standing: (world) => {
    const networks = rows(world, 'network');
    if (networks.filter(carriesHeartbeats).length >= 2) return [];
    return networks.filter((network) => !carriesHeartbeats(network)).map(({ name }) => name);
  },
  remedy: (_world, network) => [{ type: 'setNetworkProperties', network, role: 'all' }],
};

/** The resource is set not to restart, so it stays down after its first failure. */
export const restartOffWeakness: WeaknessSpec = {
  standing: (world) => resourceNamesWhere(world, ({ restartAction }) => restartAction === 'doNotRestart'),
  remedy: (_world, resource) => [
    { type: 'setResourceProperties', resource, restartAction: 'restartAffectGroup' },
  ],
};

/**
 * "Affect the group" is cleared, so the resource is restarted locally but never triggers a failover.
 */
export const affectGroupOffWeakness: WeaknessSpec = {
  standing: (world) => resourceNamesWhere(world, ({ restartAction }) => restartAction === 'restart'),
  remedy: restartOffWeakness.remedy,
};

/** The failover threshold is 0, so the group does not fail over automatically (P-1). */
export const failoverOffWeakness: WeaknessSpec = {
  standing: (world) => groupNamesWhere(world, ({ failoverThreshold }) => failoverThreshold === 0),
  remedy: (_world, group) => [
    { type: 'setGroupProperties', group, failoverThreshold: defaultFailoverPolicy.failoverThreshold },
  ],
};

/**
 * The group fails back as soon as its preferred owner returns, which can cause a second outage during
 * business hours (P-3).
 */
export const immediateFailbackWeakness: WeaknessSpec = {
  standing: (world) => groupNamesWhere(world, ({ failback }) => failback.kind === 'immediate'),
  remedy: (_world, group) => [
    { type: 'setGroupProperties', group, failback: defaultFailoverPolicy.failback },
  ],
};

const EXCHANGE_CLASS = 'Microsoft Exchange Virtual Server';

/** Nothing keeps the group away from a node that already hosts an EVS, although a passive node exists (P-21). */
export const noAntiAffinityWeakness: WeaknessSpec = {
  standing(world) {
    const servers = rows(world, 'evs').length;
    if (servers < 2 || listClusterNodes(world).length <= servers) return [];
    return groupNamesWhere(world, ({ antiAffinityClasses }) => antiAffinityClasses.length === 0);
  },
  remedy: (_world, group) => [{ type: 'setGroupProperties', group, antiAffinityClasses: [EXCHANGE_CLASS] }],
};
