import {
  type ComputerNode,
  computerState,
  findBackupByNumber,
  findComputerObject,
  findEvsByName,
  findGroupByName,
  findNetworkByName,
  findNodeByName,
  findResourceByName,
  groupState,
  interfaceState,
  isRunningAsClusterMember,
  isSwitchFlooded,
  listWindowsEvents,
  lostUserMsForEvs,
  networkState,
  nodeState,
  quorumOwner,
  resourceState,
  resourceStateFromStatePath,
  rows,
  type WindowsEvent,
  type World,
} from '#domain';
import { toNetworkName } from './account-steps.ts';
import { checkRunningProgram, checkStore, checkStoreBackup } from './database-expectations.ts';
import { checkAvailabilityRisk, checkCpuUsage, checkVolume } from './disk-steps.ts';
import { checkMonitoring, checkServers, checkServicePack } from './exchange-expectations.ts';
import { checkMaintenanceRun } from './goexchange-steps.ts';
import { checkConfigurationAnalysis, checkDiskVisibility, type ExpectationCheckResult } from './hardware.ts';
import type { HelpDesk } from './help-desk.ts';
import { checkMailboxAccess } from './mail-expectation.ts';
import { checkNlbHost, isNlbNetwork } from './nlb-expectation.ts';

export type { ExpectationCheckResult };

import type { Expectation } from './scenario-schema.ts';

/** The reference times and totals against which expectations are measured. */
export interface ExpectationBaseline {
  readonly start: number;
  readonly lastFault: number;
  /** The time of the latest action, such as a request to move a group or bring it online. */
  readonly lastRequest: number;
  /** Each EVS's downtime at the start of the scenario, in user-milliseconds. */
  readonly lostAtStart: Readonly<Record<string, number>>;
  readonly helpDesk: HelpDesk;
}

type Checker = (world: World, expected: Expectation, since: ExpectationBaseline) => ExpectationCheckResult;

/** Returns a description of the first mismatch, or null if the expectation is met. */
export function findMismatch(
  world: World,
  expected: Expectation,
  since: ExpectationBaseline,
): ExpectationCheckResult {
  for (const key of getSelectorKeys(expected)) {
    const found = checkers[key](world, expected, since);
    if (found !== null) return found;
  }
  return null;
}

const selectors = [
  'node',
  'group',
  'resource',
  'groups',
  'network',
  'interface',
  'quorum',
  'disk',
  'analysis',
  'event',
  'exists',
  'started',
  'lostUserMinutes',
  'backup',
  'store',
  'exchangeServers',
  'monitoring',
  'nlbHost',
  'volume',
  'processors',
  'risk',
  'goexchange',
  'usersWithMail',
  'running',
  'complaint',
  'servicePack',
] as const;

/** A key that identifies the subject of an expectation. */
export type ExpectationSelectorKey = (typeof selectors)[number];

/**
 * Returns an expectation's selector keys. When used with `exists`, `group` is a filter rather than a
 * selector.
 */
export function getSelectorKeys(expected: Expectation): readonly ExpectationSelectorKey[] {
  const isFilter = (key: ExpectationSelectorKey): boolean => key === 'group' && expected.exists !== undefined;
  return selectors.filter((key) => expected[key] !== undefined && !isFilter(key));
}

const checkers: Readonly<Record<ExpectationSelectorKey, Checker>> = {
  node: checkNode,
  group: checkGroup,
  resource: checkResource,
  groups: checkGroups,
  network(world, { network, flooded, ...expected }) {
    const isFlooded = isSwitchFlooded(world) && isNlbNetwork(world, String(network));
    if (flooded !== undefined && flooded !== isFlooded)
      return `network ${network} is ${isFlooded ? '' : 'not '}flooded`;
    if (flooded !== undefined && (expected.state ?? expected.stateNot) === undefined) return null;
    const row = findNetworkByName(world, String(network));
    if (row === undefined) return `network ${network} does not exist`;
    return compareState(`network ${network}`, networkState(world, row.id), expected);
  },
  interface(world, { interface: place, ...expected }) {
    const node = findNodeByName(world, place?.node ?? '');
    const network = findNetworkByName(world, place?.network ?? '');
    if (node === undefined || network === undefined)
      return `${place?.node} has no interface on network ${place?.network}`;
    return compareState(
      `the ${network.name} interface on ${node.name}`,
      interfaceState(world, node.id, network.id),
      expected,
    );
  },
  quorum(world, { held, ...expected }) {
    const id = quorumOwner(world);
    const name = id === null ? 'nobody' : (world.entities.node[id]?.name ?? id);
    const isHeld = id !== null && isRunningAsClusterMember(world, id);
    const wrongOwner = compareOwner('the quorum', name, expected);
    if (wrongOwner !== null) return wrongOwner;
    return held === undefined || held === isHeld ? null : `the quorum is ${isHeld ? '' : 'not '}held`;
  },
  disk: checkDiskVisibility,
  analysis: checkConfigurationAnalysis,
  event: checkEvent,
  exists: checkExists,
  started: checkStartOrder,
  lostUserMinutes: checkDowntime,
  backup: checkBackup,
  store: checkStore,
  exchangeServers: checkServers,
  monitoring: checkMonitoring,
  nlbHost: checkNlbHost,
  volume: checkVolume,
  processors: checkCpuUsage,
  risk: checkAvailabilityRisk,
  goexchange: checkMaintenanceRun,
  usersWithMail: checkMailboxAccess,
  servicePack: checkServicePack,
  running: checkRunningProgram,
  complaint: (world, expected, { helpDesk }) => helpDesk.check(world, expected),
};

function checkBackup(world: World, expected: Expectation): ExpectationCheckResult {
  const { backup, holds = [], without = [] } = expected;
  if (backup !== undefined && 'evs' in backup) return checkStoreBackup(world, backup, expected);
  const node = findNodeByName(world, backup?.node ?? '');
  const set = node === undefined ? undefined : findBackupByNumber(node, backup?.number ?? 0);
  if (set === undefined) return `backup ${backup?.number} of ${backup?.node} does not exist`;
  const contents: readonly string[] = [...set.contents, ...(set.floppy ? ['floppy'] : [])];
  const isRight =
    holds.every((part) => contents.includes(part)) && !without.some((part) => contents.includes(part));
  return isRight ? null : `the backup contains ${contents.join(', ')}`;
}

/** Checks a computer's power state, Exchange installation and domain membership. */
function checkComputer(
  world: World,
  node: ComputerNode,
  { screen, exchange, domain }: Expectation,
): ExpectationCheckResult {
  const state = computerState(world, node.id);
  if (screen !== undefined && state !== screen) return `the state of computer ${node.name} is "${state}"`;
  if (exchange !== undefined && (node.exchange !== null) !== exchange)
    return `Exchange is ${exchange ? 'not ' : ''}installed on ${node.name}`;
  if (domain !== undefined && (node.domain !== null) !== domain)
    return `${node.name} is ${domain ? 'not ' : ''}in the domain`;
  return null;
}

function checkNode(
  world: World,
  { node: name = '', service, nodeId, ...expected }: Expectation,
): ExpectationCheckResult {
  const node = findNodeByName(world, name);
  if (node === undefined) return `node ${name} does not exist`;
  const wrong = checkComputer(world, node, expected);
  if (wrong !== null) return wrong;
  const runs = isRunningAsClusterMember(world, node.id) ? 'Running' : 'Stopped';
  if (service !== undefined && service !== runs) return `the Cluster service on ${name} is ${runs}`;
  if (nodeId !== undefined && node.nodeNumber !== nodeId) return `${name} has node ID ${node.nodeNumber}`;
  const state = node.clusterMember ? nodeState(world, node.id) : 'Evicted';
  return compareState(`node ${name}`, state, expected);
}

function checkGroup(world: World, { group: name = '', ...expected }: Expectation): ExpectationCheckResult {
  const group = findGroupByName(world, name);
  if (group === undefined) return `group ${name} does not exist`;
  const wrongOwner = compareOwner(`group ${name}`, world.entities.node[group.owner]?.name ?? '', expected);
  return wrongOwner ?? compareState(`group ${name}`, groupState(world, group), expected);
}

function checkResource(
  world: World,
  { resource: name = '', ...expected }: Expectation,
): ExpectationCheckResult {
  const resource = findResourceByName(world, name);
  if (resource === undefined) return `resource ${name} does not exist`;
  const owner = world.entities.group[resource.group]?.owner;
  const ownerName = owner === undefined ? '' : (world.entities.node[owner]?.name ?? '');
  const wrongOwner = compareOwner(`resource ${name}`, ownerName, expected);
  return wrongOwner ?? compareState(`resource ${name}`, resourceState(world, resource.id), expected);
}

/**
 * Checks each state that a resource has entered since event index `sinceEvent`. This includes states with no
 * duration, such as Failed before an immediate restart.
 */
export function checkResourceStateHistory(
  world: World,
  { resource: name, ...expected }: Expectation,
  sinceEvent: number,
): readonly ExpectationCheckResult[] {
  const row = name === undefined ? undefined : findResourceByName(world, name);
  if (row === undefined) return [];
  return world.events.slice(sinceEvent).flatMap((event) => {
    if (event.type !== 'resource.stateChanged' || event.data.resource !== row.name) return [];
    const wrongOwner = compareOwner(`resource ${row.name}`, event.data.node, expected);
    return [
      wrongOwner ?? compareState(`resource ${row.name}`, resourceStateFromStatePath(event.data.to), expected),
    ];
  });
}

function checkGroups(
  world: World,
  { groups: pattern = '', ownersAtLeast, allState }: Expectation,
): ExpectationCheckResult {
  const pieces = pattern.split('*').map((piece) => piece.replaceAll(/[^\w\s]/g, String.raw`\$&`));
  const shape = new RegExp(`^${pieces.join('.*')}$`);
  const chosen = rows(world, 'group').filter(({ name }) => shape.test(name));
  if (chosen.length === 0) return `no group name matches ${pattern}`;
  const owners = new Set(chosen.map(({ owner }) => owner)).size;
  if (ownersAtLeast !== undefined && owners < ownersAtLeast)
    return `the groups that match ${pattern} have ${owners} owners`;
  const other = chosen.find((group) => allState !== undefined && groupState(world, group) !== allState);
  return other === undefined ? null : `group ${other.name} is ${groupState(world, other)}`;
}

function checkEvent(world: World, expected: Expectation, since: ExpectationBaseline): ExpectationCheckResult {
  const { event: id, source, on, log, about, count } = expected;
  const from = since[expected.since ?? 'lastFault'];
  const logs = rows(world, 'node')
    .filter(({ name }) => on === undefined || name === on)
    .flatMap(({ name }) => listWindowsEvents(world, name));
  const matches = (entry: WindowsEvent): boolean =>
    entry.eventId === id &&
    entry.at >= from &&
    (source === undefined || entry.source === source) &&
    (log === undefined || entry.log === log) &&
    (about === undefined || Object.values(entry.params).includes(about));
  const found = logs.filter(matches).length;
  if (count !== undefined) return found === count ? null : `event ${id} was logged ${found} times`;
  return found > 0 ? null : `event ${id} was not logged`;
}

/**
 * Checks whether an object exists. `type` and `group`, either inside or next to `exists`, match any resource
 * of that type in the group.
 */
function checkExists(
  world: World,
  { exists = {}, is = true, ...beside }: Expectation,
): ExpectationCheckResult {
  const { node, resource, network, evs, computerObject, type = beside.type, group = beside.group } = exists;
  const groupRow = group === undefined ? undefined : findGroupByName(world, group);
  const found =
    type === undefined
      ? [
          resource === undefined ? undefined : findResourceByName(world, resource),
          resource === undefined ? groupRow : undefined,
          node === undefined ? undefined : findNodeByName(world, node),
          network === undefined ? undefined : findNetworkByName(world, network),
          evs === undefined ? undefined : findEvsByName(world, evs),
          computerObject === undefined
            ? undefined
            : findComputerObject(world, toNetworkName(world, computerObject)),
        ].some((row) => row !== undefined)
      : rows(world, 'resource').some((row) => row.resourceType === type && row.group === groupRow?.id);
  const what = type ?? resource ?? group ?? node ?? network ?? evs ?? computerObject;
  return found === is ? null : `${what} ${found ? 'exists' : 'does not exist'}`;
}

/**
 * Checks that resources began coming online in the expected order, or simultaneously, since the last request.
 */
function checkStartOrder(
  world: World,
  { started = [] }: Expectation,
  since: ExpectationBaseline,
): ExpectationCheckResult {
  const wanted = Array.isArray(started) ? started : started.together;
  const starts = world.events.flatMap((event) =>
    event.type === 'resource.starting' &&
    event.at >= since.lastRequest &&
    wanted.includes(event.data.resource)
      ? [{ name: event.data.resource, at: event.at }]
      : [],
  );
  const missing = wanted.find((name) => !starts.some((start) => start.name === name));
  if (missing !== undefined) return `${missing} has not started coming online`;
  const firsts = wanted.map((name) => starts.findIndex((start) => start.name === name));
  if (!Array.isArray(started)) {
    const times = new Set(firsts.map((place) => starts[place]?.at));
    return times.size === 1 ? null : `the resources started at ${times.size} different times`;
  }
  const inOrder = firsts.every((place, index) => index === 0 || place > (firsts[index - 1] ?? -1));
  const order = firsts.toSorted((a, b) => a - b).map((place) => starts[place]?.name);
  return inOrder ? null : `the resources started in this order: ${order.join(', ')}`;
}

/** Checks an EVS's downtime since the start of the scenario, in user-minutes. */
function checkDowntime(
  world: World,
  expected: Expectation,
  { lostAtStart }: ExpectationBaseline,
): ExpectationCheckResult {
  const name = expected.lostUserMinutes?.evs ?? '';
  const evs = findEvsByName(world, name);
  if (evs === undefined) return `EVS ${name} does not exist`;
  const minutes = (lostUserMsForEvs(world, evs.id) - (lostAtStart[evs.name] ?? 0)) / 60_000;
  const { is, atMost, atLeast } = expected;
  const wrong =
    (typeof is === 'number' && Math.abs(minutes - is) > 1e-9) ||
    (atMost !== undefined && minutes > atMost) ||
    (atLeast !== undefined && minutes < atLeast);
  return wrong ? `${name} has ${minutes} user-minutes of downtime` : null;
}

/** Returns the downtime so far in user-milliseconds, by EVS name. */
export function getDowntimeByEvs(world: World): Readonly<Record<string, number>> {
  return Object.fromEntries(rows(world, 'evs').map((evs) => [evs.name, lostUserMsForEvs(world, evs.id)]));
}

function compareState(
  what: string,
  state: string,
  { state: wanted, stateNot }: Expectation,
): ExpectationCheckResult {
  const wrong = (wanted !== undefined && state !== wanted) || state === stateNot;
  return wrong ? `${what} is ${state}` : null;
}

function compareOwner(
  what: string,
  is: string,
  { owner, ownerNot, ownerIn }: Expectation,
): ExpectationCheckResult {
  const isOwner = (name: string): boolean => name.toLowerCase() === is.toLowerCase();
  const wrong =
    (owner !== undefined && !isOwner(owner)) ||
    (ownerNot !== undefined && isOwner(ownerNot)) ||
    (ownerIn !== undefined && !ownerIn.some(isOwner));
  return wrong ? `${what} is owned by ${is}` : null;
}
