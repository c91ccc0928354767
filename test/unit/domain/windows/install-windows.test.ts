import { describe, expect, it } from 'vitest';
import type { Command, CommandOf, WindowsEdition, WorldSetup } from '#domain';
import { analyzeConfiguration, computerState } from '#domain/selectors';
import { minutes, seconds } from '#kernel';
import {
  buildCluster,
  powerOnDevices,
  prepareWindows,
  wiringCommands,
} from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

const allEditions: readonly WindowsEdition[] = ['standard', 'enterprise', 'datacenter', 'web'];

/** Returns a setup with the given CDs and no operating system on NODE2. */
function bareRoom(windowsCds: readonly WindowsEdition[] = allEditions): WorldSetup {
  const setup = twoNodeRoom();
  return {
    ...setup,
    windowsCds,
    computers: setup.computers.map((computer) =>
      computer.name === 'NODE2' ? { ...computer, edition: 'none', windowsComponents: [] } : computer,
    ),
  };
}

const install = (change: Partial<CommandOf<'installWindows'>> = {}): Command => ({
  type: 'installWindows',
  node: 'NODE2',
  edition: 'enterprise',
  name: 'NODE2',
  workgroup: 'WORKGROUP',
  password: 'Adm1n-pass',
  ...change,
});

function started(setup = bareRoom()): EngineHarness {
  const run = new EngineHarness(setup);
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  return run;
}

const getNode2 = (run: EngineHarness) => run.world.entities.node['node:NODE2'];
const state = (run: EngineHarness) => computerState(run.world, 'node:NODE2');
const editionFindings = (run: EngineHarness) =>
  analyzeConfiguration(run.world, {
    kind: 'create',
    nodes: ['NODE2'],
    cluster: 'MAILCLUS',
    domain: 'corp.example',
    quorumDisk: '',
  })
    .flatMap((task) => [task, ...task.children, ...task.children.flatMap(({ children }) => children)])
    .map(({ code }) => code)
    .filter((code) => code.startsWith('edition.'));

describe('Windows Setup on a server with no operating system', () => {
  it('starts at power-on, and Windows commands are rejected', () => {
    const run = started();
    expect(state(run)).toBe('setup');
    expect(run.try({ type: 'shutDownComputer', node: 'NODE2' })).toMatchObject({ reason: 'node.notRunning' });
    expect(run.try({ type: 'joinDomain', node: 'NODE2', domain: 'CORP' })).toMatchObject({
      reason: 'node.notRunning',
    });
  });

  it('installs the selected edition and boots into a workgroup with DHCP (W-29)', () => {
    const run = started();
    run.do(install({ name: 'MAIL2', workgroup: 'LAB' }));
    run.wait(minutes(25) - 1);
    expect(getNode2(run)?.edition).toBe('none');
    run.wait(1);
    expect(state(run)).toBe('starting');
    run.wait(seconds(90));
    expect(state(run)).toBe('running');
    expect(getNode2(run)).toMatchObject({
      name: 'MAIL2',
      edition: 'enterprise',
      domain: null,
      workgroup: 'LAB',
    });
    expect(run.world.entities.nic['nic:NODE2/nic1']).toMatchObject({
      name: 'Local Area Connection',
      address: '',
    });
  });

  it('accepts only the CDs that the level provides', () => {
    expect(started(bareRoom(['standard'])).try(install())).toMatchObject({ reason: 'windows.noCd' });
    expect(started(twoNodeRoom()).try(install())).toMatchObject({ reason: 'windows.noCd' });
  });

  it('validates the computer and workgroup names (L-54)', () => {
    const run = started();
    expect(run.try(install({ name: 'NODE1' }))).toMatchObject({ reason: 'name.taken' });
    expect(run.try(install({ name: 'dc1' }))).toMatchObject({ reason: 'name.taken' });
    expect(run.try(install({ name: '' }))).toMatchObject({ reason: 'name.empty' });
    expect(run.try(install({ workgroup: 'my group' }))).toMatchObject({
      reason: 'name.invalidCharacters',
      params: { field: 'workgroup' },
    });
    expect(run.try(install({ password: '' }))).toMatchObject({
      ok: true,
      warnings: [{ reason: 'windows.noPassword' }],
    });
  });

  it('must be restarted after a power loss', () => {
    const run = started();
    run.do(install());
    run.wait(minutes(10));
    run.do({ type: 'holdPowerButton', device: 'NODE2' });
    run.wait(minutes(30));
    expect(getNode2(run)?.edition).toBe('none');
    expect(Object.values(run.world.entities.job).map((job) => job.state)).toEqual(['failed']);
    run.do({ type: 'pressPowerButton', device: 'NODE2' });
    expect(state(run)).toBe('setup');
    run.do(install());
    run.wait(minutes(30));
    expect(state(run)).toBe('running');
  });
});

describe('editions', () => {
  it.each([
    ['standard', ['edition.cannotCluster']],
    ['web', ['edition.cannotCluster']],
    ['enterprise', ['edition.fits']],
    ['datacenter', ['edition.fits']],
  ] as const)('checks whether the %s edition supports clustering (L-1 to L-4)', (edition, findings) => {
    const run = started();
    run.do(install({ edition }));
    run.wait(minutes(30));
    expect(editionFindings(run)).toEqual(findings);
  });

  it('rejects a node whose edition differs from that of the cluster (L-45)', () => {
    const run = started();
    run.do(install({ edition: 'datacenter' }));
    run.wait(minutes(30));
    prepareWindows(run);
    run.do({ type: 'joinDomain', node: 'NODE2', domain: 'CORP' });
    run.do({ type: 'restartComputer', node: 'NODE2' });
    run.wait(minutes(5));
    expect(() => buildCluster(run)).toThrow('analysis.failed');
    expect(editionFindings(run)).toEqual(['edition.differs']);
  });
});

describe('reinstalling Windows', () => {
  it('erases the existing configuration and takes the full installation time', () => {
    const run = started({ ...twoNodeRoom(), windowsCds: allEditions });
    prepareWindows(run);
    expect(run.try(install())).toMatchObject({ ok: true, warnings: [{ reason: 'windows.replaced' }] });
    run.wait(0);
    expect(state(run)).toBe('setup');
    expect(getNode2(run)).toMatchObject({ edition: 'none', domain: null, windowsComponents: [] });
    run.wait(minutes(27));
    expect(state(run)).toBe('running');
    expect(run.world.entities.nic['nic:NODE2/nic1']?.address).toBe('');
  });

  it('is rejected on a cluster node', () => {
    const run = started({ ...twoNodeRoom(), windowsCds: allEditions });
    prepareWindows(run);
    buildCluster(run);
    expect(run.try(install())).toMatchObject({ reason: 'windows.stillMember' });
  });
});
