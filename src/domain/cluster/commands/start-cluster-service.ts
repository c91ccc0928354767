import { z } from 'zod/mini';
import { chartPath } from '../../core/charts.ts';
import { judge, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { nodeNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { runningNode, theNode } from '../../windows/commands/computer-checks.ts';
import { quorumKind } from '../membership/quorum-kind.ts';
import { parseStartSwitches } from '../membership/start-switches.ts';
import { memberNode, nodeIn } from './cluster-checks.ts';

/** `switches` contains the arguments to `net start clussvc`, such as `/forcequorum A,B`. */
export interface StartClusterService {
  readonly type: 'startClusterService';
  readonly node: string;
  readonly switches?: string;
}

function switchRefusal(world: World, text: string): Refusal {
  const switches = parseStartSwitches(text);
  if (switches === null) return refuseIf(true, 'switch.unknown', { switches: text });
  const stranger = switches.forcedNodes.find((name) => nodeNamed(world, name)?.clusterMember !== true);
  const forced = switches.mode === 'forceQuorum';
  return (
    refuseIf(forced && quorumKind(world) !== 'mns', 'switch.majorityNodeSetOnly') ??
    refuseIf(forced && switches.forcedNodes.length === 0, 'switch.nodesMissing') ??
    refuseIf(stranger !== undefined, 'node.notMember', { node: stranger ?? '' })
  );
}

/** The states in which the Service Control Manager accepts a start request. */
const startable: readonly string[] = ['stopped', 'waitingForRestart'];

/**
 * Starts the Cluster service, which joins the cluster or forms it if no node responds (N-14, N-17). Accepts
 * the quorum recovery switches.
 */
export const startClusterService: CommandSpec<StartClusterService> = {
  type: 'startClusterService',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      switches: z.optional(z.string()),
    }),
  place: 'Cluster Administrator ▸ node ▸ Start Cluster Service',
  prompt: 'net start clussvc',
  query: (world, { node, switches }) =>
    judge([
      () => memberNode(world, node),
      () => runningNode(world, node),
      () => refuseIf(theNode(world, node).lacksConfiguration === true, 'node.lacksConfiguration', { node }),
      () => nodeIn(world, node, ['Down'], 'node.serviceRunning'),
      // A service that is already starting keeps its original switches.
      () =>
        refuseIf(
          !startable.includes(chartPath(world, `clussvc:${theNode(world, node).id}`)),
          'node.serviceRunning',
          { node },
        ),
      () => switchRefusal(world, switches ?? ''),
    ]),
  execute(tx, { node, switches }) {
    const { id } = theNode(tx.world, node);
    const { mode, forcedNodes } = parseStartSwitches(switches ?? '') ?? { mode: 'normal', forcedNodes: [] };
    tx.patch('node', id, { startMode: mode });
    if (mode === 'forceQuorum')
      tx.patchCluster({ forcedNodes: forcedNodes.map((name) => theNode(tx.world, name).id) });
    tx.ask(`clussvc:${id}`, { type: 'START' });
  },
};
