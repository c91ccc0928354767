import { z } from 'zod/mini';
import { findNlbHostByName } from '../../balancing/hosts.ts';
import { spawnStatechart } from '../../core/chart-runner.ts';
import { clusterServiceChartId, resourceChartId } from '../../core/charts.ts';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { DiskId, NodeId } from '../../core/ids.ts';
import type { CommandResult } from '../../core/reasons.ts';
import { findDiskByLetter, rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { toDiskParameters } from '../../hardware/disk-signatures.ts';
import type { Disk, Volume } from '../../hardware/world.ts';
import { isAddressInUse } from '../../windows/address-conflicts.ts';
import {
  checkNetbiosName,
  checkNodeRunning,
  checkNoRunningJob,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';
import {
  type SourceComputerFields,
  sourceComputerSchemaFields,
} from '../../windows/commands/directory-support.ts';
import { findNicForAddress } from '../../windows/computers.ts';
import { startJob } from '../../windows/jobs.ts';
import { canReachDomainController, isValidUnicastAddress, networkAddress } from '../../windows/network.ts';
import type { JobOf, Nic } from '../../windows/world.ts';
import {
  analyzeConfiguration,
  hasAnalysisErrors,
  resolveQuorumChoice,
  suitableQuorumDisks,
} from '../analysis/analysis.ts';
import { defaultDiskResourceName, initializeCluster, requestGroupOnline } from '../cluster-setup.ts';
import { quorumMachineSpec } from '../membership/quorum-actions.ts';
import { parseDisklessQuorumType } from '../membership/quorum-kind.ts';
import { addResource, type NewResourceSettings } from '../resources/add-resource.ts';
import { canReplaceCluster } from '../stopped-cluster.ts';
import type { ClusterNetwork } from '../world.ts';
import { addGroup } from './create-group.ts';
import { dissolveStoppedCluster } from './node-removal.ts';
import { checkServiceAccountCredentials, checkUserCanSetUpNode } from './service-account.ts';

export interface CreateCluster extends SourceComputerFields {
  readonly type: 'createCluster';
  readonly node: string;
  readonly cluster: string;
  readonly domain: string;
  readonly address: string;
  readonly account: string;
  readonly password: string;
  /**
   * A drive letter, `Local Quorum` or `Majority Node Set`. If empty, the smallest suitable disk is used, or a
   * local quorum if there is none.
   */
  readonly quorumDisk: string;
  /**
   * Advanced (minimum) configuration, `/min` (C-1). Shared disks are not checked or added to the cluster,
   * except for an explicitly selected quorum disk.
   */
  readonly minimum?: boolean;
}

/** Returns the selected quorum disk, or null if the quorum uses no disk or the disk is unsuitable. */
function quorumDisk(world: World, { node, ...command }: CommandPayload<CreateCluster>): Disk | null {
  const choice = resolveQuorumChoice(world, { ...command, nodes: [node] });
  if (parseDisklessQuorumType(choice) !== null) return null;
  return (
    suitableQuorumDisks(world, [node]).find((disk) => disk.volume?.letter === choice.toUpperCase()) ?? null
  );
}

/** Whether the quorum choice is a drive letter. */
const isLetter = (choice: string): boolean => choice !== '' && parseDisklessQuorumType(choice) === null;

const nicForAddress = (world: World, node: string, address: string): Nic | undefined =>
  findNicForAddress(world, getNodeByName(world, node), address);

function validateCreateCluster(world: World, command: CommandPayload<CreateCluster>): CommandResult {
  const { node, from = node, cluster, domain, address, account, password } = command;
  return runChecks([
    () => checkNodeRunning(world, node),
    () =>
      rejectIf(
        world.cluster !== null && !canReplaceCluster(world, getNodeByName(world, node)),
        'cluster.exists',
      ),
    () => rejectIf(findNlbHostByName(world, node) !== undefined, 'nlb.onThisComputer', { node }), // L-59
    () => checkNetbiosName(cluster),
    () =>
      rejectIf(
        rows(world, 'node').some((row) => row.name.toLowerCase() === cluster.toLowerCase()),
        'cluster.nameTaken',
        { name: cluster },
      ),
    () =>
      rejectIf(domain.toLowerCase() !== world.directory.domain.toLowerCase(), 'domain.unknown', { domain }),
    () => checkUserCanSetUpNode(world, from, node),
    () => rejectIf(!canReachDomainController(world, getNodeByName(world, node).id), 'directory.unreachable'),
    () =>
      rejectIf(
        hasAnalysisErrors(
          analyzeConfiguration(world, {
            kind: 'create',
            nodes: [node],
            cluster,
            domain,
            quorumDisk: command.quorumDisk,
            minimum: command.minimum,
          }),
        ),
        'analysis.failed',
        { node },
      ),
    () => rejectIf(!isValidUnicastAddress(address), 'address.invalid', { address }),
    () =>
      rejectIf(nicForAddress(world, node, address) === undefined, 'address.wrongSubnet', {
        address,
        subnet: '',
      }),
    () => rejectIf(isAddressInUse(world, address), 'address.taken', { address }),
    () => checkServiceAccountCredentials(world, account, password),
    () =>
      rejectIf(
        isLetter(command.quorumDisk) && findDiskByLetter(world, command.quorumDisk) === undefined,
        'quorum.diskUnknown',
        { disk: command.quorumDisk },
      ),
    () => rejectIf(isLetter(command.quorumDisk) && quorumDisk(world, command) === null, 'quorum.noDisk'),
  ]);
}

function networkOf(tx: Tx, nic: Nic): ClusterNetwork {
  return assertDefined(
    rows(tx.world, 'network').find(
      (row) => row.mask === nic.mask && row.subnet === networkAddress(nic.address, nic.mask),
    ),
  );
}

/** Returns the name, type and parameters of the quorum resource. */
function quorumResourceFields(
  tx: Tx,
  { quorumDisk: choice }: CommandPayload<CreateCluster>,
  disk: Disk | null,
): Pick<NewResourceSettings, 'name' | 'resourceType' | 'parameters'> {
  if (disk !== null)
    return {
      name: defaultDiskResourceName(tx, disk.id),
      resourceType: 'Physical Disk',
      parameters: toDiskParameters(disk),
    };
  const resourceType = parseDisklessQuorumType(choice) ?? 'Local Quorum';
  return { name: resourceType, resourceType, parameters: {} };
}

/** Creates the Cluster Group with its IP Address, Network Name and quorum resources (G-10). */
function buildCoreGroup(
  tx: Tx,
  node: NodeId,
  command: CommandPayload<CreateCluster>,
  disk: Disk | null,
): void {
  const nic = assertDefined(nicForAddress(tx.world, command.node, command.address));
  const group = addGroup(tx, 'Cluster Group', '', node);
  const parameters = {
    address: command.address,
    mask: nic.mask,
    network: networkOf(tx, nic).id,
    enableNetbios: true,
  };
  const address = addResource(tx, {
    name: 'Cluster IP Address',
    resourceType: 'IP Address',
    group,
    dependsOn: [],
    parameters,
  });
  addResource(tx, {
    name: 'Cluster Name',
    resourceType: 'Network Name',
    group,
    dependsOn: [address],
    parameters: { networkName: command.cluster, requireDns: false, requireKerberos: false },
  });
  const quorumResource = addResource(tx, {
    group,
    dependsOn: [],
    ...quorumResourceFields(tx, command, disk),
  });
  tx.patchCluster({ quorumResource });
  spawnStatechart(tx, 'quorum', quorumMachineSpec, { owner: node });
  tx.ask(resourceChartId(quorumResource), { type: 'MOUNTED' });
  requestGroupOnline(tx, group);
}

/** Creates a separate group for each remaining shared disk (E-28). */
function buildDiskGroups(
  tx: Tx,
  node: NodeId,
  command: CommandPayload<CreateCluster>,
  quorum: DiskId | null,
): void {
  const others = suitableQuorumDisks(tx.world, [command.node]).filter(
    (disk: Disk) => disk.id !== quorum && (disk.volume as Volume | null) !== null,
  );
  for (const [index, disk] of others.entries()) {
    const group = addGroup(tx, `Disk Group ${index + 1}`, '', node);
    addResource(tx, {
      name: defaultDiskResourceName(tx, disk.id),
      resourceType: 'Physical Disk',
      group,
      dependsOn: [],
      parameters: toDiskParameters(disk),
    });
    requestGroupOnline(tx, group);
  }
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    createCluster: CommandPayload<CreateCluster>;
  }
}

/** Completes the job by creating a one-node cluster. Returns the failure reason, or null on success. */
export function finishCreateCluster(tx: Tx, job: JobOf<'createCluster'>): string | null {
  const command = job.payload;
  const result = validateCreateCluster(tx.world, command);
  if (!result.ok) return result.reason;
  const node = getNodeByName(tx.world, command.node);
  const disk = quorumDisk(tx.world, command);
  if (tx.world.cluster !== null) dissolveStoppedCluster(tx, node.id);
  initializeCluster(tx, { name: command.cluster, domain: command.domain, serviceAccount: command.account }, [
    node,
  ]);
  buildCoreGroup(tx, node.id, command, disk);
  if (command.minimum !== true) buildDiskGroups(tx, node.id, command, disk?.id ?? null);
  tx.ask(clusterServiceChartId(node.id), { type: 'CREATED' });
  tx.emit('cluster.created', node.id, { cluster: command.cluster, node: node.name });
  tx.emit('cluster.formed', node.id, { cluster: command.cluster, node: node.name });
  return null;
}

/** Starts a job that creates a one-node cluster, as the New Server Cluster wizard does (U-21). */
export const createCluster: CommandSpec<CreateCluster> = {
  type: 'createCluster',
  generation: '2003',
  schema: () =>
    z.strictObject({
      node: z.string(),
      cluster: z.string(),
      domain: z.string(),
      address: z.string(),
      account: z.string(),
      password: z.string(),
      quorumDisk: z.string(),
      minimum: z.optional(z.boolean()),
      ...sourceComputerSchemaFields,
    }),
  prompt: 'cluster /cluster:<name> /create /ipaddr:<address> /user:<account> /pass:<password>',
  query(world, command) {
    const result = checkNoRunningJob(world, command.node) ?? validateCreateCluster(world, command);
    if (!result.ok) return result;
    const warnings =
      world.cluster === null
        ? []
        : [{ reason: 'cluster.replaced' as const, params: { cluster: world.cluster.name } }];
    return { ...result, warnings, simSeconds: world.timing.createClusterMs / 1000 };
  },
  execute(tx, { type: _type, ...fields }) {
    startJob(
      tx,
      'createCluster',
      getNodeByName(tx.world, fields.node).id,
      tx.world.timing.createClusterMs,
      [
        'cluster.checkNode',
        'cluster.configureService',
        'cluster.createResources',
        'cluster.startService',
        'cluster.bringOnline',
      ],
      fields,
    );
  },
};
