import { describe, expect, it } from 'vitest';
import type { Command, PortId, World } from '#domain';
import {
  diskUnreachableReason,
  isDiskVisible,
  listMissingClusterHardware,
  storagePathCount,
} from '#domain/selectors';
import { minutes } from '#kernel';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { roomWithShelf } from '../../../support/shelf.ts';
import { typeLine } from '../../prompt/support.ts';

const cable = (cableKind: 'lan' | 'crossover' | 'power', from: PortId, to: PortId): Command => ({
  type: 'connectCable',
  cableKind,
  from,
  to,
});
const address = (node: string, adapter: string, value: string): Command => ({
  type: 'configureConnection',
  node,
  adapter,
  name: `LAN ${adapter}`,
  address: value,
  mask: '255.255.255.0',
  gateway: '',
  dns: [],
  registerInDns: false,
  netbios: false,
});
const portal = '192.168.130.101';
const add = (node: string, value = portal): Command => ({ type: 'addTargetPortal', node, address: value });
const logOn = (node: string, persistent = true): Command => ({
  type: 'logOnTarget',
  node,
  target: 'STORE',
  persistent,
});
const reasonOf = (run: EngineHarness, command: Command) => {
  const result = run.try(command);
  return result.ok ? 'ok' : result.reason;
};

/**
 * Connects an iSCSI array and each server's second adapter to one switch, turns everything on and assigns
 * addresses.
 */
function lan(): EngineHarness {
  const run = new EngineHarness(roomWithShelf());
  run.do({ type: 'placeDevice', model: 'storage-array-iscsi', name: 'STORE', rack: 'A', unit: 26 });
  run.do({ type: 'placeDevice', model: 'lan-switch-16', name: 'SW', rack: 'A', unit: 20 });
  run.do(cable('power', 'STORE/psu1', 'PDU-A/out2'));
  run.do(cable('power', 'SW/psu1', 'PDU-A/out3'));
  run.do(cable('lan', 'STORE/a0', 'SW/1'));
  for (const [index, node] of ['NODE1', 'NODE2'].entries()) {
    run.do(cable('power', `${node}/psu1`, `PDU-A/out${4 + index}`));
    run.do(cable('lan', `${node}/nic2`, `SW/${2 + index}`));
  }
  for (const device of ['STORE', 'NODE1', 'NODE2']) run.do({ type: 'pressPowerButton', device });
  run.wait(minutes(3));
  run.do(address('NODE1', 'nic2', '192.168.130.1'));
  run.do(address('NODE2', 'nic2', '192.168.130.2'));
  return run;
}

const diskVisibility = ({ world }: { readonly world: World }) =>
  (['node:NODE1', 'node:NODE2'] as const).map(
    (node) => diskUnreachableReason(world, node, 'disk:3') ?? 'seen',
  );

describe('an iSCSI array (T-18)', () => {
  it('is visible only to servers whose initiator is logged on', () => {
    const run = lan();
    expect(diskVisibility(run)).toEqual(['notLoggedOn', 'notLoggedOn']);
    expect(reasonOf(run, logOn('NODE1'))).toBe('iscsi.targetUnknown');
    run.do(add('NODE1'));
    expect(diskVisibility(run)).toEqual(['notLoggedOn', 'notLoggedOn']);
    run.do(logOn('NODE1'));
    expect(diskVisibility(run)).toEqual(['seen', 'notLoggedOn']);
    expect(isDiskVisible(run.world, 'node:NODE1', 'disk:3')).toBe(true);
    run.do({ type: 'initialiseDisk', node: 'NODE1', disk: 3 });
    expect(reasonOf(run, { type: 'initialiseDisk', node: 'NODE2', disk: 3 })).toBe('disk.notVisible');
  });

  it('is reachable only from the same LAN segment and subnet', () => {
    const run = lan();
    run.do(add('NODE1'));
    run.do(logOn('NODE1'));
    run.do(address('NODE1', 'nic2', '192.168.140.1'));
    expect(diskVisibility(run)[0]).toBe('noPath');
    expect(reasonOf(run, add('NODE1', '192.168.131.101'))).toBe('iscsi.portalUnreachable');
    run.do(address('NODE1', 'nic2', '192.168.130.1'));
    expect(diskVisibility(run)[0]).toBe('seen');
    run.do({ type: 'disconnectCable', port: 'NODE1/nic2' });
    expect(diskVisibility(run)).toEqual(['noPath', 'notLoggedOn']);
    run.do(cable('lan', 'NODE1/nic2', 'SW/2'));
    run.do({ type: 'disconnectCable', port: 'STORE/a0' });
    expect(diskVisibility(run)).toEqual(['noPath', 'noPath']);
  });

  it('supports direct connections from its ports to servers', () => {
    const run = lan();
    run.do({ type: 'disconnectCable', port: 'NODE2/nic2' });
    run.do(cable('crossover', 'NODE2/nic2', 'STORE/b0'));
    run.do(address('NODE2', 'nic2', '192.168.131.2'));
    expect(reasonOf(run, add('NODE2'))).toBe('iscsi.portalUnreachable');
    run.do(add('NODE2', '192.168.131.101'));
    run.do(logOn('NODE2'));
    expect(diskVisibility(run)[1]).toBe('seen');
  });

  it('requires a reachable port and a separate network connection for each storage path', () => {
    const run = lan();
    run.do(add('NODE1'));
    run.do(logOn('NODE1'));
    expect(storagePathCount(run.world, 'node:NODE1', 'disk:3')).toBe(1);
    run.do(cable('lan', 'NODE1/nic1', 'SW/8'));
    run.do(address('NODE1', 'nic1', '192.168.130.9'));
    expect(storagePathCount(run.world, 'node:NODE1', 'disk:3')).toBe(1);
    run.do(cable('lan', 'STORE/b0', 'SW/9'));
    run.do({
      type: 'setPortalAddress',
      port: 'STORE/b0',
      address: '192.168.130.102',
      mask: '255.255.255.0',
    });
    expect(storagePathCount(run.world, 'node:NODE1', 'disk:3')).toBe(2);
    run.do({ type: 'disconnectCable', port: 'STORE/a0' });
    expect(diskVisibility(run)[0]).toBe('seen');
  });

  it('removes the need for a storage adapter in a server', () => {
    const run = lan();
    run.do({ type: 'placeDevice', model: 'server-2u-pci', name: 'NEW', rack: 'A', unit: 21 });
    expect(listMissingClusterHardware(run.world)).toEqual([{ part: 'networkAdapter', device: 'NEW' }]);
  });

  it("is dropped from the initiator's targets when it is removed from the rack", () => {
    const run = lan();
    run.do(add('NODE1'));
    run.do(logOn('NODE1'));
    for (const port of ['STORE/psu1', 'STORE/a0'] as const) run.do({ type: 'disconnectCable', port });
    run.do({ type: 'removeDevice', device: 'STORE' });
    expect(run.world.entities.node['node:NODE1']?.iscsi?.targets).toEqual([]);
  });
});

describe('the iSCSI initiator (T-18)', () => {
  const restart = (run: EngineHarness) => {
    run.do({ type: 'restartComputer', node: 'NODE1' });
    run.wait(minutes(6));
  };

  it('reconnects only to persistent targets when Windows starts', () => {
    const run = lan();
    run.do(add('NODE1'));
    run.do(logOn('NODE1', false));
    restart(run);
    expect(diskVisibility(run)[0]).toBe('notLoggedOn');
    run.do(logOn('NODE1', true));
    restart(run);
    expect(diskVisibility(run)[0]).toBe('seen');
    run.do({ type: 'removePersistentTarget', node: 'NODE1', target: 'STORE' });
    expect(diskVisibility(run)[0]).toBe('seen');
    restart(run);
    expect(diskVisibility(run)[0]).toBe('notLoggedOn');
  });

  it('rejects logoff while disks are in use, and keeps a target persistent after logoff', () => {
    const run = lan();
    const off: Command = { type: 'logOffTarget', node: 'NODE1', target: 'STORE' };
    run.do(add('NODE1'));
    expect(reasonOf(run, off)).toBe('iscsi.notLoggedOn');
    run.do(logOn('NODE1'));
    run.do({ type: 'initialiseDisk', node: 'NODE1', disk: 3 });
    run.do({ type: 'formatVolume', node: 'NODE1', disk: 3, fileSystem: 'NTFS', label: '', letter: 'Q' });
    run.wait(minutes(2));
    expect(reasonOf(run, off)).toBe('iscsi.inUse');
    run.do({ type: 'deleteVolume', node: 'NODE1', disk: 3 });
    run.do(off);
    expect(diskVisibility(run)[0]).toBe('notLoggedOn');
    restart(run);
    expect(diskVisibility(run)[0]).toBe('seen');
  });

  it('rejects invalid, duplicate, unknown or unreachable portals and targets', () => {
    const run = lan();
    expect(reasonOf(run, add('NODE9'))).toBe('node.unknown');
    expect(reasonOf(run, add('NODE1', '192.168'))).toBe('address.invalid');
    run.do(add('NODE1'));
    expect(reasonOf(run, add('NODE1'))).toBe('iscsi.portalKnown');
    const remove: Command = { type: 'removeTargetPortal', node: 'NODE1', address: portal };
    run.do(remove);
    expect(reasonOf(run, remove)).toBe('iscsi.portalUnknown');
    expect(reasonOf(run, logOn('NODE1'))).toBe('iscsi.targetUnknown');
    run.do(add('NODE1'));
    run.do({ type: 'pressPowerButton', device: 'STORE' });
    expect(reasonOf(run, logOn('NODE1'))).toBe('iscsi.targetUnreachable');
    const forget: Command = { type: 'removePersistentTarget', node: 'NODE1', target: 'STORE' };
    expect(reasonOf(run, forget)).toBe('iscsi.notPersistent');
  });

  it('can be managed with iscsicli', () => {
    const run = lan();
    typeLine(run, `iscsicli QAddTargetPortal ${portal}`);
    expect(typeLine(run, 'iscsicli ListTargetPortals').text).toContain(portal);
    expect(typeLine(run, 'iscsicli ListTargets').text).toContain('iqn.2003-01.com.example:store');
    typeLine(run, 'iscsicli QLoginTarget iqn.2003-01.com.example:store');
    expect(diskVisibility(run)[0]).toBe('seen');
    const [session = ''] = /[0-9a-f]{16}-[0-9a-f]{16}/.exec(typeLine(run, 'iscsicli SessionList').text) ?? [];
    expect(typeLine(run, 'iscsicli LogoutTarget 1').exitCode).toBe(87);
    expect(typeLine(run, `iscsicli LogoutTarget ${session}`).exitCode).toBe(0);
    expect(diskVisibility(run)[0]).toBe('notLoggedOn');
    expect(typeLine(run, 'iscsicli ListPersistentTargets').text).not.toContain('iqn');
  });
});

describe('an iSCSI port address (T-18)', () => {
  const set = (port: PortId, value: string, mask = '255.255.255.0'): Command => ({
    type: 'setPortalAddress',
    port,
    address: value,
    mask,
  });

  it('must be valid and unique, and can be set only while the array is on', () => {
    const run = lan();
    expect(reasonOf(run, set('STORE/a0', '192.168.130.1'))).toBe('address.taken');
    expect(reasonOf(run, set('STORE/a0', '192.168.131.101'))).toBe('address.taken');
    expect(reasonOf(run, set('STORE/a0', '192.168.130.0'))).toBe('address.invalid');
    expect(reasonOf(run, set('STORE/a0', '192.168.130.9', '1.2.3.4'))).toBe('mask.invalid');
    expect(reasonOf(run, set('STORE/psu1', '192.168.130.9'))).toBe('port.notIscsi');
    expect(reasonOf(run, set('NODE1/nic1', '192.168.130.9'))).toBe('port.notIscsi');
    expect(reasonOf(run, set('STORE/x', '192.168.130.9'))).toBe('port.unknown');
    run.do(set('STORE/a0', '192.168.130.9'));
    expect(reasonOf(run, address('NODE1', 'nic1', '192.168.130.9'))).toBe('address.taken');
    run.do({ type: 'pressPowerButton', device: 'STORE' });
    expect(reasonOf(run, set('STORE/a0', '192.168.130.10'))).toBe('device.notOn');
  });

  it('breaks existing sessions when it is moved to another subnet', () => {
    const run = lan();
    run.do(add('NODE1'));
    run.do(logOn('NODE1'));
    run.do(set('STORE/a0', '192.168.140.9'));
    expect(diskVisibility(run)[0]).toBe('noPath');
  });
});
