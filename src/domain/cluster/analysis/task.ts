/**
 * Result codes for the wizards' Analyzing Configuration page. The code fully identifies a finding, and the
 * status gives its severity.
 */
export const analysisCodes = [
  /** Heading for the cluster name and membership checks. */
  'existingCluster',
  /** The name is available for a new cluster (L-54). */
  'cluster.nameFree',
  /** Another cluster has the name (L-54). */
  'cluster.nameInUse',
  /** A computer has the requested cluster name (L-54). */
  'cluster.nameIsComputer',
  /** The cluster to which nodes are being added responds. */
  'cluster.answers',
  /** No cluster has this name (U-22). */
  'cluster.notFound',
  /** The cluster exists, but none of its nodes is up (N-14). */
  'cluster.notRunning',
  /** The computer does not belong to a cluster. */
  'membership.none',
  /** The computer is already a node (N-31). */
  'membership.already',
  /** The cluster would exceed the limit of eight nodes (L-3, L-4). */
  'membership.full',

  /** Heading for the connectivity checks. */
  'establish',
  /** Heading for one computer; params: node. */
  'node',
  /** The computer responds. */
  'computer.answers',
  /** Active Directory has no computer with this name (L-46). */
  'computer.notFound',
  /** The computer is off, still starting or hung. */
  'computer.notRunning',
  /** The computer has no network path to any cluster node (W-1, W-3, V-29). */
  'computer.unreachable',
  /** The domain controller's name resolves, and the controller responds (L-46). */
  'directory.answers',
  /** Name resolution fails because no connection uses the domain controller for DNS (L-46, W-31). */
  'directory.noDns',
  /** The computer's clock is off by more than five minutes (F-31); params: node, minutes. */
  'directory.clockSkewed',
  /** The domain controller is off or unreachable (L-46). */
  'directory.unreachable',

  /** Heading for the node eligibility checks. */
  'feasibility',
  /** The Windows edition supports clustering: Enterprise or Datacenter (L-3, L-4). */
  'edition.fits',
  /** L-1, L-2: this edition has no Cluster service. */
  'edition.cannotCluster',
  /** The other nodes run a different edition (L-45). */
  'edition.differs',
  /** The service packs match (F-30); params: node, pack. */
  'servicePack.same',
  /** Another node has a different service pack, or none (F-30); params: node, pack, other, otherPack. */
  'servicePack.differs',
  /** The computer is in the cluster's domain (L-46). */
  'domain.same',
  /** The computer is in a different domain or in a workgroup (L-46). */
  'domain.differs',
  /** The computer has not been restarted since it joined the domain (L-46); params: node, domain. */
  'domain.afterRestart',

  /** Heading for hardware compatibility warnings, omitted if there are none (L-49, L-53). */
  'hardware',
  /** The device is not on the cluster hardware compatibility list (L-49); params: node, device. */
  'hardware.notListed',
  /** The device is listed, but not as part of a cluster solution (L-49); params: node, device. */
  'hardware.listedAlone',
  /** A card is not listed as part of a cluster solution (L-49); params: node, slot. */
  'hardware.cardNotListed',
  /** The server model or card layout differs from another node's (L-53); params: node, other. */
  'hardware.differs',

  /** Heading for the network checks. */
  'networks',
  /** Heading for one connection; params: node, connection. */
  'connection',
  /** The connection passed all checks. */
  'connection.fits',
  /** The connection has no static IP address (W-29). */
  'address.notStatic',
  /** V-54: another computer has the address. */
  'address.conflict',
  /** There is no link, because the cable or the link partner is missing (W-20). */
  'connection.noLink',
  /** The private connection has a default gateway, but should not (W-30). */
  'private.gateway',
  /** The private connection has a DNS server, but should not (W-31). */
  'private.dns',
  /** W-32: the private connection registers in DNS. */
  'private.registersInDns',
  /** NetBIOS is enabled on the private connection, but should not be (W-33). */
  'private.netbios',
  /** W-36: the private connection is a team of adapters. */
  'private.teamed',
  /** W-30: no gateway on the public connection. */
  'public.noGateway',
  /** W-31: no DNS server on the public connection. */
  'public.noDns',
  /** L-51: fewer than two network adapters. */
  'adapters.single',
  /** Two adapters in a node share a subnet, and the cluster uses only one of them (W-44). */
  'adapters.sameSubnet',
  /** W-37: a private connection is bound before the public one; params: node, connection, public. */
  'adapters.bindingOrder',
  /** W-40, W-41: the computer has connections to at least two networks; params: node, count. */
  'networks.enough',
  /** W-40: one network only, a single point of failure; params: node, network. */
  'networks.single',
  /** W-40: no network at all; params: node. */
  'networks.none',
  /** Two networks share a physical segment and would fail together (W-42); params: first, second. */
  'networks.notIndependent',
  /** The computer has no connection in the subnet of a cluster network; params: node, network. */
  'network.noConnection',
  /** The computer is on the network but cannot reach the other nodes over it; params: node, network. */
  'network.notHeard',
  /** The other nodes are reachable over this network. */
  'network.heard',

  /** Heading for the shared disk checks. */
  'storage',
  /** No shared disk is visible: a controller or cable is missing, or the array is off (L-50, L-52, L-61). */
  'storage.noneFound',
  /** Two devices on the SCSI bus have the same ID (T-15); params: node. */
  'scsi.idConflict',
  /** The SCSI bus is terminated incorrectly. Exactly its two ends need terminators (T-15); params: node. */
  'scsi.termination',
  /** No zone contains both the computer and the array (T-17); params: node, device. */
  'array.zonedOff',
  /** The array is reachable, but the iSCSI initiator is not logged on to it (T-18); params: node, device. */
  'iscsi.notLoggedOn',
  /** LUN masking hides the disk from the computer (T-17); params: node, disk. */
  'disk.masked',
  /** More than two servers are attached directly to an array (T-16); params: device, count. */
  'loop.tooManyNodes',
  /** A minimum configuration skips the storage checks (C-1). */
  'storage.notChecked',
  /** The disk is a basic NTFS disk (L-31, L-32, L-55); params: node, disk, volume. */
  'disk.fits',
  /** The disk is not initialized (L-31); params: disk. */
  'disk.notInitialised',
  /** L-31: a dynamic disk, which cannot be a cluster disk; params: disk. */
  'disk.dynamic',
  /** A GPT disk cannot be a cluster disk (L-33). */
  'disk.gpt',
  /** The disk has no formatted volume yet (L-32); params: disk. */
  'disk.notFormatted',
  /** The volume does not use NTFS (L-32); params: node, disk, volume, fileSystem. */
  'disk.notNtfs',
  /** A cluster disk is not visible to the computer (L-55); params: disk, node. */
  'disk.notVisible',
  /**
   * Another running computer can access a disk that the cluster does not protect (L-41, L-56); params: disk,
   * other.
   */
  'disk.exposed',
  /** A suitable quorum disk was found (Q-7); params: letter. */
  'quorum.found',
  /** No disk is suitable for the quorum, so a local quorum is used, which allows only one node (Q-7). */
  'quorum.noSharedDisk',
  'quorum.withoutDisk',
  /** The selected disk cannot be the quorum disk (Q-7); params: letter. */
  'quorum.unsuitable',
  /** Q-2: the node would not see the quorum disk; params: letter, node. */
  'quorum.notVisible',
] as const;

export type AnalysisCode = (typeof analysisCodes)[number];

/** A check's result, shown as ✓, ! or ✗. Errors stop the wizard, but warnings do not. */
export type AnalysisStatus = 'ok' | 'warning' | 'error';

/** Values for the placeholders in a finding's message. */
export type AnalysisParams = Readonly<Record<string, string | number>>;

/**
 * A check on the Analyzing Configuration page and its result. A heading has the worst status of its children.
 */
export interface AnalysisTask {
  /** Path of the task in the tree, stable from one analysis to the next. */
  readonly id: string;
  readonly code: AnalysisCode;
  readonly status: AnalysisStatus;
  readonly params: AnalysisParams;
  readonly children: readonly AnalysisTask[];
}

/** The proposed configuration that a wizard submits for analysis. */
export interface AnalysisRequest {
  readonly kind: 'create' | 'add';
  readonly nodes: readonly string[];
  readonly cluster: string;
  readonly domain: string;
  /** A drive letter, `Local Quorum` or `Majority Node Set`. If empty, the default disk is used (Q-7). */
  readonly quorumDisk: string;
  /** Minimum configuration, which skips the storage checks unless `quorumDisk` is set (C-1). */
  readonly minimum?: boolean | undefined;
}

/** Creates a task that has no children. */
export function createLeafAnalysisTask(
  code: AnalysisCode,
  status: AnalysisStatus,
  params: AnalysisParams = {},
): AnalysisTask {
  return { id: code, code, status, params, children: [] };
}

/** Creates a task that groups `children` and takes their worst status. */
export function createParentAnalysisTask(
  code: AnalysisCode,
  params: AnalysisParams,
  children: readonly AnalysisTask[],
): AnalysisTask {
  const has = (status: AnalysisStatus) => children.some((child) => child.status === status);
  const status = has('error') ? 'error' : has('warning') ? 'warning' : 'ok';
  return { id: [code, ...Object.values(params)].join(' '), code, status, params, children };
}

/** Sets each task's ID to its path in the tree, and numbers siblings that would have the same ID. */
export function assignAnalysisTaskIds(
  tasks: readonly AnalysisTask[],
  parentPath = '',
): readonly AnalysisTask[] {
  const seen = new Map<string, number>();
  return tasks.map((task) => {
    const count = seen.get(task.id) ?? 0;
    seen.set(task.id, count + 1);
    const id = `${parentPath}${task.id}${count === 0 ? '' : ` ${count + 1}`}`;
    return { ...task, id, children: assignAnalysisTaskIds(task.children, `${id}/`) };
  });
}
