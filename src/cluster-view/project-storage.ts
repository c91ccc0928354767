import type { Disk, NodeId, Resource, World } from '#domain';
import {
  chartStatePath,
  findDiskResource,
  findVolumeCheck,
  hasStoragePath,
  isQuorumDefended,
  isSignatureRecognized,
  isWindowsResponsive,
  listClusterNodes,
  listClusterPartitions,
  listCurrentArrays,
  quorumKind,
  quorumOwner,
  quorumResource,
  resourceState,
  rows,
  storagePathCount,
  tallyVotes,
  volumeAccessPath,
} from '#domain/selectors';
import { type Disclosure, showsServers } from './disclosure.ts';
import { findDelayEnd } from './timers.ts';
import type {
  QuorumView,
  SharedDiskView,
  StorageArrayView,
  VolumeCheckView,
  VotingSide,
} from './view-model.ts';

/** Returns the shared disks other than the quorum disk. Cluster Administrator shows only clustered disks. */
export function projectDisks(world: World, disclosure: Disclosure): readonly SharedDiskView[] {
  if (!disclosure.resources) return [];
  const quorumDisk = quorumResource(world)?.parameters.disk;
  return rows(world, 'disk')
    .filter(({ id }) => id !== quorumDisk)
    .flatMap((disk) => {
      const resource = findDiskResource(world, disk.id);
      const former = resource === undefined ? findFormerResource(world, disk) : undefined;
      if (disclosure.internals) {
        const view = projectDisk(world, disk, resource, true);
        return { ...view, check: projectCheck(world, disk), isUnrecognized: former !== undefined };
      }
      if (resource !== undefined) return projectDisk(world, disk, resource, showsServers(disclosure));
      // Removing the card would reveal the cause, so it shows the resource instead of the disk's volume.
      return former === undefined
        ? []
        : { ...projectDisk(world, disk, former, showsServers(disclosure)), path: former.name, label: '' };
    });
}

/** Finds the resource that used a disk until the disk's signature changed. */
const findFormerResource = (world: World, disk: Disk): Resource | undefined =>
  rows(world, 'resource').find(
    ({ parameters }) => parameters.disk === disk.id && !isSignatureRecognized(world, parameters),
  );

function projectCheck(world: World, disk: Disk | undefined): VolumeCheckView | null {
  const job = findVolumeCheck(world, disk?.id);
  return job === undefined ? null : { startedAt: job.startedAt, endsAt: job.endsAt };
}

function projectDisk(
  world: World,
  disk: Disk,
  resource: Resource | undefined,
  showsPaths: boolean,
): SharedDiskView {
  const state = resource === undefined ? null : resourceState(world, resource.id);
  const isReserved = resource !== undefined && (state === 'Online' || state === 'Offline Pending');
  return {
    id: disk.id,
    number: disk.number,
    path: volumeAccessPath(world, disk),
    label: disk.volume === null || disk.volume.label === disk.volume.letter ? '' : disk.volume.label,
    state,
    reservedBy: isReserved ? (world.entities.group[resource.group]?.owner ?? null) : null,
    isReachable: showsPaths ? rows(world, 'node').some(({ id }) => hasStoragePath(world, id, disk.id)) : null,
    check: null,
    isUnrecognized: false,
  };
}

/** Returns the arrays that provide disks. Cluster Administrator shows neither arrays nor storage paths. */
export function projectArrays(world: World, disclosure: Disclosure): readonly StorageArrayView[] {
  if (!showsServers(disclosure)) return [];
  return rows(world, 'device').flatMap(({ id, cacheDisabled }) => {
    const own = rows(world, 'disk').filter(({ array }) => array === id);
    if (own.length === 0) return [];
    const disks = own.map((disk) => disk.id);
    // A mirrored pair is one panel, which names the arrays that hold current copies.
    const name = [...new Set(own.flatMap(listCurrentArrays))]
      .map((array) => world.entities.device[array]?.name)
      .join(' + ');
    const nodes = rows(world, 'node')
      .map((node) => node.id)
      .filter((node) => disks.some((disk) => storagePathCount(world, node, disk) > 0));
    return [{ id, name, disks, nodes, isWriteCacheOff: disclosure.internals && cacheDisabled === true }];
  });
}

export function projectQuorum(world: World, { resources, internals }: Disclosure): QuorumView | null {
  const resource = quorumResource(world);
  if (resource === undefined || !resources) return null;
  const kind = quorumKind(world);
  const disk =
    resource.parameters.disk === undefined ? undefined : world.entities.disk[resource.parameters.disk];
  const common = {
    kind,
    disk: disk?.id ?? null,
    path: disk === undefined ? '' : volumeAccessPath(world, disk),
    check: internals ? projectCheck(world, disk) : null,
    isUnrecognized: internals && !isSignatureRecognized(world, resource.parameters),
  };
  if (!internals)
    return {
      ...common,
      owner: world.entities.group[resource.group]?.owner ?? null,
      challenge: null,
      sides: [],
    };
  return {
    ...common,
    owner: quorumOwner(world),
    challenge: projectChallenge(world),
    sides: kind === 'mns' ? listVotingSides(world) : [],
  };
}

function projectChallenge(world: World): QuorumView['challenge'] {
  const stage = chartStatePath(world, 'quorum');
  if (stage !== 'contested' && stage !== 'mounting') return null;
  const delay = stage === 'contested' ? 'arbitrationWaitMs' : 'quorumMountMs';
  const endsAt = findDelayEnd(world, 'quorum', delay) ?? world.now;
  return {
    challenger: world.charts.quorum?.context.challenger as NodeId,
    stage,
    isDefended: isQuorumDefended(world),
    startedAt: endsAt - world.timing[delay],
    endsAt,
  };
}

/**
 * Lists the cluster's partitions with their votes. A node whose Cluster service has stopped still has a vote
 * so it is listed with the side that can reach its share.
 */
function listVotingSides(world: World): readonly VotingSide[] {
  const partitions = listClusterPartitions(world);
  const others = listClusterNodes(world)
    .map(({ id }) => id)
    .filter((id) => isWindowsResponsive(world, id) && !partitions.some((nodes) => nodes.includes(id)));
  const sides = partitions.map((nodes) => ({ nodes: [...nodes], tally: tallyVotes(world, nodes) }));
  for (const node of others) {
    const side = sides.find(({ tally }) => tally.shares.includes(node));
    if (side === undefined) sides.push({ nodes: [node], tally: tallyVotes(world, [node]) });
    else side.nodes.push(node);
  }
  const order = listClusterNodes(world).map(({ id }) => id);
  const firstIndex = (nodes: readonly NodeId[]) => order.findIndex((id) => nodes.includes(id));
  return sides
    .toSorted((a, b) => firstIndex(a.nodes) - firstIndex(b.nodes))
    .map(({ nodes, tally: { votes, needed, total, reachesWitness } }) => ({
      nodes: order.filter((id) => nodes.includes(id)),
      votes,
      needed,
      total,
      reachesWitness,
    }));
}
