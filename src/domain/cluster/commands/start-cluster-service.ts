import { z } from 'zod/mini';
import { chartStatePath, clusterServiceChartId } from '../../core/charts.ts';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getGenerationRules } from '../../core/generation.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { canExchangeHeartbeats } from '../connectivity.ts';
import { quorumKind } from '../membership/quorum-kind.ts';
import { majorityPartition } from '../membership/quorum-votes.ts';
import { parseStartSwitches } from '../membership/start-switches.ts';
import { checkNodeIsMember, checkNodeState } from './cluster-checks.ts';

/**
 * Starts a node's Cluster service. `switches` contains the arguments to `net start clussvc`, such as
 * `/forcequorum A,B`.
 */
export interface StartClusterService {
  readonly type: 'startClusterService';
  readonly node: string;
  readonly switches?: string;
}

/** Whether a partition that the node cannot reach is running the cluster. Only one cluster is modeled [SIM]. */
function isClusterRunningElsewhere(world: World, node: string): boolean {
  const { id } = getNodeByName(world, node);
  const running = majorityPartition(world);
  return running.length > 0 && !running.some((member) => canExchangeHeartbeats(world, id, member));
}

function checkSwitches(world: World, node: string, text: string): CheckResult {
  const switches = parseStartSwitches(text);
  if (switches === null || (switches.mode !== 'normal' && !getGenerationRules(world).hasQuorumRepairSwitches))
    return rejectIf(true, 'switch.unknown', { switches: text });
  const nonMember = switches.forcedNodes.find((name) => findNodeByName(world, name)?.clusterMember !== true);
  const forced = switches.mode === 'forceQuorum';
  return (
    rejectIf(forced && quorumKind(world) !== 'mns', 'switch.majorityNodeSetOnly') ??
    rejectIf(forced && switches.forcedNodes.length === 0, 'switch.nodesMissing') ??
    rejectIf(nonMember !== undefined, 'node.notMember', { node: nonMember ?? '' }) ??
    rejectIf(forced && isClusterRunningElsewhere(world, node), 'switch.majorityRunning', { node })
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
  prompt: 'net start clussvc',
  query: (world, { node, switches }) =>
    runChecks([
      () => checkNodeIsMember(world, node),
      () => checkNodeRunning(world, node),
      () =>
        rejectIf(getNodeByName(world, node).lacksConfiguration === true, 'node.lacksConfiguration', { node }),
      () => checkNodeState(world, node, ['Down'], 'node.serviceRunning'),
      // A service that is already starting keeps its original switches.
      () =>
        rejectIf(
          !startable.includes(chartStatePath(world, clusterServiceChartId(getNodeByName(world, node).id))),
          'node.serviceRunning',
          { node },
        ),
      () => checkSwitches(world, node, switches ?? ''),
    ]),
  execute(tx, { node, switches }) {
    const { id } = getNodeByName(tx.world, node);
    const { mode, forcedNodes } = parseStartSwitches(switches ?? '') ?? { mode: 'normal', forcedNodes: [] };
    const forced = forcedNodes.map((name) => getNodeByName(tx.world, name).id);
    tx.patch('node', id, { startMode: mode, ...(mode === 'forceQuorum' ? { forcedNodes: forced } : {}) });
    tx.ask(clusterServiceChartId(id), { type: 'START' });
  },
};
