import { z } from 'zod/mini';
import { nlbHostNamed } from '../../balancing/hosts.ts';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec, FieldsOf } from '../../core/command-spec.ts';
import type { Verdict } from '../../core/reasons.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { noJob, runningNode, theNode } from '../../windows/commands/computer-checks.ts';
import type { AtDesk } from '../../windows/commands/directory-support.ts';
import { deskField } from '../../windows/commands/directory-support.ts';
import { startJob } from '../../windows/jobs.ts';
import { reachesDirectory } from '../../windows/network.ts';
import type { JobOf } from '../../windows/world.ts';
import { analyseConfiguration, analysisBlocks } from '../analysis/analysis.ts';
import { adoptNetworks, enrolNode, watchInterfaces } from '../cluster-building.ts';
import { quorumKind } from '../membership/quorum-kind.ts';
import { withoutQuorum } from '../resources/core-resources.ts';
import { clusterAnswers } from './cluster-checks.ts';
import { accountRefusal, administers } from './service-account.ts';

export interface AddNode extends AtDesk {
  readonly type: 'addNode';
  readonly node: string;
  readonly password: string;
}

function judgeAdd(world: World, { node, from = node, password }: FieldsOf<AddNode>): Verdict {
  const { cluster } = world;
  return judge([
    () => clusterAnswers(world),
    () => runningNode(world, node),
    () => refuseIf(withoutQuorum(world), 'cluster.startedWithoutQuorum'),
    () => refuseIf(quorumKind(world) === 'local', 'quorum.localNeedsOneNode'),
    () => refuseIf(theNode(world, node).clusterMember, 'node.alreadyMember', { node }),
    () => refuseIf(nlbHostNamed(world, node) !== undefined, 'nlb.onThisComputer', { node }), // L-59
    () => administers(world, from, node),
    () => refuseIf(!reachesDirectory(world, theNode(world, node).id), 'directory.unreachable'),
    () =>
      refuseIf(
        analysisBlocks(
          analyseConfiguration(world, {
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
    () => accountRefusal(world, cluster?.serviceAccount ?? '', password),
  ]);
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    addNode: FieldsOf<AddNode>;
  }
}

/**
 * Completes the job by configuring the node and starting its Cluster service (N-26). Returns the failure
 * reason, or null on success.
 */
export function finishAddNode(tx: Tx, job: JobOf<'addNode'>): string | null {
  const command = job.payload;
  const verdict = judgeAdd(tx.world, command);
  if (!verdict.ok) return verdict.reason;
  const { id, name } = theNode(tx.world, command.node);
  const before = rows(tx.world, 'node')
    .filter((row) => row.clusterMember)
    .map((row) => row.id);
  enrolNode(tx, id);
  adoptNetworks(tx, [name]);
  watchInterfaces(tx);
  for (const resource of rows(tx.world, 'resource')) {
    // If every existing node is a possible owner, the new node becomes one too.
    if (before.every((node) => resource.possibleOwners.includes(node))) {
      tx.patch('resource', resource.id, { possibleOwners: [...resource.possibleOwners, id] });
    }
  }
  tx.ask(`clussvc:${id}`, { type: 'START' });
  return null;
}

/** Add Nodes wizard, for one computer (U-22). */
export const addNode: CommandSpec<AddNode> = {
  type: 'addNode',
  writesDatabase: true,
  schema: () =>
    z.strictObject({
      node: z.string(),
      password: z.string(),
      ...deskField,
    }),
  place: 'Cluster Administrator ▸ Open Connection to Cluster ▸ Add nodes to cluster',
  prompt: 'cluster /addnodes:<node> /pass:<password>',
  query(world, command) {
    const verdict = noJob(world, command.node) ?? judgeAdd(world, command);
    return verdict.ok ? { ...verdict, simSeconds: world.timing.addNodeMs / 1000 } : verdict;
  },
  execute(tx, { type: _type, ...fields }) {
    startJob(
      tx,
      'addNode',
      theNode(tx.world, fields.node).id,
      tx.world.timing.addNodeMs,
      ['addNode.checkNode', 'addNode.configureService', 'addNode.startService', 'addNode.join'],
      fields,
    );
  },
};
