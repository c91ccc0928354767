import { advanceWorldTo, type Command, type World } from '#domain';
import { rows } from '#domain/selectors';
import { DAY_MS } from '#kernel';
import { measureCost } from '../baseline.ts';
import {
  advanceTime,
  applyCommand,
  buildClusterWithGroups,
  buildExchangeCluster,
  nodeNames,
  timeRun,
} from '../cluster-load.ts';
import { type BenchSection, median } from '../measure.ts';
import { dayRows, playIdleDay } from '../simulated-day.ts';

const ROUNDS = 3;
const MINUTE_MS = 60_000;
const BETWEEN_FAULTS_MS = 10 * MINUTE_MS;
const REPAIR_DELAY_MS = 5 * MINUTE_MS;

type Fault = Omit<Extract<Command, { type: 'injectFault' }>, 'type'>;

/** Measures the simulation speed of the course's largest cluster over an idle day and a day of faults. */
export const engineLoadBenchmark: BenchSection = {
  name: 'load',
  run: async () => {
    const cluster = buildExchangeCluster();
    const idle = measureCost(() => () => playIdleDay(cluster, advanceWorldTo));
    const busy = measureCost(() => () => playBusyDay(cluster));
    return [
      ...dayRows('Idle day on 8 nodes', idle, { baselines: 0.65, speed: 250_000 }),
      ...dayRows('Busy day on 8 nodes', busy, { baselines: 10.5, speed: 20_000 }),
    ];
  },
};

/** Reports the cost per event as clusters grow. This section has no limits. */
export const engineScalingBenchmark: BenchSection = {
  name: 'growth',
  run: async () => {
    const sizes = [
      ...[2, 4, 6, 8].map((nodes) => [nodes, 10] as const),
      ...[1, 10, 30, 100].map((groups) => [4, groups] as const),
    ];
    const lines = sizes.map(([nodes, groups]) => measureScalingRow(nodes, groups));
    console.log(['nodes  groups  resources  events per node crash  ms per event', ...lines].join('\n'));
    return [];
  },
};

/** Cycles through the fault types, targeting the next node or Exchange Virtual Server each time. */
function getNthFault(number: number): Fault {
  const nodes = nodeNames(8);
  const node = nodes[number % nodes.length] ?? '';
  const evs = `EVS${(number % 7) + 1}`;
  const faults: readonly Fault[] = [
    { fault: 'serviceCrash', target: { kind: 'node', node } },
    { fault: 'crash', target: { kind: 'resource', resource: `IS (${evs})` } },
    { fault: 'nic', target: { kind: 'port', port: `${node}/nic1` } },
    { fault: 'monitorCrash', target: { kind: 'node', node } },
    { fault: 'sick', target: { kind: 'resource', resource: `SMTP (${evs})`, seenBy: 'isAlive' } },
    { fault: 'nic', target: { kind: 'port', port: `${node}/nic2` } },
  ];
  return faults[number % faults.length] as Fault;
}

function playBusyDay(cluster: World): void {
  let world = cluster;
  for (let number = 0; number < DAY_MS / BETWEEN_FAULTS_MS; number += 1) {
    const fault = getNthFault(number);
    world = advanceTime(applyCommand(world, { type: 'injectFault', ...fault }), REPAIR_DELAY_MS);
    world = advanceTime(
      applyCommand(world, { type: 'healFault', ...fault }),
      BETWEEN_FAULTS_MS - REPAIR_DELAY_MS,
    );
  }
  const injected = world.events.filter(({ type }) => type === 'fault.struck').length;
  if (world.now !== cluster.now + DAY_MS || injected !== DAY_MS / BETWEEN_FAULTS_MS)
    throw new Error(`The busy day was incomplete: ${injected} faults injected by ${world.now} ms`);
}

/** Times a Cluster service crash on the node that owns all groups, which makes every group fail over. */
function measureScalingRow(nodes: number, groups: number): string {
  const cluster = buildClusterWithGroups(nodes, groups);
  const crash: Command = {
    type: 'injectFault',
    fault: 'serviceCrash',
    target: { kind: 'node', node: 'A' },
  };
  const runs = Array.from({ length: ROUNDS }, () =>
    timeRun(cluster, (world) => advanceTime(applyCommand(world, crash), BETWEEN_FAULTS_MS)),
  );
  const realMs = median(runs.map((run) => run.realMs));
  const events = runs[0]?.events ?? 0;
  const cells = [nodes, groups, rows(cluster, 'resource').length, events, (realMs / events).toFixed(2)];
  const widths = [5, 8, 11, 23, 14];
  return cells.map((cell, column) => String(cell).padStart(widths[column] ?? 0)).join('');
}
