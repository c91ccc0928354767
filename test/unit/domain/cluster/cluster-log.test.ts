import { beforeAll, describe, expect, it } from 'vitest';
import type { World } from '#domain';
import {
  buildClusterLog,
  type ClusterLogLine,
  findNodeByName,
  MAX_CLUSTER_LOG_LINES,
  runningProcesses,
} from '#domain/selectors';
import { minutes } from '#kernel';
import { createClusterRun } from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

const linesOf = (world: World, node: string) => buildClusterLog(world, node).lines;
const typesOf = (lines: readonly ClusterLogLine[]) => lines.map((line) => line.type as string);

/** Cuts power to the node that owns every group, then waits for the failover. */
function powerCut(): EngineHarness {
  const run = createClusterRun(5);
  run.do({ type: 'holdPowerButton', device: 'NODE1' });
  run.wait(minutes(5));
  return run;
}

describe('cluster.log', () => {
  let run: EngineHarness;
  let cutAt = 0;

  beforeAll(() => {
    cutAt = createClusterRun(5).world.now;
    run = powerCut();
  });

  const sinceCut = (node: string) => linesOf(run.world, node).filter((line) => line.at >= cutAt);

  it('is empty for an unknown computer and until the Cluster service first runs (Q-12)', () => {
    const { world } = new EngineHarness(twoNodeRoom(), 5);
    expect(buildClusterLog(world, 'NODE1')).toEqual({ lines: [], overwritten: 0 });
    expect(buildClusterLog(run.world, 'NODE9').lines).toEqual([]);
    const formed = run.world.events.find(({ type }) => type === 'cluster.created')?.at ?? 0;
    expect(linesOf(run.world, 'NODE1').every((line) => line.at >= formed)).toBe(true);
    expect(typesOf(linesOf(run.world, 'NODE1'))[0]).toBe('cluster.created');
    expect(typesOf(linesOf(run.world, 'NODE2')).slice(0, 3)).toEqual([
      'node.stateChanged.starting',
      'node.stateChanged.joining',
      'node.joined.here',
    ]);
  });

  it('records lost heartbeats, regroup, arbitration and failover in order on the surviving node', () => {
    const logged = typesOf(sinceCut('NODE2'));
    const expected = [
      'network.communicationLost',
      'regroup.stage.activate',
      'quorum.challenged.challenger',
      'regroup.stage.pruning',
      'quorum.acquired',
      'regroup.stage.cleanup1',
      'node.removed',
      'resource.stateChanged.lost',
      'regroup.stage.stabilized',
      'group.failingOver.to',
      'group.bringingOnline',
      'resource.starting',
      'group.online',
    ];
    const indexes = expected.map((type) => logged.indexOf(type));
    expect(indexes).not.toContain(-1);
    expect(indexes).toEqual(indexes.toSorted((a, b) => a - b));
  });

  it('stops without a final entry on the node that loses power', () => {
    expect(sinceCut('NODE1')).toEqual([]);
    expect(typesOf(linesOf(run.world, 'NODE1')).at(-1)).toBe('group.online');
  });

  it('includes numeric state codes and names the disk in quorum entries (KB286052, R-3, R-7)', () => {
    const online = sinceCut('NODE2').find((line) => line.params.toCode === 129);
    expect(online).toMatchObject({ component: 'FM', level: 'INFO', params: { fromCode: 3 } });
    const challenge = sinceCut('NODE2').find((line) => line.type === 'quorum.challenged.challenger');
    expect(challenge).toMatchObject({ component: 'resource', resource: 'Physical Disk <Disk Q:>' });
    const up = linesOf(run.world, 'NODE2').find((line) => line.type === 'node.stateChanged.up');
    expect(up?.params).toMatchObject({ fromCode: 3, toCode: 0 });
  });

  it('uses a new Cluster service process ID after a restart', () => {
    const restarted = powerCut();
    restarted.do({ type: 'pressPowerButton', device: 'NODE1' });
    restarted.wait(minutes(9));
    const lines = linesOf(restarted.world, 'NODE1');
    const service = (line: ClusterLogLine) => line.resource === undefined;
    const first = lines.filter((line) => line.at < cutAt && service(line)).map((line) => line.process);
    const second = lines.filter((line) => line.at > cutAt && service(line)).map((line) => line.process);
    expect(new Set(first).size).toBe(1);
    expect(new Set(second).size).toBe(1);
    expect(first[0]).not.toBe(second[0]);
    expect(lines.every(({ process, thread }) => process % 4 === 0 && thread % 4 === 0)).toBe(true);
    expect(typesOf(lines.filter((line) => line.at > cutAt)).slice(0, 4)).toEqual([
      'node.stateChanged.starting',
      'node.stateChanged.joining',
      'node.joined.here',
      'node.stateChanged.up',
    ]);
  });

  it('uses the process IDs that Task Manager shows', () => {
    const restarted = powerCut();
    const pidsOf = (image: string) => {
      const node = findNodeByName(restarted.world, 'NODE1');
      if (node === undefined) throw new Error('no node');
      return runningProcesses(restarted.world, node)
        .filter((process) => process.image === image)
        .map(({ pid }) => pid);
    };
    expect(pidsOf('clussvc.exe')).toEqual([]);
    restarted.do({ type: 'pressPowerButton', device: 'NODE1' });
    restarted.wait(minutes(9));
    restarted.do({ type: 'moveGroup', group: 'EVS1', to: 'NODE1' });
    restarted.wait(minutes(3));
    const last = (isOfResource: boolean) =>
      linesOf(restarted.world, 'NODE1').findLast((line) => (line.resource !== undefined) === isOfResource);
    expect(pidsOf('clussvc.exe')).toEqual([last(false)?.process]);
    const smtp = 'SMTP Virtual Server Instance - (EVS1)';
    restarted.do({ type: 'injectFault', fault: 'crash', target: { kind: 'resource', resource: smtp } });
    restarted.wait(minutes(3));
    const before = pidsOf('resrcmon.exe');
    expect(before).toEqual([last(true)?.process]);
    restarted.do({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
    restarted.wait(minutes(3));
    restarted.do({ type: 'injectFault', fault: 'monitorCrash', target: { kind: 'node', node: 'NODE1' } });
    restarted.do({ type: 'moveGroup', group: 'EVS1', to: 'NODE1' });
    restarted.wait(minutes(3));
    restarted.do({ type: 'injectFault', fault: 'serviceCrash', target: { kind: 'node', node: 'NODE1' } });
    restarted.wait(minutes(9));
    expect(pidsOf('clussvc.exe')).toEqual([last(false)?.process]);
    expect(pidsOf('resrcmon.exe')).not.toEqual(before);
  });

  it('is deterministic and chronological, with unique line IDs', () => {
    for (const node of ['NODE1', 'NODE2']) {
      const lines = linesOf(run.world, node);
      expect(linesOf(powerCut().world, node)).toEqual(lines);
      expect(new Set(lines.map(({ id }) => id)).size).toBe(lines.length);
      expect(lines.map(({ at }) => at)).toEqual(lines.map(({ at }) => at).toSorted((a, b) => a - b));
    }
  });

  it('is append-only, even when the quorum resource changes', () => {
    const growing = powerCut();
    const before = linesOf(growing.world, 'NODE2');
    growing.do({
      type: 'createResource',
      resource: 'Votes',
      description: '',
      resourceType: 'Majority Node Set',
      group: 'Cluster Group',
      separateMonitor: false,
      possibleOwners: [],
      dependsOn: [],
      parameters: {},
    });
    growing.do({ type: 'onlineResource', resource: 'Votes' });
    growing.wait(minutes(1));
    growing.do({ type: 'setQuorum', resource: 'Votes' });
    growing.wait(minutes(1));
    const lines = linesOf(growing.world, 'NODE2');
    expect(lines.slice(0, before.length)).toEqual(before);
    expect(typesOf(lines)).toContain('quorum.changed');
  });

  it('records a clean service stop on both nodes', () => {
    const stopping = createClusterRun(5);
    stopping.do({ type: 'stopClusterService', node: 'NODE2' });
    stopping.wait(minutes(3));
    expect(typesOf(linesOf(stopping.world, 'NODE2')).at(-1)).toBe('service.stopped.here');
    expect(typesOf(linesOf(stopping.world, 'NODE1'))).toContain('service.stopped.elsewhere');
  });

  it('records why a resource failed, but writes nothing when the service crashes', () => {
    const failing = createClusterRun(5);
    failing.do({ type: 'failResource', resource: 'Disk S:' });
    failing.wait(minutes(1));
    const failed = linesOf(failing.world, 'NODE1').find((line) => line.type === 'resource.failed');
    expect(failed).toMatchObject({
      level: 'ERR',
      resource: 'Physical Disk <Disk S:>',
      params: { reason: 'initiated' },
    });
    const { now } = failing.world;
    failing.do({ type: 'injectFault', fault: 'serviceCrash', target: { kind: 'node', node: 'NODE2' } });
    failing.wait(minutes(3));
    const ended = linesOf(failing.world, 'NODE2').filter((line) => line.at >= now);
    expect(typesOf(ended)[0]).toBe('node.stateChanged.starting'); // nothing is logged before the restart
    expect(typesOf(linesOf(failing.world, 'NODE1'))).toContain('node.removed');
  });

  it('records nothing while the service is hung, until the watchdog restarts it (N-34, N-36)', () => {
    const hanging = createClusterRun(5);
    const { now } = hanging.world;
    hanging.do({ type: 'injectFault', fault: 'serviceHang', target: { kind: 'node', node: 'NODE2' } });
    hanging.do({ type: 'disconnectCable', port: 'NODE2/nic2' }); // the hung service cannot log this
    hanging.wait(minutes(10));
    const logged = linesOf(hanging.world, 'NODE2').filter((line) => line.at >= now);
    expect(typesOf(logged)[0]).toBe('node.stateChanged.starting');
  });

  it('records a partition on both the quorum owner and the node that loses arbitration (Q-17, W-25)', () => {
    const split = createClusterRun(5);
    const { now } = split.world;
    for (const port of ['NODE2/nic1', 'NODE2/nic2'] as const) split.do({ type: 'disconnectCable', port });
    split.wait(minutes(1));
    const [owner, loser] = ['NODE1', 'NODE2'].map((node) =>
      typesOf(linesOf(split.world, node).filter((line) => line.at >= now)),
    );
    expect(owner).toEqual(
      expect.arrayContaining(['quorum.challenged.defender', 'quorum.defended.owner', 'node.removed']),
    );
    expect(loser).toEqual(
      expect.arrayContaining(['link.down', 'quorum.challenged.challenger', 'quorum.defended.challenger']),
    );
    expect(loser?.indexOf('node.quorumLost')).toBeGreaterThan(
      loser?.indexOf('quorum.defended.challenger') ?? 0,
    );
  });

  it('wraps around, keeping the newest lines and counting those overwritten', () => {
    const { world } = run;
    const one = world.events.find(({ type }) => type === 'group.online');
    if (one === undefined) throw new Error('no group came online');
    const many = Array.from({ length: MAX_CLUSTER_LOG_LINES + 10 }, (_, index) => ({
      ...one,
      id: 100_000 + index,
      at: world.now,
      data: { group: 'EVS1', node: 'NODE2' },
    }));
    const before = linesOf(world, 'NODE2').length;
    const full = buildClusterLog(
      { ...world, events: [...world.events, ...many] as World['events'] },
      'NODE2',
    );
    expect(full.lines).toHaveLength(MAX_CLUSTER_LOG_LINES);
    expect(full.overwritten).toBe(before + 10);
    expect(full.lines.at(-1)?.id).toBe(`${100_000 + MAX_CLUSTER_LOG_LINES + 9}.0`);
  });
});
