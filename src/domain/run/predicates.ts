import { listClusterNodes, quorumResource } from '../cluster/members.ts';
import { isClusterVolumeReady } from '../cluster/resources/volume-checks.ts';
import { groupState, isGroupBusy, resourceState } from '../cluster/states.ts';
import type { Group } from '../cluster/world.ts';
import { findCableAtPort, findEvsByName, findGroupByName, findNodeByName, rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { countAffectedEvsUsers } from '../exchange/availability.ts';
import {
  areStoresHealthy,
  hasLogSpace,
  isRestoreMounted,
  listMailLosses,
} from '../exchange/databases/recovery-status.ts';
import { getEvsMonitoringStatus } from '../exchange/exchange-servers.ts';
import { isKerberosWorking } from '../exchange/kerberos.ts';
import {
  countDismountedMailboxes,
  getDismountReason,
  logsShareDatabaseDisk,
  storesOf,
} from '../exchange/stores.ts';
import { hasExchangeServicePack } from '../exchange/versions.ts';
import type { ExchangeVirtualServer } from '../exchange/world.ts';
import { areAllMailboxStoresMaintained, hasWorkingRecurringMaintenance } from '../goexchange/readiness.ts';
import { computerState, isWindowsRunning } from '../windows/computers.ts';
import type { ComputerNode } from '../windows/world.ts';
import { listComplaints } from './complaints.ts';
import { listPolicyGaps } from './failover-policies.ts';
import { faultSpecs } from './faults/fault-specs.ts';
import { listUnrepairedFaults } from './faults/unrepaired-faults.ts';
import type { PlannedFault } from './goal.ts';
import {
  countIndependentPaths,
  listCablingGaps,
  listNetworkingGaps,
  listServiceAccountGaps,
} from './node-preparation.ts';
import {
  countMailboxesOn,
  findOnlineGroup,
  hasExchange2003,
  isMemberUp,
  listPlacementGaps,
} from './object-conditions.ts';
import { listNodeBackupGaps, listScheduleGaps, listStoreBackupGaps } from './objectives/backup-conditions.ts';
import {
  listMajorityGaps,
  listPatchGaps,
  listValidationGaps,
  listWitnessGaps,
} from './objectives/current-cluster-conditions.ts';
import {
  listBatteryGaps,
  listPartGaps,
  listRaidGaps,
  listRemovalGaps,
  listSupplyGaps,
} from './objectives/hardware-conditions.ts';
import {
  type MissingPartCode,
  type MissingParts,
  missing,
  missingUnless,
} from './objectives/missing-part.ts';
import type { Predicate, PredicateKind, PredicateOf } from './predicate.ts';
import { listCurrentRiskReasons, toAnnouncedRisks } from './risk.ts';
import { isDataAvailable, isServiceUp, listScoredServices, servesEveryone } from './services/services.ts';

type Evaluator<K extends PredicateKind> = (world: World, predicate: PredicateOf<K>) => MissingParts;

/** Lists the services with unavailable data. An EVS can be online while a storage group is dismounted (L-6). */
const listDataGaps = (world: World): MissingParts =>
  listScoredServices(world).flatMap((evs) =>
    missingUnless(evs.users === 0 || isDataAvailable(world, evs), 'mailboxesDismounted', {
      evs: evs.name,
    }),
  );

const listServiceGaps = (world: World): MissingParts =>
  listScoredServices(world).flatMap((evs) =>
    missingUnless(servesEveryone(world, evs), 'usersAffected', { evs: evs.name }),
  );

const atLeast = (
  code: MissingPartCode,
  wanted: number,
  { length: actual }: readonly unknown[],
): MissingParts => missingUnless(actual >= wanted, code, { actual, wanted });

const listMemberGaps = (world: World, wanted: number): MissingParts =>
  atLeast(
    'nodesUp',
    wanted,
    listClusterNodes(world).filter((node) => isMemberUp(world, node)),
  );

/** Whether the group is online, idle and not about to move, as it may be when a node has just come up. */
function isGroupStable(world: World, group: Group): boolean {
  const mayMove = world.queue.some(
    ({ to, at, event }) =>
      at === world.now && (to === 'cluster' || (to === 'failback' && event.group === group.id)),
  );
  return !mayMove && !isGroupBusy(world, group.id) && groupState(world, group) === 'Online';
}

/** Builds the evaluator of a predicate about one EVS, which must exist. */
const onServer =
  <P extends { readonly evs: string }>(
    list: (world: World, evs: ExchangeVirtualServer, predicate: NoInfer<P>) => MissingParts,
  ) =>
  (world: World, predicate: P): MissingParts => {
    const row = findEvsByName(world, predicate.evs);
    return row === undefined ? missing('notFound', { name: predicate.evs }) : list(world, row, predicate);
  };

/** Builds the evaluator of a predicate that requires one thing of an EVS. */
const serverNeeds = (code: MissingPartCode, holds: (world: World, evs: ExchangeVirtualServer) => boolean) =>
  onServer((world, evs) => missingUnless(holds(world, evs), code, { evs: evs.name }));

/** Builds the evaluator of a predicate about one computer, which must exist. */
const onNode =
  <P extends { readonly node: string }>(
    list: (world: World, node: ComputerNode, predicate: NoInfer<P>) => MissingParts,
  ) =>
  (world: World, predicate: P): MissingParts => {
    const row = findNodeByName(world, predicate.node);
    return row === undefined ? missing('notFound', { name: predicate.node }) : list(world, row, predicate);
  };

/** Builds the evaluator of a predicate that cannot hold until a service has been up. */
const inService =
  (list: (world: World) => MissingParts) =>
  (world: World): MissingParts =>
    listScoredServices(world).length === 0 ? missing('evsCount', { actual: 0, wanted: 1 }) : list(world);

/** Builds the evaluator of a predicate that cannot hold until a fault has taken effect. */
const afterFault =
  (list: (world: World, fault: PlannedFault) => MissingParts) =>
  (world: World, { fault }: { readonly fault: string }): MissingParts => {
    const row = world.entities.fault[`fault:${fault}`];
    return row?.felt === true ? list(world, row) : missing('awaited');
  };

/** The EVS needs a mounted mailbox store whose logs are on a different disk. A dismounted one is named. */
function listSeparateStoreGaps(world: World, evs: ExchangeVirtualServer): MissingParts {
  const gaps = storesOf(evs)
    .filter(({ group, store }) => store.storeKind === 'mailbox' && !logsShareDatabaseDisk(group))
    .map((placed) =>
      missingUnless(getDismountReason(world, evs, placed) === null, 'storeNotMounted', {
        evs: evs.name,
        store: placed.store.name,
      }),
    );
  return (
    gaps.find(({ length }) => length === 0) ?? gaps.at(-1) ?? missing('noSeparateStore', { evs: evs.name })
  );
}

const listGroupsGaps: Evaluator<'groupsOnline'> = (world, { groups, atMost = groups.length }) => {
  const owners = groups.map((name) => findOnlineGroup(world, name)?.owner);
  return [
    ...groups.flatMap((group, index) =>
      missingUnless(owners[index] !== undefined, 'groupOffline', { group }),
    ),
    ...rows(world, 'node').flatMap(({ id, name: node }) =>
      missingUnless(owners.filter((owner) => owner === id).length <= atMost, 'tooManyGroups', {
        node,
        atMost,
      }),
    ),
  ];
};

const listFailbackGaps: Evaluator<'failbackAllowed'> = (world, { group, preferredOwner }) => {
  const row = findGroupByName(world, group);
  if (row === undefined) return missing('notFound', { name: group });
  return [
    ...missingUnless(row.failback.kind !== 'prevent', 'failbackPrevented', { group }),
    ...missingUnless(preferredOwner !== true || row.preferredOwners.length > 0, 'noPreferredOwner', {
      group,
    }),
    ...missingUnless(isGroupStable(world, row), 'groupBusy', { group }),
  ];
};

/**
 * The evaluator for each predicate kind. Evaluators test the resulting state, not the steps that led to it.
 */
const evaluators: { readonly [K in PredicateKind]: Evaluator<K> } = {
  nodeCabled: onNode((world, node, { cables }) => listCablingGaps(world, node, cables)),
  designSubmitted: ({ goal }) => missingUnless((goal.challenge?.submitted ?? null) !== null, 'awaited'),
  nodeRunning: onNode((world, { id, name }) =>
    missingUnless(isWindowsRunning(world, id), 'notRunning', { node: name }),
  ),
  nodeTurnedOff: onNode((world, { id, name }) =>
    missingUnless(computerState(world, id) === 'off', 'nodeStillUp', { node: name }),
  ),
  runsOnOnePath: onNode((world, node, { cables, port }) => {
    if (!isWindowsRunning(world, node.id)) return missing('notRunning', { node: node.name });
    if (port !== undefined && findCableAtPort(world, port) !== undefined)
      return missing('stillPlugged', { port });
    const actual = countIndependentPaths(world, node, cables);
    return missingUnless(actual === 1, 'notOnePath', { node: node.name, actual });
  }),
  partRemoved: listRemovalGaps,
  partsHealthy: listPartGaps,
  raidSetsHealthy: listRaidGaps,
  outageBridged: afterFault((world, fault) => [...listServiceGaps(world), ...listBatteryGaps(world, fault)]),
  sourceSupplies: listSupplyGaps,
  nodeNetworked: onNode(listNetworkingGaps),
  serviceAccountReady: listServiceAccountGaps,
  quorumWithoutDisk: (world) =>
    missingUnless(
      (quorumResource(world)?.resourceType ?? 'Physical Disk') !== 'Physical Disk',
      'quorumOnDisk',
    ),
  clusterValidated: listValidationGaps,
  witnessOnline: listWitnessGaps,
  majorityPresent: listMajorityGaps,
  nodesPatched: listPatchGaps,
  clusterFormed: (world, { nodes }) =>
    world.cluster === null ? missing('noCluster') : listMemberGaps(world, nodes),
  nodeUp: onNode((world, node) => missingUnless(isMemberUp(world, node), 'nodeNotUp', { node: node.name })),
  resourceTypeOnline: (world, { resourceType }) =>
    missingUnless(
      rows(world, 'resource').some(
        (row) => row.resourceType === resourceType && resourceState(world, row.id) === 'Online',
      ),
      'resourceOffline',
      { resourceType },
    ),
  exchangeInstalled: (world, { nodes }) =>
    atLeast('exchangeNodes', nodes, rows(world, 'node').filter(hasExchange2003)),
  nodesUpdated: (world, { pack, nodes }) =>
    atLeast(
      'updatedNodes',
      nodes,
      listClusterNodes(world).filter((node) => hasExchangeServicePack(node, pack)),
    ),
  evsUpgraded: onServer((world, evs, { pack }) => [
    ...missingUnless((evs.servicePack ?? 0) >= pack, 'evsVersion', { evs: evs.name, pack }),
    ...missingUnless(isServiceUp(world, evs), 'evsDown', { evs: evs.name }),
  ]),
  evsOnline: (world, { count }) =>
    atLeast(
      'evsCount',
      count,
      listScoredServices(world).filter((evs) => isServiceUp(world, evs)),
    ),
  everyoneServed: inService(listServiceGaps),
  shiftOver: (world) =>
    world.now < world.goal.deadlineMs ? missing('awaited') : inService(listDataGaps)(world),
  groupOnline: (world, predicate) => {
    const row = findOnlineGroup(world, predicate.group);
    if (findGroupByName(world, predicate.group) === undefined)
      return missing('notFound', { name: predicate.group });
    return row === undefined
      ? missing('groupOffline', { group: predicate.group })
      : listPlacementGaps(world, row, predicate);
  },
  groupsOnline: listGroupsGaps,
  failoverRing: listPolicyGaps,
  failoverSpread: listPolicyGaps,
  failoverToPassive: listPolicyGaps,
  randomFailover: listPolicyGaps,
  // E-69, E-70
  evsRemoved: (world, { evs }) =>
    world.cluster === null
      ? missing('noCluster')
      : missingUnless(findEvsByName(world, evs) === undefined, 'evsRemains', { evs }),
  exchangeRemoved: onNode((_, { exchange, name }) =>
    missingUnless(exchange === null, 'exchangeRemains', { node: name }),
  ), // E-71
  // N-28: An evicted node is no longer a cluster member.
  nodeEvicted: onNode(({ cluster }, { clusterMember, name }) =>
    cluster === null ? missing('noCluster') : missingUnless(!clusterMember, 'nodeRemains', { node: name }),
  ),
  nodesBackedUp: listNodeBackupGaps,
  faultSurvived: (world, { fault, nodes = 0 }) =>
    afterFault(() => [...listDataGaps(world), ...listMemberGaps(world, nodes)])(world, { fault }),
  faultMended: afterFault((world, fault) =>
    missingUnless(!listUnrepairedFaults(world).includes(fault), 'faultRemains'),
  ),
  initialFaultRepaired: (world, { faultKind, target }) =>
    missingUnless(
      world.events.some(
        ({ type, data }) => type === 'fault.struck' && data.faultKind === faultKind && data.hit === target,
      ) && faultSpecs[faultKind].healed(world, target),
      'faultRemains',
    ),
  causeFixed: ({ goal }, { cause }) =>
    missingUnless(
      goal.incident?.causes.some(({ id, fixedAt }) => id === cause && fixedAt !== null) === true,
      'faultRemains',
    ),
  mailboxesOn: (world, predicate) => {
    const { evs, atLeast: wanted } = predicate;
    const actual = countMailboxesOn(world, predicate);
    return missingUnless(actual >= wanted, 'mailboxCount', { evs, actual, wanted });
  },
  separateStorageGroup: onServer(listSeparateStoreGaps),
  storesMaintained: serverNeeds('notMaintained', (_, evs) => areAllMailboxStoresMaintained(evs)),
  maintenancePlanned: serverNeeds('maintenanceNotPlanned', hasWorkingRecurringMaintenance),
  serverAvailable: serverNeeds(
    'monitoringAlarm',
    (world, evs) => getEvsMonitoringStatus(world, evs).state === 'available',
  ),
  storesBackedUp: onServer(listStoreBackupGaps),
  backupsScheduled: onServer(listScheduleGaps),
  restoreMounted: serverNeeds('noRestore', (_, evs) => isRestoreMounted(evs)),
  noRecoveryGroup: serverNeeds('recoveryGroupRemains', (_, evs) => evs.recoveryGroup === undefined),
  storesHealthy: serverNeeds('storeUnhealthy', areStoresHealthy),
  mailRecovered: onServer((world, evs) =>
    countDismountedMailboxes(world, evs) > 0
      ? missing('mailboxesDismounted', { evs: evs.name })
      : listMailLosses(world).flatMap(({ server, store, mailboxes }) =>
          missingUnless(server !== evs.name || mailboxes === 0, 'mailMissing', { store }),
        ),
  ),
  kerberosWorking: serverNeeds('kerberos', isKerberosWorking),
  directoryAvailable: serverNeeds(
    'directory',
    (world, evs) => evs.directoryAway === undefined && isServiceUp(world, evs),
  ),
  clusterVolumeReady: (world, { letter, minSizeMb }) =>
    missingUnless(isClusterVolumeReady(world, letter, minSizeMb), 'volumeNotReady', { letter }),
  noComplaints: serverNeeds(
    'usersAffected',
    (world, evs) =>
      isServiceUp(world, evs) &&
      countAffectedEvsUsers(world, evs.id) === 0 &&
      listComplaints(world, evs).length === 0,
  ),
  logSpaceFree: serverNeeds('logSpace', hasLogSpace),
  redundancyRestored: inService((world) => {
    const gaps = listDataGaps(world);
    return gaps.length > 0
      ? gaps
      : listCurrentRiskReasons(world).flatMap((reason) =>
          missing('risk', { reasons: toAnnouncedRisks(world, [reason]).join() }),
        );
  }),
  failbackAllowed: listFailbackGaps,
};

/** Lists what keeps the predicate from being true. */
export function listMissingParts(world: World, predicate: Predicate): MissingParts {
  return (evaluators[predicate.kind] as Evaluator<PredicateKind>)(world, predicate as never);
}

/** Whether the predicate is currently true. */
export function evaluatePredicate(world: World, predicate: Predicate): boolean {
  return listMissingParts(world, predicate).length === 0;
}

export const isPredicate = (condition: { readonly kind: string }): condition is Predicate =>
  Object.hasOwn(evaluators, condition.kind);
