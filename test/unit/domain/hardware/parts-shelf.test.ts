import { describe, expect, it } from 'vitest';
import type { Command, PortId, World } from '#domain';
import {
  findNodeByName,
  listFreeRackPositions,
  listMissingClusterHardware,
  nicsOf,
  rows,
} from '#domain/selectors';
import { minutes } from '#kernel';
import { partCommandGenerators } from '../../../properties/part-candidates.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { fullShelf, roomWithShelf } from '../../../support/shelf.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

const place = (model: string, name: string, unit = 16): Command => ({
  type: 'placeDevice',
  model,
  name,
  rack: 'A',
  unit,
});
const installCard = (slot: number, card: string): Command => ({ type: 'fitCard', device: 'NEW', slot, card });
const cable = (cableKind: 'power' | 'lan', from: PortId, to: PortId): Command => ({
  type: 'connectCable',
  cableKind,
  from,
  to,
});
const reasonOf = (run: EngineHarness, command: Command) => {
  const result = run.try(command);
  return result.ok ? result.warnings.map(({ reason }) => reason) : result.reason;
};
const remainingCount = (world: World, model: string) =>
  world.shelf?.devices.find((each) => each.model === model)?.left;
const nicIds = (world: World) => rows(world, 'nic').map(({ id }) => id as string);

describe('devices from the parts shelf', () => {
  it('are turned off and not joined to a domain when installed (L-60)', () => {
    const run = new EngineHarness(roomWithShelf());
    run.do(place('server-2u-pci', 'NEW'));
    expect(remainingCount(run.world, 'server-2u-pci')).toBe(1);
    expect(findNodeByName(run.world, 'NEW')).toMatchObject({
      domain: null,
      edition: 'enterprise',
      clusterMember: false,
    });
    run.do(cable('power', 'NEW/psu1', 'PDU-A/out8'));
    run.do({ type: 'pressPowerButton', device: 'NEW' });
    run.wait(minutes(3));
    expect(run.world.charts['computer:node:NEW']?.value).toBe('running');
    expect(reasonOf(run, installCard(1, 'network'))).toBe('device.stillOn');
    expect(reasonOf(run, { type: 'removeDevice', device: 'NEW' })).toBe('device.stillOn');
  });

  it('are rejected if they do not fit or are out of stock', () => {
    const run = new EngineHarness(roomWithShelf());
    expect(reasonOf(run, place('server-2u', 'NEW'))).toBe('part.unknown');
    expect(reasonOf(run, place('server-2u-pci', 'no good'))).toBe('name.invalidCharacters');
    expect(reasonOf(run, place('server-2u-pci', 'node1'))).toBe('name.taken');
    expect(reasonOf(run, { ...place('ups-2u', 'NEW'), rack: 'B' } as Command)).toBe('rack.unknown');
    expect(reasonOf(run, place('ups-2u', 'NEW', 30))).toBe('rack.outside');
    expect(reasonOf(run, place('ups-2u', 'NEW', 5))).toBe('rack.occupied');
    run.do(place('ups-2u', 'NEW', 29));
    expect(reasonOf(run, place('ups-2u', 'MORE', 27))).toBe('part.noneLeft');
    expect(reasonOf(new EngineHarness(twoNodeRoom()), place('ups-2u', 'NEW'))).toBe('part.unknown');
  });

  it('trigger a warning if they are not listed as cluster-compatible (L-49)', () => {
    const run = new EngineHarness(roomWithShelf());
    run.do(place('server-2u-pci', 'NEW'));
    expect(reasonOf(run, place('storage-array-basic', 'PLAIN', 20))).toEqual(['part.listedAlone']);
    expect(reasonOf(run, installCard(1, 'scsi-raid'))).toEqual(['part.notListed']);
    expect(reasonOf(run, installCard(2, 'scsi'))).toEqual([]);
  });

  it('return to the shelf with their cards and leave no state behind', () => {
    const run = new EngineHarness(roomWithShelf());
    const before = run.world;
    run.do(place('server-2u-pci', 'NEW'));
    run.do(place('storage-array', 'STORE', 20));
    expect(rows(run.world, 'disk').map(({ number }) => number)).toEqual([1, 2, 3]);
    run.do(installCard(1, 'network'));
    run.do(cable('lan', 'NEW/nic2', 'LAN-SW1/9'));
    expect(reasonOf(run, { type: 'removeDevice', device: 'NEW' })).toBe('device.stillPlugged');
    expect(reasonOf(run, { type: 'removeDevice', device: 'NODE1' })).toBe('device.notFromShelf');
    run.do({ type: 'disconnectCable', port: 'NEW/nic2' });
    run.do({ type: 'removeDevice', device: 'NEW' });
    run.do({ type: 'removeDevice', device: 'STORE' });
    expect(run.world.shelf).toEqual(fullShelf);
    expect(run.world.entities).toEqual(before.entities);
    expect(run.world.charts).toEqual(before.charts);
  });
});

describe('cards from the parts shelf', () => {
  it('add a port and, for network cards, a Windows connection (L-50, L-51)', () => {
    const run = new EngineHarness(roomWithShelf());
    run.do(place('server-2u-pci', 'NEW'));
    for (const [slot, card] of [
      [3, 'network'],
      [1, 'hba'],
      [2, 'network'],
    ] as const)
      run.do(installCard(slot, card));
    expect(run.world.entities.device['dev:NEW']?.ports.slice(-3)).toEqual([
      'NEW/nic2',
      'NEW/hba1',
      'NEW/nic3',
    ]);
    const node = findNodeByName(run.world, 'NEW');
    expect(node === undefined ? [] : nicsOf(run.world, node).map(({ name }) => name)).toEqual([
      'Local Area Connection',
      'Local Area Connection 2',
      'Local Area Connection 3',
    ]);
    run.do({ type: 'removeCard', device: 'NEW', slot: 3 });
    expect(nicIds(run.world)).not.toContain('nic:NEW/nic2');
    expect(reasonOf(run, { type: 'removeCard', device: 'NEW', slot: 3 })).toBe('slot.empty');
    expect(reasonOf(run, { type: 'removeCard', device: 'NODE1', slot: 1 })).toBe('device.noSlots');
  });

  it('are appended to the binding order when installed and dropped from it when removed (W-37)', () => {
    const run = new EngineHarness(roomWithShelf());
    run.do(place('server-2u-pci', 'NEW'));
    run.do(installCard(1, 'network'));
    run.do(cable('power', 'NEW/psu1', 'PDU-A/out8'));
    const press: Command = { type: 'pressPowerButton', device: 'NEW' };
    run.do(press);
    run.wait(minutes(3));
    run.do({ type: 'setBindingOrder', node: 'NEW', adapters: ['nic2', 'nic1'] });
    run.do(press);
    run.wait(minutes(3));
    run.do(installCard(2, 'network'));
    const order = () => findNodeByName(run.world, 'NEW')?.bindingOrder;
    expect(order()).toEqual(['nic:NEW/nic2', 'nic:NEW/nic1', 'nic:NEW/nic3']);
    run.do({ type: 'removeCard', device: 'NEW', slot: 1 });
    expect(order()).toEqual(['nic:NEW/nic1', 'nic:NEW/nic3']);
  });

  it('cannot be removed while a cable is connected', () => {
    const run = new EngineHarness(roomWithShelf());
    run.do(place('server-2u-pci', 'NEW'));
    run.do(installCard(1, 'network'));
    run.do(cable('lan', 'NEW/nic2', 'LAN-SW1/9'));
    expect(reasonOf(run, { type: 'removeCard', device: 'NEW', slot: 1 })).toBe('device.stillPlugged');
  });
});

describe('missing cluster hardware', () => {
  it('includes server adapters and the storage array (L-50 to L-52)', () => {
    const setup = roomWithShelf();
    const run = new EngineHarness({
      ...setup,
      devices: setup.devices.filter(({ name }) => name !== 'ARRAY1'),
      disks: [],
    });
    expect(listMissingClusterHardware(run.world)).toEqual([{ part: 'array', device: '' }]);
    run.do(place('server-2u-pci', 'NEW'));
    run.do(place('storage-array-scsi', 'STORE', 20));
    expect(listMissingClusterHardware(run.world)).toEqual([
      { part: 'networkAdapter', device: 'NEW' },
      { part: 'storageAdapter', device: 'NEW' },
    ]);
    run.do(installCard(1, 'network'));
    run.do(installCard(2, 'scsi'));
    expect(listMissingClusterHardware(run.world)).toEqual([]);
  });
});

describe('free rack positions', () => {
  it('are exactly those that placeDevice accepts', () => {
    const run = new EngineHarness(roomWithShelf());
    const array = fullShelf.devices.find(({ model }) => model === 'storage-array');
    const free = listFreeRackPositions(run.world, array ?? { heightUnits: 3 }).map(({ unit }) => unit);
    const accepted = Array.from({ length: 32 }, (_, unit) => unit).filter((unit) => {
      const result = new EngineHarness(roomWithShelf()).try(place('storage-array', 'NEW', unit));
      return result.ok;
    });
    expect(free.toReversed()).toEqual(accepted);
  });
});

describe('randomly installing and removing parts', () => {
  it('leaves no dangling references', () => {
    for (let seed = 1; seed <= 12; seed += 1) {
      const run = new EngineHarness(roomWithShelf(), seed);
      let pick = seed * 7_919;
      for (let step = 0; step < 120; step += 1) {
        pick = (pick * 48_271) % 2_147_483_647;
        const generators = Object.values(partCommandGenerators);
        const commands = generators[pick % generators.length]?.(run.world, Math.trunc(pick / 13)) ?? [];
        const command = commands[Math.trunc(pick / 101) % Math.max(1, commands.length)];
        if (command !== undefined) run.try(command);
      }
      const { device, port, node, nic, disk } = run.world.entities;
      expect(rows(run.world, 'port').filter(({ device: owner }) => device[owner] === undefined)).toEqual([]);
      expect(rows(run.world, 'device').flatMap(({ ports }) => ports.filter((id) => !port[id]))).toEqual([]);
      expect(rows(run.world, 'nic').filter((row) => !port[row.port] || !node[row.node])).toEqual([]);
      expect(rows(run.world, 'disk').filter(({ array }) => !device[array])).toEqual([]);
      expect(Object.keys(nic).length + Object.keys(disk).length).toBeGreaterThan(4);
      const shelf = run.world.shelf?.devices ?? [];
      expect(shelf.filter(({ left }) => left !== null && left < 0)).toEqual([]);
    }
  });
});

describe('a part with a role', () => {
  it('is registered as a further domain controller, with an unused address, until it is removed', () => {
    const run = new EngineHarness(roomWithShelf());
    const { directory } = run.world;
    run.do(place('controller-2u', 'DC2', 26));
    run.do(place('controller-2u', 'DC3', 28));
    expect(run.world.directory.otherControllers).toEqual([
      { device: 'dev:DC2', address: '10.1.0.11' },
      { device: 'dev:DC3', address: '10.1.0.12' },
    ]);
    for (const device of ['DC2', 'DC3']) run.do({ type: 'removeDevice', device });
    expect(run.world.directory).toEqual(directory);
  });

  it('is registered as a front-end server until it is removed', () => {
    const run = new EngineHarness(roomWithShelf());
    run.do(place('server-2u-scsi', 'NODE3', 26));
    run.do(place('web-server-1u', 'WEB1', 28));
    expect(run.world.frontEnds).toEqual(['WEB1']);
    run.do({ type: 'removeDevice', device: 'WEB1' });
    expect(run.world.frontEnds).toBeUndefined();
  });
});
