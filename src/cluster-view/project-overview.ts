import type { World } from '#domain';
import { findCableAtPort, findNicOnNetwork } from '#domain/selectors';
import type { ClusterViewModel, GroupView, NodeView } from './view-model.ts';

export interface NodeOverview {
  readonly node: NodeView;
  /** Whether a cable is plugged into the node's adapter on the client network. */
  readonly isCabled: boolean;
  /** The Exchange Virtual Servers that the node owns. */
  readonly servers: readonly GroupView[];
}

/** Reduces the nodes in `model` to what a beginner needs to know about them. */
export function projectOverview(world: World, model: ClusterViewModel): readonly NodeOverview[] {
  // The view model lists the client networks first.
  const network = model.networks[0] && world.entities.network[model.networks[0].id];
  return model.nodes.map((node) => {
    const port = network && findNicOnNetwork(world, node.id, network)?.port;
    return {
      node,
      isCabled: port !== undefined && findCableAtPort(world, port) !== undefined,
      servers: model.groups.filter(({ owner, isExchange }) => isExchange && owner === node.id),
    };
  });
}
