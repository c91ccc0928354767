import { describe, expect, it } from 'vitest';
import {
  buildCurrentCluster,
  listRunningNodes,
  listVoters,
  powerLoss,
  type WitnessKind,
} from '../../../support/current-cluster.ts';

const columns = ['one node', 'one, then another', 'two at once'] as const;

const none = [undefined];
const anyWitness: readonly WitnessKind[] = ['disk', 'share', 'cloud'];

/** Microsoft's table, with the share of all possible crashes that the cluster survives. */
const table = [
  { row: '2 nodes', size: 2, witnesses: none, votes: 1, survives: [0.5, 0, 0] },
  { row: '2 nodes and a witness', size: 2, witnesses: anyWitness, votes: 3, survives: [1, 0, 0] },
  { row: '3 nodes', size: 3, witnesses: none, votes: 3, survives: [1, 0.5, 0] },
  { row: '3 nodes and a witness', size: 3, witnesses: anyWitness, votes: 3, survives: [1, 1, 0] },
  { row: '4 nodes', size: 4, witnesses: none, votes: 3, survives: [1, 1, 0.5] },
  { row: '4 nodes and a witness', size: 4, witnesses: anyWitness, votes: 5, survives: [1, 1, 1] },
  {
    row: '5 or more nodes',
    size: 5,
    witnesses: [undefined, 'share'] as const,
    votes: 5,
    survives: [1, 1, 1],
  },
];

/** Lists every way in which a column's crashes can occur, each as a list of simultaneous crashes. */
function listCrashes(nodes: readonly string[], column: (typeof columns)[number]): readonly string[][][] {
  if (column === 'one node') return nodes.map((node) => [[node]]);
  if (column === 'two at once') return nodes.flatMap((a) => nodes.filter((b) => a < b).map((b) => [[a, b]]));
  return nodes.flatMap((a) => nodes.filter((b) => a !== b).map((b) => [[a], [b]]));
}

describe.each(table)('WS-19, WS-22, WS-23: $row', ({ size, witnesses, votes, survives }) => {
  it.each(columns)('survives the published share of crashes of %s', (column) => {
    for (const witness of witnesses) {
      const initial = buildCurrentCluster(size, witness);
      expect(listVoters(initial.world())).toHaveLength(votes);
      const crashes = listCrashes(initial.nodes, column);
      const survived = crashes.filter((rounds) => {
        const cluster = buildCurrentCluster(size, witness);
        for (const nodes of rounds) cluster.run(...nodes.map(powerLoss), { wait: '1m' });
        const isRunning = listRunningNodes(cluster.world()).length > 0;
        cluster.run({ expect: { group: 'Role', state: isRunning ? 'Online' : 'Offline' } });
        return isRunning;
      });
      expect(survived.length / crashes.length).toBe(survives[columns.indexOf(column)]);
    }
  });
});
