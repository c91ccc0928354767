import { findNodeByName, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { serversOnLoop } from '../../hardware/fibre-channel-loops.ts';
import type { Disk } from '../../hardware/world.ts';
import { isWindowsRunning } from '../../windows/computers.ts';
import {
  diskUnreachableReason,
  findDiskResource,
  isDiskVisible,
  visibleDisks,
} from '../../windows/storage.ts';
import { volumeAccessPath } from '../../windows/volumes.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { parseDisklessQuorumType } from '../membership/quorum-kind.ts';
import {
  type AnalysisRequest,
  type AnalysisTask,
  createLeafAnalysisTask,
  createParentAnalysisTask,
} from './task.ts';

/** The minimum size of a quorum disk. */
const minimumQuorumMb = 50;

/**
 * Returns the possible quorum disks, ordered by number. Each is a basic (L-31) MBR (L-33) disk of at least 50
 * MB that uses NTFS and is visible to all the computers.
 */
export function suitableQuorumDisks(world: World, nodeNames: readonly string[]): readonly Disk[] {
  const nodes = nodeNames.map((name) => findNodeByName(world, name));
  const [first] = nodes;
  if (first === undefined || nodes.includes(undefined)) return [];
  return visibleDisks(world, first.id).filter(
    (disk) =>
      disk.initialised &&
      disk.dynamic !== true &&
      disk.gpt !== true &&
      disk.volume?.fileSystem === 'NTFS' &&
      disk.sizeMb >= minimumQuorumMb &&
      nodes.every((node) => node !== undefined && isDiskVisible(world, node.id, disk.id)),
  );
}

/** Returns the wizard's default quorum disk: the smallest suitable disk larger than 50 MB. */
export function defaultQuorumDisk(world: World, nodeNames: readonly string[]): Disk | null {
  const large = suitableQuorumDisks(world, nodeNames).filter(
    ({ sizeMb, volume }) => sizeMb > minimumQuorumMb && volume?.letter !== '',
  );
  return large.toSorted((a, b) => a.sizeMb - b.sizeMb || a.number - b.number)[0] ?? null;
}

/**
 * Returns the user's quorum choice, or else the default disk's drive letter. Falls back to a local
 * quorum if no disk is suitable or storage analysis is skipped.
 */
export function resolveQuorumChoice(
  world: World,
  { nodes, quorumDisk, minimum }: Pick<AnalysisRequest, 'nodes' | 'quorumDisk' | 'minimum'>,
): string {
  if (quorumDisk !== '') return quorumDisk;
  const disk = minimum === true ? null : defaultQuorumDisk(world, nodes);
  return disk?.volume?.letter ?? 'Local Quorum';
}

function diskTask(world: World, node: ComputerNode, disk: Disk): AnalysisTask {
  const params = { node: node.name, disk: disk.number };
  if (!disk.initialised) return createLeafAnalysisTask('disk.notInitialised', 'warning', params);
  if (disk.dynamic === true) return createLeafAnalysisTask('disk.dynamic', 'warning', params);
  if (disk.gpt === true) return createLeafAnalysisTask('disk.gpt', 'warning', params); // L-33
  if (disk.volume === null) return createLeafAnalysisTask('disk.notFormatted', 'warning', params);
  const { fileSystem } = disk.volume;
  const volume = volumeAccessPath(world, disk);
  if (fileSystem !== 'NTFS')
    return createLeafAnalysisTask('disk.notNtfs', 'warning', { ...params, volume, fileSystem });
  const other = rows(world, 'node').find(
    (row) => row.id !== node.id && isWindowsRunning(world, row.id) && isDiskVisible(world, row.id, disk.id),
  );
  const unguarded = findDiskResource(world, disk.id) === undefined;
  return other !== undefined && unguarded
    ? createLeafAnalysisTask('disk.exposed', 'warning', { ...params, volume, other: other.name })
    : createLeafAnalysisTask('disk.fits', 'ok', { ...params, volume });
}

/**
 * Explains why the computer cannot see disks that it is cabled to (T-15, T-17, T-18). Duplicate findings are
 * merged.
 */
function hiddenDiskTasks(world: World, node: ComputerNode): readonly AnalysisTask[] {
  const found = new Map<string, AnalysisTask>();
  for (const { id, number, array } of rows(world, 'disk')) {
    const reason = diskUnreachableReason(world, node.id, id);
    const device = world.entities.device[array]?.name ?? '';
    if (reason === null || reason === 'noPath') continue;
    const task = {
      scsiId: () => createLeafAnalysisTask('scsi.idConflict', 'warning', { node: node.name }),
      termination: () => createLeafAnalysisTask('scsi.termination', 'warning', { node: node.name }),
      zoned: () => createLeafAnalysisTask('array.zonedOff', 'warning', { node: node.name, device }),
      notLoggedOn: () => createLeafAnalysisTask('iscsi.notLoggedOn', 'warning', { node: node.name, device }),
      masked: () => createLeafAnalysisTask('disk.masked', 'warning', { node: node.name, disk: number }),
    }[reason]();
    found.set(JSON.stringify([task.code, task.params]), task);
  }
  return [...found.values()];
}

/** A Fibre Channel loop supports at most two servers (T-16). */
const MAX_SERVERS_ON_LOOP = 2;

/** Warns about arrays that have too many servers attached in a loop, without a switch (T-16). */
function loopTasks(world: World, nodes: readonly ComputerNode[]): readonly AnalysisTask[] {
  const arrays = rows(world, 'device').filter(({ deviceKind }) => deviceKind === 'storageArray');
  return arrays.flatMap(({ id, name }) => {
    const servers = serversOnLoop(world, id);
    const isAffected = nodes.some(({ device }) => servers.includes(device));
    return isAffected && servers.length > MAX_SERVERS_ON_LOOP
      ? [createLeafAnalysisTask('loop.tooManyNodes', 'warning', { device: name, count: servers.length })]
      : [];
  });
}

function nodeDisksTask(world: World, node: ComputerNode): AnalysisTask {
  const disks = visibleDisks(world, node.id);
  const children = disks.map((disk) => diskTask(world, node, disk));
  if (children.length === 0)
    children.push(createLeafAnalysisTask('storage.noneFound', 'warning', { node: node.name }));
  children.push(...hiddenDiskTasks(world, node));
  return createParentAnalysisTask('node', { node: node.name }, children);
}

function quorumTask(world: World, request: AnalysisRequest): AnalysisTask {
  if (parseDisklessQuorumType(request.quorumDisk) !== null)
    return createLeafAnalysisTask('quorum.withoutDisk', 'ok', {});
  const letter = request.quorumDisk.replace(/:$/, '').toUpperCase();
  const suitable = suitableQuorumDisks(world, request.nodes);
  if (letter !== '') {
    const fits = suitable.some((disk) => disk.volume?.letter.toUpperCase() === letter);
    return fits
      ? createLeafAnalysisTask('quorum.found', 'ok', { letter })
      : createLeafAnalysisTask('quorum.unsuitable', 'error', { letter });
  }
  const disk = defaultQuorumDisk(world, request.nodes);
  return disk === null
    ? createLeafAnalysisTask('quorum.noSharedDisk', 'warning')
    : createLeafAnalysisTask('quorum.found', 'ok', { letter: disk.volume?.letter ?? '' });
}

/** Checks that a joining computer can see the quorum disk and the other cluster disks (L-55). */
function clusterDiskTasks(world: World, node: ComputerNode): readonly AnalysisTask[] {
  const found: AnalysisTask[] = [];
  for (const disk of rows(world, 'disk')) {
    const resource = findDiskResource(world, disk.id);
    if (resource === undefined) continue;
    const isQuorum = world.cluster?.quorumResource === resource.id;
    const params = { node: node.name, disk: disk.number, letter: disk.volume?.letter ?? '' };
    const sees = isDiskVisible(world, node.id, disk.id);
    if (isQuorum) {
      found.push(
        sees
          ? createLeafAnalysisTask('quorum.found', 'ok', params)
          : createLeafAnalysisTask('quorum.notVisible', 'error', params),
      );
    } else if (!sees) found.push(createLeafAnalysisTask('disk.notVisible', 'warning', params));
  }
  return found;
}

/** Checks the shared disks (L-31, L-32, L-41, L-55, Q-7). */
export function analyzeStorage(
  world: World,
  request: AnalysisRequest,
  nodes: readonly ComputerNode[],
): AnalysisTask {
  if (request.minimum === true && request.quorumDisk === '')
    return createParentAnalysisTask('storage', {}, [createLeafAnalysisTask('storage.notChecked', 'ok')]);
  const children: AnalysisTask[] = nodes.map((node) => nodeDisksTask(world, node));
  if (request.kind === 'create') children.push(quorumTask(world, request));
  else for (const node of nodes) children.push(...clusterDiskTasks(world, node));
  children.push(...loopTasks(world, nodes));
  return createParentAnalysisTask('storage', {}, children);
}
