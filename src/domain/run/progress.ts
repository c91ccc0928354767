import { listClusterNodes } from '../cluster/members.ts';
import { listGroupResources } from '../cluster/resources/resources.ts';
import { resourceState } from '../cluster/states.ts';
import { findGroupByName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { hasExchangeServicePack } from '../exchange/versions.ts';
import { supportsClustering } from '../windows/editions.ts';
import type { ComputerNode } from '../windows/world.ts';
import { listPolicyCompliance } from './failover-policies.ts';
import {
  countMailboxesOn,
  findOnlineGroup,
  hasExchange2003,
  isMemberUp,
  listPlacementGaps,
} from './object-conditions.ts';
import { listAsrGaps } from './objectives/backup-conditions.ts';
import { isPatchedAndUp } from './objectives/current-cluster-conditions.ts';
import type { Predicate, PredicateKind } from './predicate.ts';
import { evaluatePredicate } from './predicates.ts';
import { getRedundancyProgress } from './redundancy-progress.ts';
import type { ScoredService } from './services/scored-service.ts';
import { isDataAvailable, isServiceUp, listScoredServices, servesEveryone } from './services/services.ts';
import {
  type ConditionItemStatus,
  hasAddressesOnTwoSubnets,
  hasServiceAccountCandidate,
  isStepOnlyCondition,
  listCablingProgress,
  listDiskPreparationProgress,
  listOnlineProgressForType,
  listProgressPerServer,
  type StepOnlyCondition,
} from './step-prerequisites.ts';

/** The completion condition of a step: either an objective predicate or a step-only condition. */
export type StepCondition = Predicate | StepOnlyCondition;

/** Progress toward a condition. `done` equals `wanted` if and only if the condition is met. */
export interface ConditionProgress {
  readonly done: number;
  readonly wanted: number;
  /** The counted items. Empty if they have no names. */
  readonly parts: readonly ConditionItemStatus[];
  /** Whether the condition is waiting for a future event, such as a planned fault. */
  readonly isAwaited: boolean;
}

/**
 * The raw counts for a condition. `wanted` defaults to the number of items, and `done` to the number that are
 * satisfied.
 */
interface Measurement {
  readonly parts: readonly ConditionItemStatus[];
  readonly wanted?: number;
  readonly done?: number;
  readonly isAwaited?: boolean;
}

type Measure<K extends StepCondition['kind']> = (
  world: World,
  condition: Extract<StepCondition, { kind: K }>,
  before: () => World,
) => Measurement;

const serviceItems = (
  world: World,
  isSatisfied: (world: World, service: ScoredService) => boolean,
): readonly ConditionItemStatus[] =>
  listScoredServices(world).map((service) => ({
    name: service.name,
    isSatisfied: isSatisfied(world, service),
  }));

const memberItems = (
  world: World,
  isSatisfied: (node: ComputerNode) => boolean,
): readonly ConditionItemStatus[] =>
  listClusterNodes(world).map((node) => ({ name: node.name, isSatisfied: isSatisfied(node) }));

const isFaultPending = (world: World, fault: string): boolean =>
  world.entities.fault[`fault:${fault}`]?.hit == null;

/** How to measure each condition. A predicate that is not listed has no partial progress. */
const measures: { readonly [K in PredicateKind]?: Measure<K> } & {
  readonly [K in StepOnlyCondition['kind']]: Measure<K>;
} = {
  clusterFormed: (world, { nodes }) => ({
    parts: listProgressPerServer(world, (node) => isMemberUp(world, node)),
    wanted: nodes,
  }),
  resourceTypeOnline: (world, { resourceType }) => ({
    parts: listOnlineProgressForType(world, resourceType),
    wanted: 1,
  }),
  exchangeInstalled: (world, { nodes }) => ({
    parts: listProgressPerServer(world, hasExchange2003),
    wanted: nodes,
  }),
  nodesPatched: (world, { nodes }) => ({
    parts: memberItems(world, (node) => isPatchedAndUp(world, node)),
    wanted: nodes,
  }),
  nodesUpdated: (world, { pack, nodes }) => ({
    parts: memberItems(world, (node) => hasExchangeServicePack(node, pack)),
    wanted: nodes,
  }),
  evsOnline: (world, { count }) => ({ parts: serviceItems(world, isServiceUp), wanted: count }),
  everyoneServed: (world) => ({ parts: serviceItems(world, servesEveryone) }),
  designSubmitted: () => ({ parts: [] }),
  shiftOver: (world) => ({
    parts: serviceItems(world, servesEveryone),
    isAwaited: world.now < world.goal.deadlineMs && evaluatePredicate(world, { kind: 'everyoneServed' }),
  }),
  groupOnline: (world, condition) => {
    const row = findGroupByName(world, condition.group);
    const resources = row === undefined ? [] : listGroupResources(world, row);
    // Resources that are online on the wrong node are not progress.
    const isPlaced = row !== undefined && listPlacementGaps(world, row, condition).length === 0;
    return {
      parts: resources.map(({ id, name }) => ({
        name,
        isSatisfied: isPlaced && resourceState(world, id) === 'Online',
      })),
    };
  },
  groupsOnline: (world, { groups }) => ({
    parts: groups.map((name) => ({ name, isSatisfied: findOnlineGroup(world, name) !== undefined })),
  }),
  failoverRing: (world, policy) => ({ parts: listPolicyCompliance(world, policy) }),
  failoverSpread: (world, policy) => ({ parts: listPolicyCompliance(world, policy) }),
  failoverToPassive: (world, policy) => ({ parts: listPolicyCompliance(world, policy) }),
  randomFailover: (world, policy) => ({ parts: listPolicyCompliance(world, policy) }),
  nodesBackedUp: (world, condition) => ({
    parts: memberItems(world, (node) => listAsrGaps(node, condition).length === 0),
    wanted: condition.nodes,
  }),
  faultSurvived: (world, { fault }) => ({
    parts: serviceItems(world, isDataAvailable),
    isAwaited: isFaultPending(world, fault),
  }),
  outageBridged: (world, { fault }) => ({ parts: [], isAwaited: isFaultPending(world, fault) }),
  faultMended: (world, { fault }) => ({ parts: [], isAwaited: isFaultPending(world, fault) }),
  redundancyRestored: (world, _condition, before) => ({
    parts: [],
    ...getRedundancyProgress(before(), world),
  }),
  mailboxesOn: (world, condition) => ({
    parts: [],
    wanted: condition.atLeast,
    done: countMailboxesOn(world, condition),
  }),
  cabled: (world, condition) => ({
    parts: listCablingProgress(world, condition),
    wanted: condition.devices,
  }),
  windowsInstalled: (world, { nodes }) => ({
    parts: listProgressPerServer(world, ({ name, edition }) =>
      world.frontEnds?.includes(name) ? edition !== 'none' : supportsClustering(edition),
    ),
    wanted: nodes,
  }),
  addressesSet: (world, { nodes }) => ({
    parts: listProgressPerServer(world, (node) => hasAddressesOnTwoSubnets(world, node)),
    wanted: nodes,
  }),
  domainJoined: (world, { nodes }) => ({
    parts: listProgressPerServer(world, ({ domain }) => domain !== null),
    wanted: nodes,
  }),
  volumesReady: (world, { disks }) => ({ parts: listDiskPreparationProgress(world), wanted: disks }),
  serviceAccountMade: (world) => ({ parts: [], done: hasServiceAccountCandidate(world) ? 1 : 0 }),
  resourcesOnline: (world, { resourceType, count, outsideClusterGroup }) => ({
    parts: listOnlineProgressForType(world, resourceType, outsideClusterGroup),
    wanted: count,
  }),
};

/**
 * Computes the current progress toward a condition. `before` returns the world as it was when the condition
 * first became active.
 */
export function getConditionProgress(
  world: World,
  condition: StepCondition,
  before: () => World = () => world,
): ConditionProgress {
  const measure = measures[condition.kind] as Measure<StepCondition['kind']> | undefined;
  const { parts, isAwaited = false, ...measured } = measure?.(world, condition, before) ?? { parts: [] };
  const wanted = Math.max(1, measured.wanted ?? parts.length);
  const done = Math.min(wanted, measured.done ?? parts.filter(({ isSatisfied }) => isSatisfied).length);
  if (isStepOnlyCondition(condition)) return { done, wanted, parts, isAwaited };
  // A predicate can be false even if all its items are satisfied. For example, a group can be online on the
  // wrong node.
  const capped = evaluatePredicate(world, condition) ? wanted : Math.min(done, wanted - 1);
  return { done: isAwaited ? 0 : capped, wanted, parts, isAwaited };
}
