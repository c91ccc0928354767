import type { World } from '../../core/world.ts';

/** Version 12 stored the `/forcequorum` list only in the cluster. Each node that was started with it gets a copy. */
export function migrateForcedQuorum(world: World): World {
  const forcedNodes = world.cluster?.forcedNodes ?? [];
  const nodes = Object.entries(world.entities.node).map(([id, node]) => [
    id,
    node.startMode === 'forceQuorum' ? { ...node, forcedNodes } : node,
  ]);
  return { ...world, entities: { ...world.entities, node: Object.fromEntries(nodes) } };
}
