import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { nextEventAt, type World } from '#domain';
import { chartStatePath, getCoreGroup, listClusterPartitions } from '#domain/selectors';
import type { ScenarioStep } from '#scenarios';
import { nameFromId } from '../../src/domain/core/ids.ts';
import { buildCurrentCluster, listRunningNodes, listVoters, powerLoss } from '../support/current-cluster.ts';
import { pickFrom } from './pick-from.ts';
import { QuorumModel } from './quorum-model.ts';
import { RandomRun } from './random-runs.ts';
import { waitMs } from './random-steps.ts';

const options = { numRuns: Number(process.env['RANDOM_SEQUENCES'] ?? 80), seed: 1 };
const sizes = fc.integer({ min: 2, max: 6 });
const witnesses = fc.constantFrom(undefined, 'disk', 'share', 'cloud');
const networks = ['private', 'public'];

type Cluster = ReturnType<typeof buildCurrentCluster>;

const pickSubset = (nodes: readonly string[], bits: number) =>
  nodes.filter((_, index) => (bits >> index) % 2 === 1);
const without = (nodes: readonly string[], others: readonly string[]) =>
  nodes.filter((node) => !others.includes(node));

/** Returns the steps that cut some nodes off from the others on every network. */
function partition(nodes: readonly string[], isolated: readonly string[]): readonly ScenarioStep[] {
  const between = [[...isolated], without(nodes, isolated)];
  return between.some((side) => side.length === 0)
    ? []
    : networks.map((network) => ({ fault: { kind: 'cut', network, between } }));
}

/** Each change is applied to both the cluster and the model. */
const changes: Readonly<Record<string, (cluster: Cluster, model: QuorumModel, pick: number) => void>> = {
  crash(cluster, model, pick) {
    const nodes = pickSubset(model.poweredOn, pick).slice(-2);
    // Waiting nodes can form the cluster as soon as its last member fails, so they lose power first.
    const waiting = without(nodes, model.members);
    cluster.run(...[...waiting, ...without(nodes, waiting)].map(powerLoss));
    model.poweredOn = without(model.poweredOn, nodes);
  },
  shutDown(cluster, model, pick) {
    if (model.poweredOn.length === 0) return;
    const node = pickFrom(model.poweredOn, pick);
    cluster.run({ shutdown: node });
    model.poweredOn = without(model.poweredOn, [node]);
    model.recount(without(model.members, [node]));
  },
  start(cluster, model, pick) {
    const off = without(cluster.nodes, model.poweredOn);
    if (off.length === 0) return;
    const node = pickFrom(off, pick);
    cluster.submit({
      type: 'healFault',
      fault: 'switch',
      target: { kind: 'device', device: `FEED-${node}` },
    });
    cluster.run({ powerOn: node });
    model.poweredOn = [...model.poweredOn, node].toSorted();
  },
  togglePartition(cluster, model, pick) {
    model.isolated = model.isolated.length === 0 ? pickSubset(cluster.nodes, pick) : [];
    cluster.run(...networks.map((network) => ({ heal: { kind: 'cut', network } }) as const));
    cluster.run(...partition(cluster.nodes, model.isolated));
  },
  toggleWitness(cluster, model) {
    const { witness } = cluster.world().cluster?.dynamicQuorum ?? {};
    if (witness?.kind !== 'share' && witness?.kind !== 'cloud') return;
    model.witness = model.witness === 'working' ? 'broken' : 'working';
    cluster.run({ [model.witness === 'broken' ? 'fault' : 'heal']: { kind: 'witness' } });
    cluster.submit({ type: 'onlineGroup', group: 'Cluster Group' });
    model.recount(model.members);
  },
};

test('WS-1, WS-2, WS-3, WS-10, WS-72: the members and votes match an independent model', async () => {
  const steps = fc.array(fc.tuple(fc.constantFrom(...Object.keys(changes), 'start'), fc.nat(63)), {
    minLength: 4,
    maxLength: 12,
  });
  const property = fc.property(sizes, witnesses, steps, (size, witness, sequence) => {
    const cluster = buildCurrentCluster(size, witness);
    cluster.submit({ type: 'setMembershipSettings', quarantineThreshold: 100 });
    const model = new QuorumModel(cluster.nodes, witness !== undefined);
    for (const [change, pick] of sequence) {
      const owner = nameFromId(getCoreGroup(cluster.world()).owner);
      changes[change]?.(cluster, model, pick);
      model.settle(owner);
      cluster.run({ wait: '4m' });
      expect(listRunningNodes(cluster.world())).toEqual(model.members);
      expect(listVoters(cluster.world())).toEqual(model.voters);
    }
  });
  await fc.assert(property, options);
});

/** Two sides have running services only until the regroup decides, and neither changes the votes before then. */
function checkSingleCluster(before: World, after: World): void {
  if (listClusterPartitions(after).length < 2) return;
  expect(chartStatePath(after, 'membership')).not.toBe('stable');
  if (listClusterPartitions(before).length < 2) return;
  expect(listVoters(after)).toEqual(listVoters(before));
  expect(without(listRunningNodes(after), listRunningNodes(before))).toEqual([]);
}

test('WS-81: two sides never run the cluster, however commands and failures overlap', async () => {
  const family = fc.constantFrom('failover', 'failover', 'failover', 'power', 'cables', 'groups', 'fault');
  const steps = fc.array(fc.record({ family, pick: fc.nat(9_999), waitMs }), { minLength: 4, maxLength: 12 });
  const property = fc.property(
    sizes,
    witnesses,
    fc.option(fc.nat(63), { freq: 2 }),
    steps,
    (size, witness, split, sequence) => {
      const cluster = buildCurrentCluster(size, witness);
      cluster.run(...partition(cluster.nodes, pickSubset(cluster.nodes, split ?? 0)));
      const run = new RandomRun(cluster.world());
      try {
        for (const step of sequence) {
          const until = run.world.now + step.waitMs;
          let before = run.world;
          run.applyStep({ ...step, blind: false, waitMs: 0 });
          checkSingleCluster(before, run.world);
          while (run.world.now < until) {
            before = run.world;
            run.advance(Math.min(until, nextEventAt(before) ?? until) - before.now);
            checkSingleCluster(before, run.world);
          }
        }
        run.assertSettles();
        expect(listClusterPartitions(run.world).length).toBeLessThan(2);
      } catch (cause) {
        throw new Error(`${cause} after ${JSON.stringify(run.actions)}`);
      }
    },
  );
  await fc.assert(property, options);
});
