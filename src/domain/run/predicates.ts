import { members } from '../cluster/members.ts';
import { groupBusy, groupState, nodeState, resourceState } from '../cluster/states.ts';
import type { Group } from '../cluster/world.ts';
import type { NodeId } from '../core/ids.ts';
import { evsNamed, groupNamed, nodeNamed, rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { serverStatus } from '../exchange/exchange-servers.ts';
import { mailState } from '../exchange/mail-state.ts';
import { servingEvss, usersCounted } from '../exchange/service.ts';
import {
  logsBesideData,
  mailboxesNotMounted,
  type PlacedStore,
  storeProblem,
  storesOf,
} from '../exchange/stores.ts';
import { isMaintained, isMaintenancePlanned } from '../goexchange/readiness.ts';
import { hasRecoverySet } from '../windows/backups.ts';
import { unhealedFaults } from './faults/unhealed-faults.ts';
import type { Predicate, PredicateKind } from './goal.ts';
import { riskReasons } from './risk.ts';

type Test<K extends PredicateKind> = (world: World, predicate: Extract<Predicate, { kind: K }>) => boolean;

/**
 * Whether every EVS that has users is up with all its mailboxes mounted. An EVS can be online while one of
 * its storage groups is dismounted (L-6).
 */
const allHaveMail = (world: World): boolean =>
  servingEvss(world).every(
    (evs) => evs.users === 0 || (mailState(world, evs.id) === 'up' && mailboxesNotMounted(world, evs) === 0),
  );

/** Whether the group is online, idle and not about to move, as it may be when a node has just come up. */
function rests(world: World, group: Group): boolean {
  const leaves = world.queue.some(
    ({ to, at, event }) =>
      at === world.now && (to === 'cluster' || (to === 'failback' && event.group === group.id)),
  );
  return !leaves && !groupBusy(world, group.id) && groupState(world, group) === 'Online';
}

/**
 * The evaluator for each predicate kind. Evaluators test the resulting state, not the steps that led to it.
 */
const tests: { readonly [K in PredicateKind]: Test<K> } = {
  clusterFormed: (world, { nodes }) =>
    members(world).filter((node) => nodeState(world, node.id) === 'Up').length >= nodes,
  resourceTypeOnline: (world, { resourceType }) =>
    rows(world, 'resource').some(
      (row) => row.resourceType === resourceType && resourceState(world, row.id) === 'Online',
    ),
  exchangeInstalled: (world, { nodes }) =>
    rows(world, 'node').filter(({ exchange }) => exchange !== null && exchange.version === undefined)
      .length >= nodes,
  evsOnline: (world, { count }) =>
    servingEvss(world).filter((evs) => mailState(world, evs.id) === 'up').length >= count,
  everyoneServed: (world) =>
    servingEvss(world).length > 0 && servingEvss(world).every(({ id }) => usersCounted(world, id) === 0),
  shiftOver: (world) =>
    world.now >= world.goal.deadlineMs && servingEvss(world).length > 0 && allHaveMail(world),
  groupOnline: (world, { group, on }) => {
    const row = groupNamed(world, group);
    if (row === undefined || groupState(world, row) !== 'Online') return false;
    return on === undefined || on.includes(world.entities.node[row.owner]?.name ?? '');
  },
  groupsOnline: (world, { groups, atMost }) => {
    const online = groups.flatMap((name) => {
      const row = groupNamed(world, name);
      return row !== undefined && groupState(world, row) === 'Online' ? [row.owner] : [];
    });
    if (online.length < groups.length) return false;
    const carried = (owner: NodeId): number => online.filter((other) => other === owner).length;
    return online.every((owner) => carried(owner) <= (atMost ?? groups.length));
  },
  evsRemoved: (world, { evs }) => world.cluster !== null && evsNamed(world, evs) === undefined, // E-69, E-70
  exchangeRemoved: (world, { node }) => nodeNamed(world, node)?.exchange === null, // E-71
  // N-28
  nodeEvicted: (world, { node }) => world.cluster !== null && nodeNamed(world, node)?.clusterMember === false,
  nodesBackedUp: (world, { nodes }) => members(world).filter(hasRecoverySet).length >= nodes,
  faultSurvived: (world, { fault }) => {
    const row = rows(world, 'fault').find((planned) => planned.id === `fault:${fault}`);
    return row?.felt === true && allHaveMail(world);
  },
  faultMended: (world, { fault }) => {
    const row = world.entities.fault[`fault:${fault}`];
    return row?.felt === true && !unhealedFaults(world).includes(row);
  },
  mailboxesOn: (world, { evs, atLeast }) => (evsNamed(world, evs)?.users ?? 0) >= atLeast,
  separateStorageGroup: (world, { evs }) => {
    const row = evsNamed(world, evs);
    if (row === undefined) return false;
    const works = (placed: PlacedStore): boolean =>
      placed.store.storeKind === 'mailbox' && storeProblem(world, row, placed) === null;
    return storesOf(row).some((placed) => !logsBesideData(placed.group) && works(placed));
  },
  storesMaintained: (world, { evs }) => {
    const row = evsNamed(world, evs);
    return row !== undefined && isMaintained(row);
  },
  maintenancePlanned: (world, { evs }) => {
    const row = evsNamed(world, evs);
    return row !== undefined && isMaintenancePlanned(world, row);
  },
  serverAvailable: (world, { evs }) => {
    const row = evsNamed(world, evs);
    return row !== undefined && serverStatus(world, row).state === 'available';
  },
  redundancyRestored: (world) =>
    servingEvss(world).length > 0 && allHaveMail(world) && riskReasons(world).length === 0,
  failbackAllowed: (world, { group }) => {
    const row = groupNamed(world, group);
    return row !== undefined && row.failback.kind !== 'prevent' && rests(world, row);
  },
};

/** Whether the predicate is currently true. */
export function holds(world: World, predicate: Predicate): boolean {
  return (tests[predicate.kind] as Test<PredicateKind>)(world, predicate as never);
}
