import { z } from 'zod/mini';
import { findNlbHostByName } from '../../balancing/hosts.ts';
import { clusterServiceChartId } from '../../core/charts.ts';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import { getGenerationRules } from '../../core/generation.ts';
import type { CommandResult } from '../../core/reasons.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import {
  checkNodeRunning,
  checkNoRunningJob,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';
import type { SourceComputerFields } from '../../windows/commands/directory-support.ts';
import { sourceComputerSchemaFields } from '../../windows/commands/directory-support.ts';
import { startJob } from '../../windows/jobs.ts';
import { canReachDomainController } from '../../windows/network.ts';
import type { JobOf } from '../../windows/world.ts';
import { analyzeConfiguration, hasAnalysisErrors } from '../analysis/analysis.ts';
import { addDetectedNetworks, markNodeAsMember, startInterfaceMonitoring } from '../cluster-setup.ts';
import { quorumKind } from '../membership/quorum-kind.ts';
import { isClusterAuthenticationBroken } from '../membership/service-logon.ts';
import { isFixQuorumMode } from '../resources/core-resources.ts';
import { checkClusterReachable, unlessInSetup } from './cluster-checks.ts';
import { checkServiceAccountCredentials, checkUserCanSetUpNode } from './service-account.ts';

export interface AddNode extends SourceComputerFields {
  readonly type: 'addNode';
  readonly node: string;
  readonly password: string;
}

function validateAddNode(
  world: World,
  { node, from = node, password }: CommandPayload<AddNode>,
): CommandResult {
  const { cluster } = world;
  return runChecks([
    () => checkClusterReachable(world),
    () => checkNodeRunning(world, node),
    () => rejectIf(isFixQuorumMode(world), 'cluster.startedWithoutQuorum'),
    () => rejectIf(quorumKind(world) === 'local', 'quorum.localNeedsOneNode'),
    () => rejectIf(getNodeByName(world, node).clusterMember, 'node.alreadyMember', { node }),
    () =>
      unlessInSetup(
        world,
        rejectIf(
          getNodeByName(world, node).staleConfiguration && !getGenerationRules(world).cleansUpEvictedNodes,
          'node.notCleanedUp',
          { node },
        ),
      ), // N-28
    () => rejectIf(findNlbHostByName(world, node) !== undefined, 'nlb.onThisComputer', { node }), // L-59
    () => checkUserCanSetUpNode(world, from, node),
    () => rejectIf(!canReachDomainController(world, getNodeByName(world, node).id), 'directory.unreachable'),
    () =>
      rejectIf(
        hasAnalysisErrors(
          analyzeConfiguration(world, {
            kind: 'add',
            nodes: [node],
            cluster: cluster?.name ?? '',
            domain: cluster?.domain ?? '',
            quorumDisk: '',
          }),
        ),
        'analysis.failed',
        { node },
      ),
    () =>
      getGenerationRules(world).hasServiceAccount
        ? checkServiceAccountCredentials(world, cluster?.serviceAccount ?? '', password)
        : null,
    () =>
      rejectIf(isClusterAuthenticationBroken(world), 'account.noLmHash', {
        account: cluster?.serviceAccount ?? '',
      }), // K-27
  ]);
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    addNode: CommandPayload<AddNode>;
  }
}

/**
 * Completes the job by configuring the node and starting its Cluster service (N-26). Returns the failure
 * reason, or null on success.
 */
export function finishAddNode(tx: Tx, job: JobOf<'addNode'>): string | null {
  const command = job.payload;
  const result = validateAddNode(tx.world, command);
  if (!result.ok) return result.reason;
  const { id, name } = getNodeByName(tx.world, command.node);
  const before = rows(tx.world, 'node')
    .filter((row) => row.clusterMember)
    .map((row) => row.id);
  markNodeAsMember(tx, id);
  addDetectedNetworks(tx, [name]);
  startInterfaceMonitoring(tx);
  for (const resource of rows(tx.world, 'resource')) {
    // If every existing node is a possible owner, the new node becomes one too.
    if (before.every((node) => resource.possibleOwners.includes(node))) {
      tx.patch('resource', resource.id, { possibleOwners: [...resource.possibleOwners, id] });
    }
  }
  tx.ask(clusterServiceChartId(id), { type: 'START' });
  return null;
}

/** Starts a job that adds one computer to the cluster, as the Add Nodes wizard does (U-22). */
export const addNode: CommandSpec<AddNode> = {
  type: 'addNode',
  writesDatabase: true,
  schema: () =>
    z.strictObject({
      node: z.string(),
      password: z.string(),
      ...sourceComputerSchemaFields,
    }),
  prompt: 'cluster /addnodes:<node> /pass:<password>',
  query(world, command) {
    const result = checkNoRunningJob(world, command.node) ?? validateAddNode(world, command);
    return result.ok ? { ...result, simSeconds: world.timing.addNodeMs / 1000 } : result;
  },
  execute(tx, { type: _type, ...fields }) {
    startJob(
      tx,
      'addNode',
      getNodeByName(tx.world, fields.node).id,
      tx.world.timing.addNodeMs,
      ['addNode.checkNode', 'addNode.configureService', 'addNode.startService', 'addNode.join'],
      fields,
    );
  },
};
