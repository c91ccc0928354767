import { describe, expect, it } from 'vitest';
import type { Nic, NicId, World } from '#domain';
import { canReachDomainController, isNicReachableByUsers, nicsReachEachOther } from '#domain/selectors';
import { powerOnDevices, prepareWindows, wiringCommands } from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

function room(): EngineHarness {
  const run = new EngineHarness(twoNodeRoom());
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  prepareWindows(run);
  return run;
}

const built = room().world;

function nic(world: World, id: NicId): Nic {
  const row = world.entities.nic[id];
  if (row === undefined) throw new Error(`There is no ${id}.`);
  return row;
}

function change(world: World, id: NicId, fields: Partial<Nic>): World {
  const row = { ...nic(world, id), ...fields };
  return { ...world, entities: { ...world.entities, nic: { ...world.entities.nic, [id]: row } } };
}

const reach = (world: World, a: NicId, b: NicId) => nicsReachEachOther(world, nic(world, a), nic(world, b));

describe('connectivity between adapters', () => {
  it('requires the same LAN segment and subnet', () => {
    expect(reach(built, 'nic:NODE1/nic1', 'nic:NODE2/nic1')).toBe(true);
    expect(reach(built, 'nic:NODE1/nic2', 'nic:NODE2/nic2')).toBe(true);
    expect(reach(built, 'nic:NODE1/nic1', 'nic:NODE2/nic2')).toBe(false);
    const elsewhere = change(built, 'nic:NODE2/nic2', { address: '10.10.11.12' });
    expect(reach(elsewhere, 'nic:NODE1/nic2', 'nic:NODE2/nic2')).toBe(false);
    const narrow = change(built, 'nic:NODE2/nic1', { address: '10.1.9.12', mask: '255.255.255.0' });
    expect(reach(narrow, 'nic:NODE1/nic1', 'nic:NODE2/nic1')).toBe(false); // one side treats the other as remote
  });

  it('requires a unique address, and the later adapter loses a conflict', () => {
    const twice = change(built, 'nic:NODE2/nic1', { address: '10.1.0.11' });
    expect(reach(twice, 'nic:NODE1/nic1', 'nic:NODE2/nic1')).toBe(false);
    expect(isNicReachableByUsers(twice, nic(twice, 'nic:NODE1/nic1'))).toBe(true);
    expect(isNicReachableByUsers(twice, nic(twice, 'nic:NODE2/nic1'))).toBe(false);
  });

  it('is available while Windows shuts down, but not while it boots', () => {
    const run = room();
    run.do({ type: 'restartComputer', node: 'NODE2' });
    expect(reach(run.world, 'nic:NODE1/nic1', 'nic:NODE2/nic1')).toBe(true);
    run.wait(run.world.timing.shutdownMs);
    expect(reach(run.world, 'nic:NODE1/nic1', 'nic:NODE2/nic1')).toBe(false);
  });
});

describe('Active Directory', () => {
  it('requires DNS and a network path to the domain controller', () => {
    expect(canReachDomainController(built, 'node:NODE1')).toBe(true);
    expect(canReachDomainController(change(built, 'nic:NODE1/nic1', { dns: [] }), 'node:NODE1')).toBe(false);
    expect(canReachDomainController(change(built, 'nic:NODE1/nic1', { address: '' }), 'node:NODE1')).toBe(
      false,
    );
    const run = room();
    run.do({ type: 'disconnectCable', port: 'DC1/nic1' });
    expect(canReachDomainController(run.world, 'node:NODE1')).toBe(false);
  });

  it('is unreachable when the domain controller loses power', () => {
    const run = room();
    run.do({ type: 'disconnectCable', port: 'DC1/psu1' });
    expect(canReachDomainController(run.world, 'node:NODE1')).toBe(false);
  });
});

describe('clients', () => {
  it('connect to the public subnet through the uplink', () => {
    expect(isNicReachableByUsers(built, nic(built, 'nic:NODE1/nic1'))).toBe(true);
    expect(isNicReachableByUsers(built, nic(built, 'nic:NODE1/nic2'))).toBe(false);
    const wrong = change(built, 'nic:NODE1/nic1', { address: '10.10.10.99', mask: '255.255.255.0' });
    expect(isNicReachableByUsers(wrong, nic(wrong, 'nic:NODE1/nic1'))).toBe(false);
  });
});
