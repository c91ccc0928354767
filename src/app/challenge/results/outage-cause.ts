import { describeResourceFailure } from '#content';
import type { Device, DomainEvent, Group, NodeId, World } from '#domain';
import {
  canReachDomainController,
  countRecentFailovers,
  findEvsByName,
  getOutputWatts,
  getServingNode,
  groupState,
  hasInputPower,
  hasStoragePath,
  isDeviceOn,
  isPowerSource,
  listClusterNodes,
  listGroupPossibleOwners,
  listGroupResources,
  listOperationalMemberIds,
  mailServiceState,
  quorumKind,
  quorumResource,
  rows,
  tallyVotes,
} from '#domain/selectors';
import { formatDuration, formatNumber, t, translate } from '#i18n';
import { findDeviceModel } from '#levels';
import { injectFailure, type RatedTrial, simulateAftermath } from '#session';

/** The worlds before a trial's failure, immediately after it, and at the end of the trial. */
interface Replay {
  readonly before: World;
  readonly failed: World;
  readonly end: World;
}

/** Keyed by the outages, which the copies of a trial share. Without this, each render would replay the trial. */
const replays = new WeakMap<RatedTrial['outages'], Replay>();

function replayTrial(before: World, trial: RatedTrial): Replay {
  const known = replays.get(trial.outages);
  if (known !== undefined) return known;
  const failed = injectFailure(before, trial);
  const replay = { before, failed, end: simulateAftermath(failed, before.now + trial.repairMs) };
  replays.set(trial.outages, replay);
  return replay;
}

const shutdownKeys: Partial<Record<DomainEvent['type'], 'tripped' | 'upsOverloaded' | 'depleted'>> = {
  'breaker.tripped': 'tripped',
  'ups.overloadShutdown': 'upsOverloaded',
  'ups.depleted': 'depleted',
};

const getNodeName = (world: World, id: NodeId): string => world.entities.node[id]?.name ?? '';

/** Describes each breaker that tripped and each UPS that stopped, with the load that was responsible. */
function describeShutdowns(before: World, failed: World, end: World): readonly string[] {
  const events = end.events.slice(before.events.length);
  const getWatts = (source: Device) => {
    const [overload] = events.flatMap(({ type, subject, data }) =>
      type === 'power.overloaded' && subject === source.id ? data.watts : [],
    );
    return formatNumber(Math.round(overload ?? getOutputWatts(failed, source.id)));
  };
  return events.flatMap(({ type, subject, at }) => {
    const key = shutdownKeys[type];
    const source = rows(before, 'device').find(({ id }) => id === subject);
    if (key === undefined || source === undefined) return [];
    return t(`design-results:cause.${key}`, {
      device: source.name,
      watts: getWatts(source),
      rating: formatNumber(source.ratingWatts ?? 0),
      duration: formatDuration(at - before.now),
    });
  });
}

function describePowerLoss({ before, failed, end }: Replay, { part }: RatedTrial): readonly string[] {
  const lost = rows(before, 'device').filter(
    (device) =>
      (part.kind !== 'device' || part.name !== device.name) &&
      !isPowerSource(device) &&
      isDeviceOn(before, device.id) &&
      !hasInputPower(end, device.id),
  );
  if (lost.length === 0) return [];
  const values = { devices: lost.map(({ name }) => name).join(', '), count: lost.length };
  return [...describeShutdowns(before, failed, end), t('design-results:cause.power', values)];
}

function describeStoppedCluster(end: World): string {
  const running = listClusterNodes(end).flatMap(({ id, device }) => (isDeviceOn(end, device) ? id : []));
  if (running.length === 0) return t('design-results:cause.noNode');
  if (quorumKind(end) === 'mns') {
    const { votes, needed } = tallyVotes(end, running);
    if (votes < needed) return t('design-results:cause.noMajority', { votes, needed });
  }
  const disk = quorumResource(end)?.parameters.disk;
  const isDiskLost = disk !== undefined && !running.some((node) => hasStoragePath(end, node, disk));
  return t(`design-results:cause.${isDiskLost ? 'noQuorumDisk' : 'clusterStopped'}`);
}

/** Gives the last failure on each node that the group tried, and the reason why it tried no other. */
function describeStoppedGroup({ before, end }: Replay, group: Group, evs: string): readonly string[] {
  const resources: readonly string[] = listGroupResources(end, group).map(({ id }) => id);
  const reasons = new Map<string, string>();
  for (const event of end.events)
    if (event.type === 'resource.failed' && event.at >= before.now && resources.includes(event.subject))
      reasons.set(event.data.node, describeResourceFailure(event.data.reason, translate));
  const sentences = [...new Set(reasons.values())].map((reason) => {
    const nodes = [...reasons.keys()].filter((node) => reasons.get(node) === reason).join(', ');
    return t('design-results:cause.failed', { evs, nodes, reason });
  });
  const members = listOperationalMemberIds(end);
  const others = listGroupPossibleOwners(end, group).filter(
    (id) => id !== getServingNode(group) && members.includes(id),
  );
  const threshold = group.failoverThreshold;
  if (others.length === 0) return [...sentences, t('design-results:cause.noOwner', { evs })];
  // A higher threshold cannot help a group that has already failed on every node.
  const isHeldBack =
    groupState(end, group) === 'Failed' &&
    countRecentFailovers(end, group) >= threshold &&
    others.some((id) => !reasons.has(getNodeName(end, id)));
  return isHeldBack ? [...sentences, t('design-results:cause.threshold', { evs, threshold })] : sentences;
}

const hasFrontEnd = (world: World): boolean =>
  rows(world, 'device').some(({ id, model }) => findDeviceModel(model)?.isFrontEnd && isDeviceOn(world, id));

function describeVirtualServer(replay: Replay, evs: string): readonly string[] {
  const { before, end } = replay;
  const row = findEvsByName(end, evs);
  const group = row && end.entities.group[row.group];
  if (row === undefined || group === undefined) return [];
  const members = listOperationalMemberIds(end);
  if (members.length === 0) return [describeStoppedCluster(end)];
  if (groupState(end, group) !== 'Online' || !members.includes(group.owner))
    return describeStoppedGroup(replay, group, evs);
  const names = { evs, node: getNodeName(end, group.owner) };
  if (mailServiceState(end, row.id) === 'down') return [t('design-results:cause.unreachable', names)];
  if (!canReachDomainController(end, group.owner)) return [t('design-results:cause.noController', names)];
  return hasFrontEnd(before) && !hasFrontEnd(end) ? [t('design-results:cause.noFrontEnd')] : [];
}

/**
 * Replays a trial that did not recover, and describes the state in which it left the virtual server that lost
 * the most. Returns no sentences if that state shows no cause.
 */
export function describeOutageCause(world: World, trial: RatedTrial): readonly string[] {
  const [worst] = trial.outages
    .filter((one) => !one.recovered)
    .toSorted((a, b) => b.lostUserMs - a.lostUserMs);
  if (worst === undefined) return [];
  const replay = replayTrial(world, trial);
  return [...describePowerLoss(replay, trial), ...describeVirtualServer(replay, worst.evs)];
}
