import { listClusterNodes, quorumResource } from '../cluster/members.ts';
import { isClusterVolumeReady } from '../cluster/resources/volume-checks.ts';
import { groupState, isGroupBusy, resourceState } from '../cluster/states.ts';
import type { Group } from '../cluster/world.ts';
import type { NodeId } from '../core/ids.ts';
import { findEvsByName, findGroupByName, findNodeByName, rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { countAffectedEvsUsers, listScoredEvss } from '../exchange/availability.ts';
import {
  areBackupsScheduled,
  areStoresBackedUp,
  areStoresHealthy,
  hasLogSpace,
  isRestoreMounted,
  listMailLosses,
} from '../exchange/databases/recovery-status.ts';
import { getEvsMonitoringStatus } from '../exchange/exchange-servers.ts';
import { isKerberosWorking } from '../exchange/kerberos.ts';
import {
  areAllMailboxesMounted,
  countDismountedMailboxes,
  getDismountReason,
  logsShareDatabaseDisk,
  type StoreWithStorageGroup,
  storesOf,
} from '../exchange/stores.ts';
import { hasExchangeServicePack } from '../exchange/versions.ts';
import type { ExchangeVirtualServer } from '../exchange/world.ts';
import { areAllMailboxStoresMaintained, hasWorkingRecurringMaintenance } from '../goexchange/readiness.ts';
import { hasCompleteAsrSet } from '../windows/backups.ts';
import { isWindowsRunning } from '../windows/computers.ts';
import type { ComputerNode } from '../windows/world.ts';
import { listComplaints } from './complaints.ts';
import { isPolicyFollowed } from './failover-policies.ts';
import { faultSpecs } from './faults/fault-specs.ts';
import { listUnrepairedFaults } from './faults/unrepaired-faults.ts';
import {
  countIndependentPaths,
  hasUsableServiceAccount,
  isCabledRedundantly,
  isNodeNetworked,
} from './node-preparation.ts';
import {
  countMailboxesOn,
  findOnlineGroup,
  hasExchange2003,
  isGroupPlaced,
  isMailServiceUp,
  isMemberUp,
  servesEveryone,
} from './object-conditions.ts';
import type { Predicate, PredicateKind } from './predicate.ts';
import { listCurrentRiskReasons } from './risk.ts';

type Evaluator<K extends PredicateKind> = (
  world: World,
  predicate: Extract<Predicate, { kind: K }>,
) => boolean;

/**
 * Whether every EVS that has users is up with all its mailboxes mounted. An EVS can be online while one of
 * its storage groups is dismounted (L-6).
 */
const allMailboxesAvailable = (world: World): boolean =>
  listScoredEvss(world).every((evs) => evs.users === 0 || areAllMailboxesMounted(world, evs));

/** Whether the group is online, idle and not about to move, as it may be when a node has just come up. */
function isGroupStable(world: World, group: Group): boolean {
  const mayMove = world.queue.some(
    ({ to, at, event }) =>
      at === world.now && (to === 'cluster' || (to === 'failback' && event.group === group.id)),
  );
  return !mayMove && !isGroupBusy(world, group.id) && groupState(world, group) === 'Online';
}

/** Builds the evaluator of a predicate about one EVS. It is false if the EVS does not exist. */
const onServer =
  <P extends { readonly evs: string }>(
    holds: (world: World, evs: ExchangeVirtualServer, predicate: NoInfer<P>) => boolean,
  ) =>
  (world: World, predicate: P): boolean => {
    const row = findEvsByName(world, predicate.evs);
    return row !== undefined && holds(world, row, predicate);
  };

/** Builds the evaluator of a predicate about one computer. It is false if the computer does not exist. */
const onNode =
  <P extends { readonly node: string }>(
    holds: (world: World, node: ComputerNode, predicate: NoInfer<P>) => boolean,
  ) =>
  (world: World, predicate: P): boolean => {
    const row = findNodeByName(world, predicate.node);
    return row !== undefined && holds(world, row, predicate);
  };

/**
 * The evaluator for each predicate kind. Evaluators test the resulting state, not the steps that led to it.
 */
const evaluators: { readonly [K in PredicateKind]: Evaluator<K> } = {
  nodeCabled: onNode((world, node, { cables }) => isCabledRedundantly(world, node, cables)),
  designSubmitted: ({ goal }) => goal.challenge !== undefined && goal.challenge.submitted !== null,
  nodeRunning: onNode((world, { id }) => isWindowsRunning(world, id)),
  runsOnOnePath: onNode(
    (world, node, { cables }) =>
      isWindowsRunning(world, node.id) && countIndependentPaths(world, node, cables) === 1,
  ),
  nodeNetworked: onNode(isNodeNetworked),
  serviceAccountReady: hasUsableServiceAccount,
  quorumWithoutDisk: (world) => (quorumResource(world)?.resourceType ?? 'Physical Disk') !== 'Physical Disk',
  clusterFormed: (world, { nodes }) =>
    listClusterNodes(world).filter((node) => isMemberUp(world, node)).length >= nodes,
  resourceTypeOnline: (world, { resourceType }) =>
    rows(world, 'resource').some(
      (row) => row.resourceType === resourceType && resourceState(world, row.id) === 'Online',
    ),
  exchangeInstalled: (world, { nodes }) => rows(world, 'node').filter(hasExchange2003).length >= nodes,
  nodesUpdated: (world, { pack, nodes }) =>
    listClusterNodes(world).filter((node) => hasExchangeServicePack(node, pack)).length >= nodes,
  evsUpgraded: onServer(
    (world, evs, { pack }) => (evs.servicePack ?? 0) >= pack && isMailServiceUp(world, evs),
  ),
  evsOnline: (world, { count }) =>
    listScoredEvss(world).filter((evs) => isMailServiceUp(world, evs)).length >= count,
  everyoneServed: (world) =>
    listScoredEvss(world).length > 0 && listScoredEvss(world).every((evs) => servesEveryone(world, evs)),
  shiftOver: (world) =>
    world.now >= world.goal.deadlineMs && listScoredEvss(world).length > 0 && allMailboxesAvailable(world),
  groupOnline: (world, predicate) => {
    const row = findOnlineGroup(world, predicate.group);
    return row !== undefined && isGroupPlaced(world, row, predicate);
  },
  groupsOnline: (world, { groups, atMost }) => {
    const online = groups.flatMap((name) => findOnlineGroup(world, name)?.owner ?? []);
    if (online.length < groups.length) return false;
    const hostedCount = (owner: NodeId): number => online.filter((other) => other === owner).length;
    return online.every((owner) => hostedCount(owner) <= (atMost ?? groups.length));
  },
  failoverRing: isPolicyFollowed,
  failoverSpread: isPolicyFollowed,
  failoverToPassive: isPolicyFollowed,
  randomFailover: isPolicyFollowed,
  evsRemoved: (world, { evs }) => world.cluster !== null && findEvsByName(world, evs) === undefined, // E-69, E-70
  exchangeRemoved: (world, { node }) => findNodeByName(world, node)?.exchange === null, // E-71
  // N-28: An evicted node is no longer a cluster member.
  nodeEvicted: (world, { node }) =>
    world.cluster !== null && findNodeByName(world, node)?.clusterMember === false,
  nodesBackedUp: (world, { nodes }) => listClusterNodes(world).filter(hasCompleteAsrSet).length >= nodes,
  faultSurvived: (world, { fault }) => {
    const row = world.entities.fault[`fault:${fault}`];
    return row?.felt === true && allMailboxesAvailable(world);
  },
  faultMended: (world, { fault }) => {
    const row = world.entities.fault[`fault:${fault}`];
    return row?.felt === true && !listUnrepairedFaults(world).includes(row);
  },
  initialFaultRepaired: (world, { faultKind, target }) =>
    world.events.some(
      ({ type, data }) => type === 'fault.struck' && data.faultKind === faultKind && data.hit === target,
    ) && faultSpecs[faultKind].healed(world, target),
  mailboxesOn: (world, predicate) => countMailboxesOn(world, predicate) >= predicate.atLeast,
  separateStorageGroup: onServer((world, evs) => {
    const isMounted = (placed: StoreWithStorageGroup): boolean =>
      placed.store.storeKind === 'mailbox' && getDismountReason(world, evs, placed) === null;
    return storesOf(evs).some((placed) => !logsShareDatabaseDisk(placed.group) && isMounted(placed));
  }),
  storesMaintained: onServer((_, evs) => areAllMailboxStoresMaintained(evs)),
  maintenancePlanned: onServer(hasWorkingRecurringMaintenance),
  serverAvailable: onServer((world, evs) => getEvsMonitoringStatus(world, evs).state === 'available'),
  storesBackedUp: onServer(areStoresBackedUp),
  backupsScheduled: onServer(areBackupsScheduled),
  restoreMounted: onServer((_, evs) => isRestoreMounted(evs)),
  noRecoveryGroup: onServer((_, evs) => evs.recoveryGroup === undefined),
  storesHealthy: onServer(areStoresHealthy),
  mailRecovered: onServer(
    (world, evs) =>
      countDismountedMailboxes(world, evs) === 0 &&
      !listMailLosses(world).some(({ server, mailboxes }) => server === evs.name && mailboxes > 0),
  ),
  kerberosWorking: onServer(isKerberosWorking),
  directoryAvailable: onServer(
    (world, evs) => evs.directoryAway === undefined && isMailServiceUp(world, evs),
  ),
  clusterVolumeReady: (world, { letter, minSizeMb }) => isClusterVolumeReady(world, letter, minSizeMb),
  noComplaints: onServer(
    (world, evs) =>
      isMailServiceUp(world, evs) &&
      countAffectedEvsUsers(world, evs.id) === 0 &&
      listComplaints(world, evs).length === 0,
  ),
  logSpaceFree: onServer(hasLogSpace),
  redundancyRestored: (world) =>
    listScoredEvss(world).length > 0 &&
    allMailboxesAvailable(world) &&
    listCurrentRiskReasons(world).length === 0,
  failbackAllowed: (world, { group }) => {
    const row = findGroupByName(world, group);
    return row !== undefined && row.failback.kind !== 'prevent' && isGroupStable(world, row);
  },
};

/** Whether the predicate is currently true. */
export function evaluatePredicate(world: World, predicate: Predicate): boolean {
  return (evaluators[predicate.kind] as Evaluator<PredicateKind>)(world, predicate as never);
}
