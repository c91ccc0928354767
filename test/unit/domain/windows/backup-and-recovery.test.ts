import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { computerState, deviceOperatingStatus, findNodeByName, nodeState, rows } from '#domain/selectors';
import { minutes } from '#kernel';
import { buildRackViewModel } from '#rack/model';
import { createRunAfterExchangeSetup } from '../../../support/after-exchange-setup.ts';
import type { EngineHarness } from '../../../support/engine-harness.ts';

const backUp = (media = 'Tape', kind: 'asr' | 'systemState' = 'asr'): Command => ({
  type: 'backUpNode',
  node: 'NODE2',
  kind,
  media,
});
const floppy: Command = { type: 'writeRecoveryFloppy', node: 'NODE2' };
const failSystemDisk: Command = {
  type: 'injectFault',
  fault: 'systemDisk',
  target: { kind: 'node', node: 'NODE2' },
};

const getNode2 = (run: EngineHarness) => {
  const node = findNodeByName(run.world, 'NODE2');
  if (node === undefined) throw new Error('There is no NODE2.');
  return node;
};

/** Returns the state of NODE2's front panel LED. */
const ledState = (run: EngineHarness) =>
  buildRackViewModel(run.world).devices.find(({ name }) => name === 'NODE2')?.led;

/** Optionally takes an ASR backup of NODE2, then fails and replaces its system disk. */
function withReplacedDisk(hasBackup: boolean): EngineHarness {
  const run = createRunAfterExchangeSetup();
  if (hasBackup) {
    run.do(backUp());
    run.wait(minutes(26));
    run.do(floppy);
  }
  run.do(failSystemDisk);
  run.wait(minutes(1));
  run.do({ type: 'holdPowerButton', device: 'NODE2' });
  run.do({ type: 'replaceSystemDisk', node: 'NODE2' });
  run.do({ type: 'pressPowerButton', device: 'NODE2' });
  return run;
}

describe('a backup', () => {
  it('is recorded on completion with its date and contents (A-1, A-6)', () => {
    const run = createRunAfterExchangeSetup();
    const began = run.world.now;
    run.do(backUp());
    expect(run.try(backUp())).toMatchObject({ ok: false, reason: 'job.running' });
    run.wait(minutes(24));
    expect(getNode2(run).backups).toBeUndefined();
    run.wait(minutes(2));
    const [set] = getNode2(run).backups ?? [];
    expect(set).toMatchObject({ number: 1, backupKind: 'asr', media: 'Tape', floppy: false });
    expect(set?.madeAt).toBe(began + minutes(25));
    expect(set?.contents).toEqual(['systemState', 'clusterDatabase', 'services', 'systemFiles']);
    expect(set?.saved.node).not.toHaveProperty('backups');
  });

  it('requires writable media, and overwrites a file with the same name but not a tape', () => {
    const run = createRunAfterExchangeSetup();
    expect(run.try(backUp('Backup.bkf'))).toMatchObject({ ok: false, reason: 'backup.mediaInvalid' });
    expect(run.try(backUp('X:\\Backup.bkf'))).toMatchObject({ ok: false, reason: 'backup.mediaMissing' });
    for (const media of ['Tape', 'C:\\a.bkf', 'c:\\A.BKF', 'Tape']) {
      run.do(backUp(media, 'systemState'));
      run.wait(minutes(7));
    }
    expect(getNode2(run).backups?.map((set) => [set.number, set.media])).toEqual([
      [1, 'Tape'],
      [3, 'c:\\A.BKF'],
      [4, 'Tape'],
    ]);
  });

  it('warns if it is stored on the system disk or if the Cluster service is stopped (A-10)', () => {
    const run = createRunAfterExchangeSetup();
    const reasons = () => {
      const result = run.try(backUp('C:\\Backup.bkf'));
      run.do({ type: 'cancelBackup', node: 'NODE2' });
      return result.ok ? result.warnings.map(({ reason }) => reason) : [];
    };
    expect(reasons()).toEqual(['backup.onSystemDisk']);
    run.do({ type: 'stopClusterService', node: 'NODE2' });
    run.wait(minutes(1));
    expect(reasons()).toEqual(['backup.onSystemDisk', 'backup.serviceStopped']);
  });

  it('is discarded if it is canceled or the computer stops', () => {
    const run = createRunAfterExchangeSetup();
    expect(run.try({ type: 'cancelBackup', node: 'NODE2' })).toMatchObject({ reason: 'backup.noneRunning' });
    run.do(backUp());
    run.wait(minutes(5));
    run.do({ type: 'cancelBackup', node: 'NODE2' });
    run.do(backUp());
    run.do(failSystemDisk);
    run.wait(minutes(60));
    expect(getNode2(run).backups).toBeUndefined();
    const failed = run.world.events.filter(({ type }) => type === 'job.failed').slice(-2);
    expect(failed.map(({ data }) => (data as { reason?: string }).reason)).toEqual([
      'cancelled',
      'computerStopped',
    ]);
  });
});

describe('a system disk failure', () => {
  it('hangs the computer and prevents it from booting', () => {
    const run = createRunAfterExchangeSetup();
    run.do(failSystemDisk);
    expect(computerState(run.world, getNode2(run).id)).toBe('hung');
    expect(run.try({ type: 'replaceSystemDisk', node: 'NODE2' })).toMatchObject({
      reason: 'restore.deviceOn',
    });
    run.do({ type: 'holdPowerButton', device: 'NODE2' });
    run.do({ type: 'pressPowerButton', device: 'NODE2' });
    expect(deviceOperatingStatus(run.world, getNode2(run).device)).toBe('noSystem');
    expect(ledState(run)).toBe('fault');
    expect(run.try({ type: 'reinstallWindows', node: 'NODE2' })).toMatchObject({
      reason: 'restore.diskDead',
    });
    run.do({ type: 'holdPowerButton', device: 'NODE2' });
    run.do({ type: 'replaceSystemDisk', node: 'NODE2' });
    expect(run.try({ type: 'replaceSystemDisk', node: 'NODE2' })).toMatchObject({
      reason: 'restore.diskNotDead',
    });
  });
});

describe('Automated System Recovery', () => {
  it("restores the node's previous state after the recovery time, and the node rejoins (A-7)", () => {
    const before = createRunAfterExchangeSetup();
    const original = getNode2(before);
    const run = withReplacedDisk(true);
    run.do({ type: 'restoreNode', node: 'NODE2', floppy: 1, media: 1 });
    run.wait(minutes(44));
    expect(deviceOperatingStatus(run.world, getNode2(run).device)).toBe('setup');
    expect(ledState(run)).toBe('activity');
    const elapsed = run.waitUntil((world) => nodeState(world, getNode2(run).id) === 'Up', minutes(5));
    expect(elapsed).toBeGreaterThan(minutes(1));
    const { backups: _backups, ...now } = getNode2(run);
    expect(now).toEqual(original);
  });

  it('must be restarted from an empty disk after a power loss', () => {
    const run = withReplacedDisk(true);
    run.do({ type: 'restoreNode', node: 'NODE2', floppy: 1, media: 1 });
    run.wait(minutes(10));
    run.do({ type: 'holdPowerButton', device: 'NODE2' });
    run.wait(minutes(60));
    run.do({ type: 'pressPowerButton', device: 'NODE2' });
    expect(computerState(run.world, getNode2(run).id)).toBe('noSystem');
    run.do({ type: 'restoreNode', node: 'NODE2', floppy: 1, media: 1 });
  });

  it('restores the Cluster service password from the backup, even if it is outdated (F-25)', () => {
    const run = withReplacedDisk(true);
    const [account] = rows(run.world, 'account');
    run.do({
      type: 'resetPassword',
      name: account?.name ?? '',
      password: 'An0ther-password',
      mustChangePassword: false,
    });
    run.do({ type: 'restoreNode', node: 'NODE2', floppy: 1, media: 1 });
    run.wait(minutes(50));
    expect(getNode2(run).servicePasswordStale).toBe(true);
    expect(nodeState(run.world, getNode2(run).id)).toBe('Down');
  });
});

describe('a node with no ASR backup set (A-15)', () => {
  it('can be recovered by reinstalling Windows, evicting it, joining the domain and adding it again', () => {
    const run = withReplacedDisk(false);
    expect(run.try({ type: 'restoreNode', node: 'NODE2', floppy: 1, media: 1 })).toMatchObject({
      reason: 'restore.noFloppy',
    });
    const nics = rows(run.world, 'nic').filter(({ node }) => node === getNode2(run).id);
    run.do({ type: 'reinstallWindows', node: 'NODE2' });
    run.wait(minutes(45));
    expect(getNode2(run)).toMatchObject({ domain: null, exchange: null, windowsComponents: [] });
    expect(run.try({ type: 'startClusterService', node: 'NODE2' })).toMatchObject({
      reason: 'node.lacksConfiguration',
    });
    run.do({ type: 'evictNode', node: 'NODE2' });
    for (const nic of nics) {
      const { name, address, mask, gateway, registerInDns, netbios } = nic;
      const adapter = nic.port.slice(nic.port.indexOf('/') + 1);
      const rest = { address, mask, gateway, dns: [...nic.dns], registerInDns, netbios };
      run.do({ type: 'configureConnection', node: 'NODE2', adapter, name, ...rest });
    }
    run.do({ type: 'joinDomain', node: 'NODE2', domain: 'corp.example' });
    run.do({ type: 'restartComputer', node: 'NODE2' });
    run.wait(minutes(5));
    const password = rows(run.world, 'account')[0]?.password ?? '';
    run.do({ type: 'addNode', node: 'NODE2', password });
    run.wait(minutes(5));
    expect(nodeState(run.world, getNode2(run).id)).toBe('Up');
    expect(getNode2(run).nodeNumber).toBe(3);
  });
});
