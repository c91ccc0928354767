import { members } from '../cluster/members.ts';
import { resourcesOf } from '../cluster/resources/resources.ts';
import { groupState, nodeState, resourceState } from '../cluster/states.ts';
import { evsNamed, groupNamed } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { mailState } from '../exchange/mail-state.ts';
import { servingEvss, usersCounted } from '../exchange/service.ts';
import type { ExchangeVirtualServer } from '../exchange/world.ts';
import { hasRecoverySet } from '../windows/backups.ts';
import type { Predicate } from './goal.ts';
import { mendedSince } from './lacking.ts';
import { holds } from './predicates.ts';
import {
  cabledDevices,
  hasServiceAccount,
  hasTwoAddresses,
  isPreparation,
  type Part,
  type Preparation,
  resourcesOfType,
  servers,
  sharedVolumes,
} from './preparations.ts';

/** The completion condition of a step: either an objective predicate or a prerequisite. */
export type Need = Predicate | Preparation;

/** Progress toward a condition. `done` equals `wanted` if and only if the condition is met. */
export interface Progress {
  readonly done: number;
  readonly wanted: number;
  /** The counted items. Empty if they have no names. */
  readonly parts: readonly Part[];
  /** Whether the condition is waiting for a future event, such as a planned fault. */
  readonly isAwaited: boolean;
}

/**
 * The raw counts for a condition. `wanted` defaults to the number of items, and `done` to the number that are
 * satisfied.
 */
interface Asked {
  readonly parts: readonly Part[];
  readonly wanted?: number;
  readonly done?: number;
  readonly isAwaited?: boolean;
}

type Ask<K extends Need['kind']> = (
  world: World,
  need: Extract<Need, { kind: K }>,
  before: () => World,
) => Asked;

/** Measures a condition that has no partial progress. */
const undivided = (): Asked => ({ parts: [] });

const mailServers = (world: World, isThere: (evs: ExchangeVirtualServer) => boolean): readonly Part[] =>
  servingEvss(world).map((evs) => ({ name: evs.name, isThere: isThere(evs) }));

const withMail = (world: World): readonly Part[] =>
  mailServers(world, ({ id }) => mailState(world, id) === 'up');

const served = (world: World): readonly Part[] =>
  mailServers(world, ({ id }) => usersCounted(world, id) === 0);

const isToCome = (world: World, fault: string): boolean =>
  world.entities.fault[`fault:${fault}`]?.hit == null;

const asks: { readonly [K in Need['kind']]: Ask<K> } = {
  clusterFormed: (world, { nodes }) => {
    const up = new Set(members(world).filter((node) => nodeState(world, node.id) === 'Up'));
    return { parts: servers(world, (node) => up.has(node)), wanted: nodes };
  },
  resourceTypeOnline: (world, { resourceType }) => ({
    parts: resourcesOfType(world, resourceType),
    wanted: 1,
  }),
  exchangeInstalled: (world, { nodes }) => ({
    parts: servers(world, ({ exchange }) => exchange !== null && exchange.version === undefined),
    wanted: nodes,
  }),
  evsOnline: (world, { count }) => ({ parts: withMail(world), wanted: count }),
  everyoneServed: (world) => ({ parts: served(world) }),
  shiftOver: (world) => ({
    parts: served(world),
    isAwaited: world.now < world.goal.deadlineMs && holds(world, { kind: 'everyoneServed' }),
  }),
  groupOnline: (world, { group }) => {
    const row = groupNamed(world, group);
    const resources = row === undefined ? [] : resourcesOf(world, row);
    return {
      parts: resources.map(({ id, name }) => ({ name, isThere: resourceState(world, id) === 'Online' })),
    };
  },
  groupsOnline: (world, { groups }) => ({
    parts: groups.map((name) => {
      const row = groupNamed(world, name);
      return { name, isThere: row !== undefined && groupState(world, row) === 'Online' };
    }),
  }),
  evsRemoved: undivided,
  exchangeRemoved: undivided,
  nodeEvicted: undivided,
  nodesBackedUp: (world, { nodes }) => ({
    parts: members(world).map((node) => ({ name: node.name, isThere: hasRecoverySet(node) })),
    wanted: nodes,
  }),
  faultSurvived: (world, { fault }) => ({
    parts: withMail(world),
    isAwaited: isToCome(world, fault),
  }),
  faultMended: (world, { fault }) => ({ parts: [], isAwaited: isToCome(world, fault) }),
  redundancyRestored: (world, _need, before) => ({ parts: [], ...mendedSince(before(), world) }),
  failbackAllowed: undivided,
  mailboxesOn: (world, { evs, atLeast }) => ({
    parts: [],
    wanted: atLeast,
    done: evsNamed(world, evs)?.users ?? 0,
  }),
  separateStorageGroup: undivided,
  serverAvailable: undivided,
  storesMaintained: undivided,
  maintenancePlanned: undivided,
  cabled: (world, need) => ({ parts: cabledDevices(world, need), wanted: need.devices }),
  windowsInstalled: (world, { nodes }) => ({
    parts: servers(world, ({ edition }) => edition !== 'none'),
    wanted: nodes,
  }),
  addressesSet: (world, { nodes }) => ({
    parts: servers(world, (node) => hasTwoAddresses(world, node)),
    wanted: nodes,
  }),
  domainJoined: (world, { nodes }) => ({
    parts: servers(world, ({ domain }) => domain !== null),
    wanted: nodes,
  }),
  volumesReady: (world, { disks }) => ({ parts: sharedVolumes(world), wanted: disks }),
  serviceAccountMade: (world) => ({ parts: [], done: hasServiceAccount(world) ? 1 : 0 }),
  resourcesOnline: (world, { resourceType, count }) => ({
    parts: resourcesOfType(world, resourceType),
    wanted: count,
  }),
};

/**
 * Computes the current progress toward a condition. `before` returns the world as it was when the condition
 * first became active.
 */
export function progressOf(world: World, need: Need, before: () => World = () => world): Progress {
  const {
    parts,
    isAwaited = false,
    ...asked
  } = (asks[need.kind] as Ask<Need['kind']>)(world, need as never, before);
  const wanted = Math.max(1, asked.wanted ?? parts.length);
  const done = Math.min(wanted, asked.done ?? parts.filter(({ isThere }) => isThere).length);
  if (isPreparation(need)) return { done, wanted, parts, isAwaited };
  // A predicate can be false even if all its items are satisfied. For example, a group can be online on the
  // wrong node.
  const most = holds(world, need) ? wanted : Math.min(done, wanted - 1);
  return { done: isAwaited ? 0 : most, wanted, parts, isAwaited };
}
