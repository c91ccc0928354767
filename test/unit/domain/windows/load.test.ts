import { describe, expect, it } from 'vitest';
import type { ComputerNode, Resource, World } from '#domain';
import {
  computerLoad,
  findResourceByName,
  listEvsUserCountsOnNode,
  listNicLoads,
  type Process,
  runningProcesses,
} from '#domain/selectors';
import { hours, minutes, seconds } from '#kernel';
import { serverLoadParameters } from '../../../../src/domain/exchange/load-model.ts';
import {
  createClusterRun,
  createMsdtc,
  powerOnDevices,
  wiringCommands,
} from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';
import {
  createBareClusterRun,
  createPreClusterRun,
  getNodeByName,
} from '../../consoles/cluster-administrator/cluster-fixtures.ts';

const exchange = ['store.exe', 'mad.exe', 'emsmta.exe', 'mssearch.exe'];

const imagesOn = (world: World, node: string) =>
  runningProcesses(world, getNodeByName(world, node)).map(({ image }) => image);
const getProcess = (world: World, node: string, image: string): Process => {
  const found = runningProcesses(world, getNodeByName(world, node)).find(
    (process) => process.image === image,
  );
  if (found === undefined) throw new Error(`${image} is not running on ${node}.`);
  return found;
};
const cpuOf = (world: World, node: string) => computerLoad(world, getNodeByName(world, node)).cpuPercent;
const usersOn = (world: World, node: string) =>
  listEvsUserCountsOnNode(world, getNodeByName(world, node).id).map(({ name, connected, users }) => [
    name,
    connected,
    users,
  ]);

/** Patches a resource directly, bypassing the engine. Use the result only with pure selectors. */
function changeResource(world: World, name: string, fields: Partial<Resource>): World {
  const row = findResourceByName(world, name);
  if (row === undefined) throw new Error(`There is no ${name}.`);
  const resource = { ...world.entities.resource, [row.id]: { ...row, ...fields } };
  return { ...world, entities: { ...world.entities, resource } };
}

function changeNode(world: World, name: string, fields: Partial<ComputerNode>): World {
  const row = getNodeByName(world, name);
  return {
    ...world,
    entities: { ...world.entities, node: { ...world.entities.node, [row.id]: { ...row, ...fields } } },
  };
}

function withUsers(world: World, users: number): World {
  const evs = Object.fromEntries(
    Object.entries(world.entities.evs).map(([id, row]) => [id, { ...row, users }]),
  );
  return { ...world, entities: { ...world.entities, evs } };
}

const STORE = 'Exchange Information Store Instance - (EVS1)';

describe('the process list', () => {
  it('is empty while Windows is not running', () => {
    const { world } = new EngineHarness(twoNodeRoom());
    const load = computerLoad(world, getNodeByName(world, 'NODE1'));
    expect(load).toMatchObject({ processes: [], cpuPercent: 0, memory: { commitTotal: 0 } });
  });

  it('contains only Windows processes before a cluster is created', () => {
    const { world } = createPreClusterRun();
    const images = imagesOn(world, 'NODE1');
    expect(images).toEqual(
      expect.arrayContaining(['System Idle Process', 'System', 'lsass.exe', 'explorer.exe', 'taskmgr.exe']),
    );
    for (const image of ['clussvc.exe', 'resrcmon.exe', ...exchange, 'exmgmt.exe', 'setup.exe'])
      expect(images).not.toContain(image);
  });

  it('includes IIS only if its components are installed', () => {
    const { world } = createPreClusterRun();
    expect(imagesOn(world, 'NODE1')).toContain('inetinfo.exe');
    expect(imagesOn(changeNode(world, 'NODE1', { windowsComponents: [] }), 'NODE1')).not.toContain(
      'inetinfo.exe',
    );
  });

  it('includes MSDTC on a standalone server, or on the node where its resource is online', () => {
    expect(imagesOn(createPreClusterRun().world, 'NODE1')).toContain('msdtc.exe');
    expect(imagesOn(createBareClusterRun().world, 'NODE1')).not.toContain('msdtc.exe');
    const { world } = createClusterRun();
    expect(imagesOn(world, 'NODE1')).toContain('msdtc.exe');
    expect(imagesOn(world, 'NODE2')).not.toContain('msdtc.exe');
  });

  it('includes Exchange only on the node that hosts the virtual server', () => {
    const { world } = createClusterRun();
    expect(imagesOn(world, 'NODE1')).toEqual(expect.arrayContaining(exchange));
    for (const image of exchange) expect(imagesOn(world, 'NODE2')).not.toContain(image);
  });

  it('has unique, stable process IDs', () => {
    const { world } = createClusterRun();
    for (const node of ['NODE1', 'NODE2']) {
      const processes = runningProcesses(world, getNodeByName(world, node));
      const pids = processes.map(({ pid }) => pid);
      expect(new Set(pids).size).toBe(pids.length);
      expect(pids.every((pid) => pid % 4 === 0)).toBe(true);
      expect(new Set(processes.map(({ id }) => id)).size).toBe(pids.length);
    }
    expect(getProcess(world, 'NODE1', 'clussvc.exe').pid).not.toBe(
      getProcess(world, 'NODE2', 'clussvc.exe').pid,
    );
    expect(getProcess(world, 'NODE1', 'lsass.exe').pid).toBe(
      getProcess(createPreClusterRun().world, 'NODE1', 'lsass.exe').pid,
    );
  });

  it('has CPU percentages that add up to 100', () => {
    const { world } = createClusterRun();
    for (const node of ['NODE1', 'NODE2']) {
      const processes = runningProcesses(world, getNodeByName(world, node));
      expect(processes.reduce((sum, { cpuPercent }) => sum + cpuPercent, 0)).toBe(100);
    }
  });
});

describe('the Cluster service and its Resource Monitors', () => {
  it('run under the Cluster service account, with one shared monitor by default', () => {
    const { world } = createBareClusterRun();
    expect(getProcess(world, 'NODE1', 'clussvc.exe')).toMatchObject({ user: 'cluster', owner: 'cluster' });
    expect(imagesOn(world, 'NODE1').filter((image) => image === 'resrcmon.exe')).toHaveLength(1);
  });

  it('include an extra process for each resource that was started in a separate monitor', () => {
    const { world } = createClusterRun();
    const separate = changeResource(world, STORE, { ownMonitor: true });
    const pending = changeResource(world, STORE, { separateMonitor: true });
    const monitors = (of: World, node: string) =>
      imagesOn(of, node).filter((image) => image === 'resrcmon.exe').length;
    expect([monitors(separate, 'NODE1'), monitors(separate, 'NODE2')]).toEqual([2, 1]);
    expect(monitors(pending, 'NODE1')).toBe(1);
  });

  it('exit when the service stops, and use more CPU while it starts', () => {
    const run = createBareClusterRun();
    run.do({ type: 'stopClusterService', node: 'NODE2' });
    run.wait(minutes(1));
    for (const image of ['clussvc.exe', 'resrcmon.exe'])
      expect(imagesOn(run.world, 'NODE2')).not.toContain(image);
    run.do({ type: 'startClusterService', node: 'NODE2' });
    run.wait(seconds(1));
    expect(getProcess(run.world, 'NODE2', 'clussvc.exe').cpuPercent).toBe(
      serverLoadParameters.cpuClusterStart,
    );
    expect(imagesOn(run.world, 'NODE2')).not.toContain('resrcmon.exe');
  });

  it('remain listed but idle while the service is hung', () => {
    const run = createBareClusterRun();
    run.do({ type: 'injectFault', fault: 'serviceHang', target: { kind: 'node', node: 'NODE2' } });
    run.wait(seconds(1));
    expect(getProcess(run.world, 'NODE2', 'clussvc.exe').cpuPercent).toBe(0);
    expect(imagesOn(run.world, 'NODE2')).toContain('resrcmon.exe');
  });
});

describe('server load', () => {
  it('is 40% CPU at the active/active user limit (L-10, L-11)', () => {
    const { world } = createClusterRun();
    expect(cpuOf(withUsers(world, serverLoadParameters.connectionLimit), 'NODE1')).toBe(40);
    expect(cpuOf(withUsers(world, 0), 'NODE1')).toBe(2);
  });

  it('never exceeds 100% CPU', () => {
    const { world } = createClusterRun();
    const busy = runningProcesses(withUsers(world, 50_000), getNodeByName(world, 'NODE1'));
    expect(cpuOf(withUsers(world, 50_000), 'NODE1')).toBe(100);
    expect(busy.every(({ cpuPercent }) => cpuPercent >= 0 && cpuPercent <= 100)).toBe(true);
  });

  it('shifts to the surviving node on failover, with a spike during recovery', () => {
    const run = createClusterRun();
    const before = { cpu: cpuOf(run.world, 'NODE2'), memory: commitOf(run.world, 'NODE2') };
    expect(usersOn(run.world, 'NODE1')).toEqual([['EVS1', 500, 500]]);
    expect(usersOn(run.world, 'NODE2')).toEqual([]);
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    let peak = 0;
    for (let second = 0; second < 300; second += 1) {
      run.wait(seconds(1));
      peak = Math.max(peak, cpuOf(run.world, 'NODE2'));
    }
    const after = { cpu: cpuOf(run.world, 'NODE2'), memory: commitOf(run.world, 'NODE2') };
    expect(usersOn(run.world, 'NODE2')).toEqual([['EVS1', 500, 500]]);
    expect(after.cpu).toBeGreaterThan(before.cpu);
    expect(after.memory - before.memory).toBeGreaterThan(500 * serverLoadParameters.storeKbPerUser);
    expect(peak).toBeGreaterThan(serverLoadParameters.cpuRecovery);
    expect(computerLoad(run.world, getNodeByName(run.world, 'NODE1')).processes).toEqual([]);
  });

  it('counts only connected users', () => {
    const run = createClusterRun();
    run.do({ type: 'offlineResource', resource: STORE });
    run.wait(minutes(5));
    expect(usersOn(run.world, 'NODE1')).toEqual([['EVS1', 0, 500]]);
    expect(imagesOn(run.world, 'NODE1')).not.toContain('store.exe');
    expect(imagesOn(run.world, 'NODE1')).toContain('mad.exe');
  });

  it('shows a hung store as idle and omits a crashed store', () => {
    const { world } = createClusterRun();
    const hung = changeResource(world, STORE, { ailment: { kind: 'hung', since: world.now } });
    expect(getProcess(hung, 'NODE1', 'store.exe').cpuPercent).toBe(0);
    const crashed = changeResource(world, STORE, { ailment: { kind: 'crashed' } });
    expect(imagesOn(crashed, 'NODE1')).not.toContain('store.exe');
  });

  it('rises while Setup copies files and falls when it is done', () => {
    const run = createBareClusterRun();
    const before = cpuOf(run.world, 'NODE1');
    createMsdtc(run);
    run.do({ type: 'onlineResource', resource: 'MSDTC' });
    run.wait(minutes(1));
    const path = 'C:\\Program Files\\Exchsrvr';
    run.do({ type: 'installExchange', node: 'NODE1', components: ['messaging', 'systemManagement'], path });
    expect(cpuOf(run.world, 'NODE1') - before).toBe(serverLoadParameters.cpuJob.installExchange);
    expect(imagesOn(run.world, 'NODE1')).toContain('setup.exe');
    run.wait(minutes(20));
    expect(cpuOf(run.world, 'NODE1')).toBe(before);
    expect(imagesOn(run.world, 'NODE1')).toContain('exmgmt.exe');
  });

  it('is computed without modifying the world', () => {
    const { world } = createClusterRun();
    const copy = structuredClone(world);
    computerLoad(world, getNodeByName(world, 'NODE1'));
    listNicLoads(world, getNodeByName(world, 'NODE1'));
    expect(world).toEqual(copy);
  });
});

const commitOf = (world: World, node: string) =>
  computerLoad(world, getNodeByName(world, node)).memory.commitTotal;

describe('network utilization', () => {
  const loads = (world: World, node: string) =>
    listNicLoads(world, getNodeByName(world, node)).map(({ name, state, speedMbps, utilisationPercent }) => [
      name,
      state,
      speedMbps,
      utilisationPercent,
    ]);

  it('includes mail on the public connection and heartbeats on both connections', () => {
    const { world } = createClusterRun();
    expect(loads(world, 'NODE1')).toEqual([
      ['Public', 'operational', 100, 10.01],
      ['Private', 'operational', 100, 0.01],
    ]);
    expect(loads(world, 'NODE2')).toEqual([
      ['Public', 'operational', 100, 0.01],
      ['Private', 'operational', 100, 0.01],
    ]);
  });

  it('is zero when the link is down', () => {
    const run = createClusterRun();
    run.do({ type: 'disconnectCable', port: 'NODE1/nic2' });
    expect(loads(run.world, 'NODE1')[1]).toEqual(['Private', 'unplugged', null, 0]);
    run.do({ type: 'disconnectCable', port: 'NODE1/nic1' });
    expect(loads(run.world, 'NODE1')[0]).toEqual(['Public', 'unplugged', null, 0]);
  });

  it('is zero on a server that is not clustered', () => {
    const { world } = createPreClusterRun();
    expect(loads(world, 'NODE1').map(([, , , utilization]) => utilization)).toEqual([0, 0]);
    const bare = new EngineHarness({ ...twoNodeRoom(), deadlineMs: hours(1_000) });
    for (const command of wiringCommands.slice(0, 6)) bare.try(command);
    powerOnDevices(bare);
    expect(loads(bare.world, 'NODE1').map(([, state]) => state)).toEqual(['unplugged', 'unplugged']);
  });
});
