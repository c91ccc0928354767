import type { Command, ComputerNode, World } from '#domain';
import { listClusterNodes, rows } from '#domain/selectors';
import type { Procedure } from '../repairs/procedure.ts';
import { type Guide, onNode } from './guide.ts';

/** A node is drained, updated, restarted and resumed, and one drain can fail. */
const MAX_STEPS_PER_NODE = 5;

const ownsGroups = (world: World, { id }: ComputerNode): boolean =>
  rows(world, 'group').some(({ owner }) => owner === id);

/** Selects the node on which work has begun or, if there is none, the first that the solution updates. */
function selectNode(world: World, planned: readonly string[]): ComputerNode | undefined {
  const open = listClusterNodes(world).filter(({ cumulativeUpdate }) => cumulativeUpdate !== 'installed');
  return (
    open.find(({ paused }) => paused) ??
    open.find(({ cumulativeUpdate }) => cumulativeUpdate === 'pendingRestart') ??
    planned.flatMap((one) => open.filter(({ name }) => name === one))[0] ??
    open[0]
  );
}

/** Returns the next safe step of a rolling update (WS-56), or none if all nodes are updated and resumed. */
function listNextStep(world: World, planned: readonly string[]): readonly Command[] {
  const next = selectNode(world, planned);
  const paused = listClusterNodes(world).find((node) => node.paused && node !== next);
  if (paused !== undefined) return [{ type: 'resumeClusterNode', node: paused.name }];
  if (next === undefined) return [];
  const node = next.name;
  if (!next.paused || ownsGroups(world, next)) return [{ type: 'drainNode', node }];
  return [{ type: next.cumulativeUpdate === 'pendingRestart' ? 'restartComputer' : 'installUpdate', node }];
}

/**
 * Finishes a rolling update from the state that the nodes are in. The trainee can update them in any order, and
 * the solution's order could then restart the only node that is serving users.
 */
function* finishRollingUpdate(world: World, planned: readonly string[]): Procedure {
  let latest = world;
  for (let count = 0; count < listClusterNodes(world).length * MAX_STEPS_PER_NODE; count++) {
    const [command] = listNextStep(latest, planned);
    const next: World = command === undefined ? latest : yield command;
    if (next === latest) break;
    latest = next;
  }
  return latest;
}

/** The part of a guide that the commands of a rolling update share. */
export const rollingUpdateStep = {
  ...onNode,
  needsIdleCluster: true,
  perform(world, _, { solution }) {
    const planned = solution.flatMap((one) => (one.type === 'installUpdate' ? one.node : []));
    return planned.length > 0 && finishRollingUpdate(world, planned);
  },
} satisfies Guide<Extract<Command, { readonly node: string }>>;
