import { describe, expect, it } from 'vitest';
import { type Command, migrateWorld, type OldWorld, type World } from '#domain';
import { findNodeByName, nodeState } from '#domain/selectors';
import { minutes, seconds } from '#kernel';
import { DatabaseLab } from '../../../support/database-lab.ts';
import { buildGivenWorld } from '../../../support/given-world.ts';

const cut = (network: string): Command => ({
  type: 'injectFault',
  fault: 'cut',
  target: {
    kind: 'network',
    network,
    between: [
      ['A', 'B'],
      ['C', 'D'],
    ],
  },
});
const force = (node: string): Command => ({
  type: 'startClusterService',
  node,
  switches: '/forcequorum A,B',
});

function stateOf(world: World, name: string) {
  const node = findNodeByName(world, name);
  return node && nodeState(world, node.id);
}

describe('a majority node set that is split in half', () => {
  const split = new DatabaseLab(buildGivenWorld({ nodes: ['A', 'B', 'C', 'D'], quorum: 'mns' }))
    .run(cut('private'), cut('public'))
    .wait(minutes(1)).world;

  it("can be forced at any second of the other nodes' retry cycle (Q-38)", () => {
    const failures = Array.from({ length: 75 }, (_, second) => second).filter((second) => {
      const lab = new DatabaseLab(split).wait(seconds(second));
      lab.run({ type: 'stopClusterService', node: 'A' }, force('A')).wait(seconds(20));
      return stateOf(lab.world, 'A') !== 'Up';
    });
    expect(failures).toEqual([]);
  });

  it('counts votes and has no disk reservation (Q-4)', () => {
    const { events } = new DatabaseLab(split).wait(minutes(3)).world;
    const types = events.filter(({ at, type }) => at > split.now && type.startsWith('quorum.'));
    expect([...new Set(types.map(({ type }) => type))]).toEqual(['quorum.noMajority']);
  });

  it('completes a forced start that began under rules version 12 (Q-38)', () => {
    const { world } = new DatabaseLab(split).run({ type: 'stopClusterService', node: 'A' }, force('A'));
    const forcedNodes = findNodeByName(world, 'A')?.forcedNodes;
    const nodes = Object.entries(world.entities.node).map(([id, { forcedNodes: _new, ...node }]) => [
      id,
      node,
    ]);
    const old = {
      ...world,
      cluster: { ...world.cluster, forcedNodes },
      entities: { ...world.entities, node: Object.fromEntries(nodes) },
    };
    const migrated = migrateWorld(old as unknown as OldWorld, 12) ?? split;
    expect(stateOf(new DatabaseLab(migrated).wait(seconds(20)).world, 'A')).toBe('Up');
  });
});

it('a restarted quorum owner does not challenge itself (Q-15)', () => {
  const { world } = new DatabaseLab(buildGivenWorld({ nodes: ['A'] }))
    .run({ type: 'injectFault', fault: 'serviceCrash', target: { kind: 'node', node: 'A' } })
    .wait(minutes(2));
  const logged = world.events.filter(({ at, type }) => at > 0 && type.startsWith('quorum.'));
  expect(logged.map(({ type }) => type)).toEqual(['quorum.reclaiming', 'quorum.acquired']);
});
