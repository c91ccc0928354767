import { z } from 'zod/mini';
import { minutes } from '#kernel';
import { canCommunicate, maxNodes } from '../../cluster/analysis/computers.ts';
import { suitableQuorumDisks } from '../../cluster/analysis/storage.ts';
import { initializeCluster, requestGroupOnline } from '../../cluster/cluster-setup.ts';
import { addGroup } from '../../cluster/commands/create-group.ts';
import { getDynamicQuorum } from '../../cluster/dynamic-quorum/state.ts';
import { addResource } from '../../cluster/resources/add-resource.ts';
import { sameSubnet } from '../../core/addresses.ts';
import { spawnStatechart } from '../../core/chart-runner.ts';
import { clusterServiceChartId, WITNESS_CHART_ID } from '../../core/charts.ts';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { CommandResult } from '../../core/reasons.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { toDiskParameters } from '../../hardware/disk-signatures.ts';
import {
  checkNodeRunning,
  checkNoRunningJob,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';
import { startJob } from '../../windows/jobs.ts';
import type { ComputerNode, JobOf } from '../../windows/world.ts';
import { witnessMachineSpec } from '../witness-actions.ts';
import { addAccessPoint, checkAccessPoint } from './access-point.ts';
import { MIN_WITNESS_DISK_MB } from './cluster-disks.ts';
import { defaultMembershipSettings } from './set-membership-settings.ts';
import { addWitness } from './set-witness.ts';

export interface CreateFailoverCluster {
  readonly type: 'createFailoverCluster';
  readonly cluster: string;
  /** The nodes in node ID order. The job runs on the first. */
  readonly nodes: string[];
  readonly address: string;
  /** Whether the shared disks are left out of the cluster. */
  readonly noStorage?: boolean;
}

type Payload = CommandPayload<CreateFailoverCluster>;

declare module '../../windows/world.ts' {
  interface JobPayloads {
    createFailoverCluster: Payload;
  }
}

const DURATION_MS = minutes(1); // [SIM]

const getFirstNode = (world: World, { nodes }: Payload): ComputerNode =>
  getNodeByName(world, assertDefined(nodes[0]));

function checkCandidate(world: World, node: ComputerNode, command: Payload): CheckResult {
  const first = getFirstNode(world, command);
  return (
    rejectIf(node !== first && !canCommunicate(world, first, node), 'node.unreachableFrom', {
      node: node.name,
      from: first.name,
    }) ??
    rejectIf(node.domain === null, 'node.outsideDomain', { node: node.name }) ??
    checkAccessPoint(world, node, { name: command.cluster, address: command.address })
  );
}

const validate = (world: World, command: Payload): CommandResult =>
  runChecks([
    () => rejectIf(world.cluster !== null, 'cluster.exists'),
    ...command.nodes.map((node) => () => checkNodeRunning(world, node)),
    ...command.nodes.map((node) => () => checkCandidate(world, getNodeByName(world, node), command)),
  ]);

/** Adds the disks that every node can use. The smallest eligible one becomes the witness (WS-86). */
function addDisks(tx: Tx, nodes: readonly string[]): void {
  const group = getDynamicQuorum(tx.world).storageGroup;
  const disks = suitableQuorumDisks(tx.world, nodes).map((disk, index) => ({
    disk,
    name: `Cluster Disk ${index + 1}`,
  }));
  for (const { disk, name } of disks)
    addResource(tx, {
      name,
      resourceType: 'Physical Disk',
      group,
      dependsOn: [],
      parameters: toDiskParameters(disk),
    });
  const [smallest] = disks
    .filter(({ disk }) => disk.sizeMb >= MIN_WITNESS_DISK_MB)
    .toSorted((a, b) => a.disk.sizeMb - b.disk.sizeMb);
  if (smallest !== undefined) addWitness(tx, { kind: 'disk', resource: smallest.name });
  requestGroupOnline(tx, group);
}

/** Completes the job by starting the cluster on all nodes. Returns the failure reason, or null on success. */
export function finishCreateFailoverCluster(
  tx: Tx,
  { payload }: JobOf<'createFailoverCluster'>,
): string | null {
  const result = validate(tx.world, payload);
  if (!result.ok) return result.reason;
  const { cluster: name, address } = payload;
  const first = getFirstNode(tx.world, payload);
  const nodes = [...new Set(payload.nodes.map((node) => getNodeByName(tx.world, node)))];
  initializeCluster(tx, { name, domain: tx.world.directory.domain, serviceAccount: 'LocalSystem' }, nodes);
  for (const { id } of nodes) tx.ask(clusterServiceChartId(id), { type: 'CREATED' });
  for (const { id, subnet, mask } of rows(tx.world, 'network'))
    if (!sameSubnet(address, subnet, mask)) tx.patch('network', id, { role: 'internal' });
  const coreGroup = addGroup(tx, 'Cluster Group', '', first.id);
  tx.patchCluster({
    dynamicQuorum: {
      votes: { nodes: [], hasWitness: false },
      witness: null,
      zeroWeightNodes: [],
      absentNodes: [],
      outdatedNodes: [],
      isForced: false,
      settings: defaultMembershipSettings,
      coreGroup,
      storageGroup: addGroup(tx, 'Available Storage', '', first.id),
    },
  });
  spawnStatechart(tx, WITNESS_CHART_ID, witnessMachineSpec);
  addAccessPoint(tx, coreGroup, { name, address }, { name: 'Cluster Name', address: 'Cluster IP Address' });
  tx.emit('cluster.created', first.id, { cluster: name, node: first.name });
  tx.emit('cluster.formed', first.id, { cluster: name, node: first.name });
  if (payload.noStorage !== true) addDisks(tx, payload.nodes);
  requestGroupOnline(tx, coreGroup);
  return null;
}

/** Starts a job that creates a cluster with dynamic votes. Validation is advised but not required (WS-57, WS-60). */
export const createFailoverCluster: CommandSpec<CreateFailoverCluster> = {
  type: 'createFailoverCluster',
  generation: 'current',
  prompt: 'New-Cluster -Name <name> -Node <nodes> -StaticAddress <address> [-NoStorage]',
  schema: () =>
    z.strictObject({
      cluster: z.string(),
      nodes: z.array(z.string()).check(z.minLength(1), z.maxLength(maxNodes)),
      address: z.string(),
      noStorage: z.optional(z.boolean()),
    }),
  query(world, command) {
    const result = validate(world, command);
    if (!result.ok) return result;
    return (
      checkNoRunningJob(world, getFirstNode(world, command).name) ?? {
        ...result,
        simSeconds: DURATION_MS / 1_000,
      }
    );
  },
  execute(tx, { type: _type, ...payload }) {
    const steps = [
      'cluster.checkNode',
      'cluster.configureService',
      'cluster.createResources',
      'cluster.startService',
    ] as const;
    startJob(tx, 'createFailoverCluster', getFirstNode(tx.world, payload).id, DURATION_MS, steps, payload);
  },
};
