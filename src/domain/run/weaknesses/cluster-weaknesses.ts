import { minutes } from '#kernel';
import { findWitnessResource } from '../../cluster/dynamic-quorum/state.ts';
import { getFailoverLimit } from '../../cluster/groups/group-policy.ts';
import { shouldBeOnline, staysOfflineOnClusterStart } from '../../cluster/groups/persistent-state.ts';
import { quorumResource } from '../../cluster/members.ts';
import { pollIntervalsOf } from '../../cluster/resources/health.ts';
import { listGroupResources } from '../../cluster/resources/resources.ts';
import { getWatchdogDelayMs } from '../../cluster/stored-properties.ts';
import type { Cluster, Resource } from '../../cluster/world.ts';
import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { findEvsInGroup, findSystemAttendant } from '../../exchange/exchange-resources.ts';
import { findResourceService } from '../../exchange/protocol-services.ts';
import { driveLetterOfPath, listAllowedDataDriveLetters } from '../../exchange/stores.ts';
import type { ExchangeVirtualServer } from '../../exchange/world.ts';
import { defineLoss } from './safeguards.ts';
import { listGroupNamesWhere, listResourceNamesWhere } from './setting-weaknesses.ts';
import type { WeaknessSpec } from './weakness.ts';
import type { Safeguard } from './weakness-id.ts';

/** The limits beyond which a setting defeats failure detection or failover. Each is far from its default [SIM]. */
const limits = {
  checkIntervalMs: minutes(5),
  restartsPerHour: 60,
  restarts: 15,
  failovers: 50,
  timeoutMs: { from: minutes(1), to: minutes(60) },
};
/** A quarter of the default size (Q-8) [SIM]. */
const MIN_QUORUM_LOG_KB = 1024;

const clusterNameIf = ({ cluster }: World, matches: (cluster: Cluster) => boolean): readonly string[] =>
  cluster !== null && matches(cluster) ? [cluster.name] : [];

/** The quorum resource and the witness are left out, because each can be retired once another has taken over. */
const listResourcesInUse = (world: World, isInUse: (resource: Resource) => boolean): readonly Safeguard[] =>
  rows(world, 'resource')
    .filter(
      (resource) => isInUse(resource) && resource !== (quorumResource(world) ?? findWitnessResource(world)),
    )
    .map(({ id, resourceType, name, group }) => {
      const evs = findEvsInGroup(world, { id: group })?.id;
      return { id, kind: resourceType, name, ...(evs === undefined ? {} : { evs }) };
    });

/** A resource that was in use at the start has been taken offline or deleted (G-11). */
export const resourceOfflineWeakness: WeaknessSpec = {
  ...defineLoss(
    'resourceOffline',
    (world) => listResourcesInUse(world, (one) => shouldBeOnline(world, one)),
    // A level can begin with its EVS offline.
    (world) =>
      listResourcesInUse(
        world,
        (one) => shouldBeOnline(world, one) || findResourceService(one.resourceType) !== undefined,
      ),
  ),
  isAcceptable: (world, subject) => (quorumResource(world) ?? findWitnessResource(world))?.name === subject,
};

const listDataDriveLetters = ({ storageGroups }: ExchangeVirtualServer): readonly string[] =>
  storageGroups
    .flatMap(({ logPath, stores }) => [logPath, ...stores.map(({ database }) => database)])
    .map(driveLetterOfPath);

/** A System Attendant does not depend on a disk that holds its data, so it can start without it (E-32). */
export const dependencyMissingWeakness: WeaknessSpec = {
  standing: (world) =>
    rows(world, 'evs').flatMap((evs) => {
      const letters = listAllowedDataDriveLetters(world, evs);
      const isCovered = listDataDriveLetters(evs).every((letter) => letters.includes(letter));
      return isCovered ? [] : (findSystemAttendant(world, evs)?.name ?? []);
    }),
};

function getLongestCheckIntervalMs(world: World, resource: Resource): number {
  const { looksAliveMs, isAliveMs } = pollIntervalsOf(world, resource);
  return Math.max(looksAliveMs, isAliveMs);
}

/** A resource is in maintenance mode, or is checked so rarely that a failure goes unnoticed (C-4, R-32). */
export const checksOffWeakness: WeaknessSpec = {
  standing: (world) =>
    listResourceNamesWhere(
      world,
      (one) => one.maintenance === true || getLongestCheckIntervalMs(world, one) > limits.checkIntervalMs,
    ),
};

/** A failing resource would restart on the same node for so long that its group does not fail over. */
export const restartsUnlimitedWeakness: WeaknessSpec = {
  standing: (world) =>
    listResourceNamesWhere(
      world,
      ({ restartThreshold, restartPeriodMs }) =>
        restartThreshold > limits.restarts ||
        restartThreshold * minutes(60) > limits.restartsPerHour * restartPeriodMs,
    ),
};

/** A resource's pending timeout can expire during a normal start, or lets a hung start last for hours. */
export const timeoutUnsuitableWeakness: WeaknessSpec = {
  standing: (world) =>
    listResourceNamesWhere(
      world,
      ({ pendingTimeoutMs: ms }) => ms < limits.timeoutMs.from || ms > limits.timeoutMs.to,
    ),
};

/** A node whose Cluster service hangs would keep its groups (N-36). */
export const hangDetectionOffWeakness: WeaknessSpec = {
  standing: (world) =>
    clusterNameIf(
      world,
      () => (getWatchdogDelayMs(world) ?? Number.POSITIVE_INFINITY) > limits.checkIntervalMs,
    ),
};

/** The cluster still runs with a switch that bypasses the quorum or its log. */
export const recoveryModeWeakness: WeaknessSpec = {
  standing: (world) =>
    clusterNameIf(world, ({ startMode }) => startMode !== 'normal' && startMode !== 'resetQuorumLog'),
};

/** Defines a weakness of a quorum in an EVS's group, where the cluster and Exchange fail together. */
const defineSharedQuorum = (isDiskless: boolean): WeaknessSpec => ({
  standing(world) {
    const quorum = quorumResource(world);
    if (quorum === undefined || !rows(world, 'evs').some(({ group }) => group === quorum.group)) return [];
    return (quorum.parameters.disk === undefined) === isDiskless ? [quorum.name] : [];
  },
});

export const quorumOnDataDiskWeakness = defineSharedQuorum(false);
export const quorumInServerGroupWeakness = defineSharedQuorum(true);

export const quorumLogSmallWeakness: WeaknessSpec = {
  generation: '2003',
  standing: (world) => clusterNameIf(world, ({ quorumLog }) => quorumLog.maxSizeKb < MIN_QUORUM_LOG_KB),
};

/** The hours from 9:00 AM to 5:00 PM [SIM]. */
const OFFICE_HOURS = [9, 10, 11, 12, 13, 14, 15, 16];

/** A group can fail back, and so interrupt its users, during office hours (P-4). */
export const daytimeFailbackWeakness: WeaknessSpec = {
  standing: (world) =>
    rows(world, 'group').flatMap(({ name, failback, preferredOwners }) => {
      if (failback.kind !== 'window' || preferredOwners.length === 0) return [];
      const hoursAfterStart = (hour: number) => (hour - failback.from + 24) % 24;
      return OFFICE_HOURS.some((hour) => hoursAfterStart(hour) < hoursAfterStart(failback.to)) ? name : [];
    }),
};

/** A group that keeps failing would move between the nodes almost indefinitely (P-1). */
export const failoversUnlimitedWeakness: WeaknessSpec = {
  standing: (world) =>
    listGroupNamesWhere(world, (group) => getFailoverLimit(world, group) > limits.failovers),
};

/** A group that is in use would stay offline after the cluster restarts (G-11). */
export const staysOfflineWeakness: WeaknessSpec = {
  standing: (world) =>
    listGroupNamesWhere(
      world,
      (group) =>
        staysOfflineOnClusterStart(world, group) &&
        listGroupResources(world, group).some((one) => shouldBeOnline(world, one)),
    ),
};
