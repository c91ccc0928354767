import { z } from 'zod/mini';
import { nlbHostNamed } from '../../balancing/hosts.ts';
import { sameSubnet } from '../../core/addresses.ts';
import { beginChart } from '../../core/chart-runner.ts';
import { judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec, FieldsOf } from '../../core/command-spec.ts';
import type { DiskId, NodeId } from '../../core/ids.ts';
import type { Verdict } from '../../core/reasons.ts';
import { diskWithLetter, rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { Disk, Volume } from '../../hardware/world.ts';
import { addressInUse } from '../../windows/address-conflicts.ts';
import { goodNetbiosName, noJob, runningNode, theNode } from '../../windows/commands/computer-checks.ts';
import { type AtDesk, deskField } from '../../windows/commands/directory-support.ts';
import { nicsOf } from '../../windows/computers.ts';
import { startJob } from '../../windows/jobs.ts';
import { isValidAddress, networkAddress, reachesDirectory } from '../../windows/network.ts';
import type { JobOf, Nic } from '../../windows/world.ts';
import {
  analyseConfiguration,
  analysisBlocks,
  proposedQuorum,
  suitableQuorumDisks,
} from '../analysis/analysis.ts';
import { adoptNetworks, bringUp, diskResourceName, enrolNode, watchInterfaces } from '../cluster-building.ts';
import { membershipSpec } from '../membership/membership-actions.ts';
import { quorumSpec } from '../membership/quorum-actions.ts';
import { quorumWithoutDisk } from '../membership/quorum-kind.ts';
import { addResource, type NewResource } from '../resources/resource-building.ts';
import { resourceChart } from '../states.ts';
import type { ClusterNetwork } from '../world.ts';
import { addGroup } from './create-group.ts';
import { accountRefusal, administers } from './service-account.ts';

export interface CreateCluster extends AtDesk {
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
function quorumDisk(world: World, { node, ...command }: FieldsOf<CreateCluster>): Disk | null {
  const choice = proposedQuorum(world, { ...command, nodes: [node] });
  if (quorumWithoutDisk(choice) !== null) return null;
  return (
    suitableQuorumDisks(world, [node]).find((disk) => disk.volume?.letter === choice.toUpperCase()) ?? null
  );
}

/** Whether the quorum choice is a drive letter. */
const isLetter = (choice: string): boolean => choice !== '' && quorumWithoutDisk(choice) === null;

/** Finds the node's connection whose subnet contains the address. */
function nicForAddress(world: World, node: string, address: string): Nic | undefined {
  return nicsOf(world, theNode(world, node)).find(
    (nic) => nic.address !== '' && sameSubnet(nic.address, address, nic.mask),
  );
}

function judgeCreate(world: World, command: FieldsOf<CreateCluster>): Verdict {
  const { node, from = node, cluster, domain, address, account, password } = command;
  return judge([
    () => runningNode(world, node),
    () => refuseIf(world.cluster !== null, 'cluster.exists'),
    () => refuseIf(nlbHostNamed(world, node) !== undefined, 'nlb.onThisComputer', { node }), // L-59
    () => goodNetbiosName(cluster),
    () =>
      refuseIf(
        rows(world, 'node').some((row) => row.name.toLowerCase() === cluster.toLowerCase()),
        'cluster.nameTaken',
        { name: cluster },
      ),
    () =>
      refuseIf(domain.toLowerCase() !== world.directory.domain.toLowerCase(), 'domain.unknown', { domain }),
    () => administers(world, from, node),
    () => refuseIf(!reachesDirectory(world, theNode(world, node).id), 'directory.unreachable'),
    () =>
      refuseIf(
        analysisBlocks(
          analyseConfiguration(world, {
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
    () => refuseIf(!isValidAddress(address), 'address.invalid', { address }),
    () =>
      refuseIf(nicForAddress(world, node, address) === undefined, 'address.wrongSubnet', {
        address,
        subnet: '',
      }),
    () => refuseIf(addressInUse(world, address), 'address.taken', { address }),
    () => accountRefusal(world, account, password),
    () =>
      refuseIf(
        isLetter(command.quorumDisk) && diskWithLetter(world, command.quorumDisk) === undefined,
        'quorum.diskUnknown',
        { disk: command.quorumDisk },
      ),
    () => refuseIf(isLetter(command.quorumDisk) && quorumDisk(world, command) === null, 'quorum.noDisk'),
  ]);
}

function networkOf(tx: Tx, nic: Nic): ClusterNetwork {
  return must(
    rows(tx.world, 'network').find(
      (row) => row.mask === nic.mask && row.subnet === networkAddress(nic.address, nic.mask),
    ),
  );
}

/** Returns the name, type and parameters of the quorum resource. */
function quorumParts(
  tx: Tx,
  { quorumDisk: choice }: FieldsOf<CreateCluster>,
  disk: Disk | null,
): Pick<NewResource, 'name' | 'resourceType' | 'parameters'> {
  if (disk !== null)
    return {
      name: diskResourceName(tx, disk.id),
      resourceType: 'Physical Disk',
      parameters: { disk: disk.id },
    };
  const resourceType = quorumWithoutDisk(choice) ?? 'Local Quorum';
  return { name: resourceType, resourceType, parameters: {} };
}

/** Creates the Cluster Group with its IP Address, Network Name and quorum resources (G-10). */
function buildCoreGroup(tx: Tx, node: NodeId, command: FieldsOf<CreateCluster>, disk: Disk | null): void {
  const nic = must(nicForAddress(tx.world, command.node, command.address));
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
  const quorumResource = addResource(tx, { group, dependsOn: [], ...quorumParts(tx, command, disk) });
  tx.patchCluster({ quorumResource });
  beginChart(tx, 'quorum', quorumSpec, { owner: node });
  tx.ask(resourceChart(quorumResource), { type: 'MOUNTED' });
  bringUp(tx, group);
}

/** Creates a separate group for each remaining shared disk (E-28). */
function buildDiskGroups(
  tx: Tx,
  node: NodeId,
  command: FieldsOf<CreateCluster>,
  quorum: DiskId | null,
): void {
  const others = suitableQuorumDisks(tx.world, [command.node]).filter(
    (disk: Disk) => disk.id !== quorum && (disk.volume as Volume | null) !== null,
  );
  for (const [index, disk] of others.entries()) {
    const group = addGroup(tx, `Disk Group ${index + 1}`, '', node);
    addResource(tx, {
      name: diskResourceName(tx, disk.id),
      resourceType: 'Physical Disk',
      group,
      dependsOn: [],
      parameters: { disk: disk.id },
    });
    bringUp(tx, group);
  }
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    createCluster: FieldsOf<CreateCluster>;
  }
}

/** Completes the job by creating a one-node cluster. Returns the failure reason, or null on success. */
export function finishCreateCluster(tx: Tx, job: JobOf<'createCluster'>): string | null {
  const command = job.payload;
  const verdict = judgeCreate(tx.world, command);
  if (!verdict.ok) return verdict.reason;
  const node = theNode(tx.world, command.node);
  const disk = quorumDisk(tx.world, command);
  tx.setCluster({
    name: command.cluster,
    domain: command.domain,
    serviceAccount: command.account,
    quorumResource: null,
    networkPriority: [],
    nextNodeNumber: 1,
    quorumLog: { maxSizeKb: 4_096, state: 'good', diskFull: false },
    startMode: 'normal',
    forcedNodes: [],
  });
  enrolNode(tx, node.id);
  adoptNetworks(tx, [node.name]);
  watchInterfaces(tx);
  beginChart(tx, 'membership', membershipSpec, { members: [node.id] });
  buildCoreGroup(tx, node.id, command, disk);
  if (command.minimum !== true) buildDiskGroups(tx, node.id, command, disk?.id ?? null);
  tx.ask(`clussvc:${node.id}`, { type: 'CREATED' });
  tx.emit('cluster.created', node.id, { cluster: command.cluster, node: node.name });
  tx.emit('cluster.formed', node.id, { cluster: command.cluster, node: node.name });
  return null;
}

/** New Server Cluster wizard (U-21). Validates the settings and starts a job that takes a few minutes. */
export const createCluster: CommandSpec<CreateCluster> = {
  type: 'createCluster',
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
      ...deskField,
    }),
  place: 'Cluster Administrator ▸ Open Connection to Cluster ▸ Create new cluster',
  prompt: 'cluster /create /ipaddr:<address> /user:<account> /pass:<password>',
  query(world, command) {
    const verdict = noJob(world, command.node) ?? judgeCreate(world, command);
    return verdict.ok ? { ...verdict, simSeconds: world.timing.createClusterMs / 1000 } : verdict;
  },
  execute(tx, { type: _type, ...fields }) {
    startJob(
      tx,
      'createCluster',
      theNode(tx.world, fields.node).id,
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
