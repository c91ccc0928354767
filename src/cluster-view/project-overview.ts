import type { PortId, World } from '#domain';
import { findCableAtPort, findNicOnNetwork } from '#domain/selectors';
import type { ClusterViewModel, GroupView, NodeView } from './view-model.ts';

export interface NodeOverview {
  readonly node: NodeView;
  /** Whether the node's adapter on the client network is cabled to a switch. */
  readonly isCabled: boolean;
  /** The Exchange Virtual Servers that the node owns. */
  readonly servers: readonly GroupView[];
}

function isSwitchPort({ entities }: World, port: PortId): boolean {
  const device = entities.port[port]?.device;
  return device !== undefined && entities.device[device]?.deviceKind === 'lanSwitch';
}

/** Reduces the nodes in `model` to what a beginner needs to know about them. */
export function projectOverview(world: World, model: ClusterViewModel): readonly NodeOverview[] {
  // The view model lists the client networks first.
  const network = model.networks[0] && world.entities.network[model.networks[0].id];
  return model.nodes.map((node) => {
    const port = network && findNicOnNetwork(world, node.id, network)?.port;
    const cable = port && findCableAtPort(world, port);
    return {
      node,
      isCabled: cable !== undefined && [cable.from, cable.to].some((end) => isSwitchPort(world, end)),
      servers: model.groups.filter(({ owner, isExchange }) => isExchange && owner === node.id),
    };
  });
}
