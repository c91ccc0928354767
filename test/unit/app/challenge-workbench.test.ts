import { describe, expect, it } from 'vitest';
import { type PortId, readDesign } from '#domain';
import { createSession, type Session } from '#session';
import {
  listDeviceCabling,
  listMissingCards,
  planConsumerCable,
} from '../../../src/app/challenge/workbench/cabling.ts';
import {
  listDevicesByRole,
  planCardPurchase,
  planPurchase,
} from '../../../src/app/challenge/workbench/purchases.ts';
import {
  addVirtualServer,
  promoteStandby,
  toggleStandby,
  withActiveNode,
} from '../../../src/app/challenge/workbench/virtual-server-plans.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

const worldOf = (session: Session) => session.frame().world;

function plan(session: Session, model: string, rack: string | null = null) {
  const part = worldOf(session).shelf?.devices.find((one) => one.model === model);
  if (part === undefined) throw new Error(`The shelf has no ${model}`);
  return planPurchase(worldOf(session), part, rack);
}

function buy(...models: readonly string[]): Session {
  const session = createSession({ level: getBuiltInLevel('55-design-small-office'), seed: 1 });
  for (const model of models) {
    const command = plan(session, model);
    expect(command && session.submit(command).ok).toBe(true);
  }
  return session;
}

const entryOf = (session: Session, name: string) =>
  listDeviceCabling(worldOf(session)).find(({ device }) => device.name === name);
const targetsOf = (session: Session, id: string) =>
  entryOf(session, id.slice(0, id.indexOf('/')))
    ?.ports.find(({ port }) => port.id === id)
    ?.targets.map(({ port }) => port);
const connect = (session: Session, cableKind: 'lan' | 'power', from: string, to: string) =>
  expect(session.submit({ type: 'connectCable', cableKind, from: from as PortId, to: to as PortId }).ok).toBe(
    true,
  );

describe('buying parts', () => {
  it('continues the numbering of the customer, and puts power at the bottom', () => {
    const { devices } = readDesign(worldOf(buy('building-feed', 'server-1u')));
    expect(devices).toMatchObject([
      { name: 'DC2', unit: worldOf(buy()).shelf?.units },
      { name: 'FEED2', unit: 2 },
    ]);
  });

  it('finds no position in a full or unknown rack', () => {
    const session = buy();
    expect(plan(session, 'storage-array', 'Z')).toBeNull();
    for (let next = plan(session, 'storage-array'); next !== null; next = plan(session, 'storage-array'))
      expect(session.submit(next).ok).toBe(true);
    expect(readDesign(worldOf(session)).devices.length).toBeGreaterThan(3);
  });

  it('spreads cards over the servers until no slot is free', () => {
    const session = buy('server-2u-pci', 'server-2u-pci');
    const devices = Array.from({ length: 7 }, () => {
      const command = planCardPurchase(listDevicesByRole(worldOf(session)), 'hba');
      if (command !== null) session.submit(command);
      return command?.device;
    });
    expect(devices).toEqual(['NODE1', 'NODE2', 'NODE1', 'NODE2', 'NODE1', 'NODE2', undefined]);
  });
});

describe('cabling by device', () => {
  it('offers one free port of each suitable device', () => {
    const session = buy('server-2u', 'server-2u', 'uplink-switch-16', 'storage-array', 'pdu-12');
    connect(session, 'lan', 'DC1/nic1', 'LAN-SW1/1');
    expect(targetsOf(session, 'NODE1/nic2')).toEqual(['LAN-SW1/2', 'NODE2/nic2']);
    expect(targetsOf(session, 'NODE1/hba1')).toEqual(['ARRAY1/a0']);
    expect(targetsOf(session, 'PDU1/psu1')).toEqual(['FEED1/out1']);
    expect(targetsOf(session, 'DC1/nic1')).toEqual(['LAN-SW1/1']);
  });

  it('lists only the links between switches, and one free port', () => {
    const session = buy('uplink-switch-16', 'uplink-switch-16');
    connect(session, 'lan', 'DC1/nic1', 'LAN-SW1/1');
    connect(session, 'lan', 'LAN-SW2/1', 'LAN-SW1/2');
    const entry = entryOf(session, 'LAN-SW1');
    expect(entry?.ports.map(({ port }) => port.id)).toEqual(['LAN-SW1/2', 'LAN-SW1/3', 'LAN-SW1/psu1']);
    expect(entry?.freePorts).toBe(14);
  });

  it('lists the devices that a switch or power source can serve, and pairs their free ports', () => {
    const session = buy('server-2u', 'uplink-switch-16', 'uplink-switch-16', 'storage-array', 'pdu-12');
    connect(session, 'power', 'NODE1/psu1', 'PDU1/out1');
    connect(session, 'power', 'DC1/psu1', 'FEED1/out1');
    const namesOf = (name: string) => entryOf(session, name)?.consumers.map(({ device }) => device.name);
    expect(namesOf('LAN-SW1')).toEqual(['DC1', 'NODE1']);
    expect(namesOf('NODE1')).toEqual([]);
    const { device: source, consumers } = entryOf(session, 'PDU1') ?? expect.fail();
    expect(consumers.flatMap(({ connected }) => connected)).toEqual(['NODE1/psu1']);
    expect(consumers.map(({ device }) => planConsumerCable(worldOf(session), source, device))).toEqual([
      ['LAN-SW1/psu1', 'PDU1/out2'],
      ['LAN-SW2/psu1', 'PDU1/out2'],
      ['ARRAY1/psu1', 'PDU1/out2'],
      null,
      ['NODE1/psu2', 'PDU1/out2'],
    ]);
  });

  it('offers to copy from a server that has more cables, together with its cards', () => {
    const session = buy('server-2u-pci', 'server-2u-pci');
    session.submit({ type: 'fitCard', device: 'NODE1', slot: 2, card: 'hba' });
    expect(entryOf(session, 'NODE2')?.template).toBeUndefined();
    connect(session, 'power', 'NODE1/psu1', 'FEED1/out1');
    const { template, device } = entryOf(session, 'NODE2') ?? {};
    expect(template && device && listMissingCards(template, device)).toEqual([
      { type: 'fitCard', device: 'NODE2', slot: 2, card: 'hba' },
    ]);
  });

  it('does not offer to copy the cabling of a server at another site', () => {
    const session = createSession({ level: getBuiltInLevel('58-design-two-sites'), seed: 1 });
    for (const rack of ['A', 'B']) {
      const command = plan(session, 'server-2u-pci', rack);
      expect(command && session.submit(command).ok).toBe(true);
    }
    connect(session, 'power', 'NODE1/psu1', 'FEED1/out4');
    expect(entryOf(session, 'NODE2')).toMatchObject({ template: undefined, remoteTwin: { name: 'NODE1' } });
  });
});

describe('the owners of virtual servers', () => {
  const addServers = (count: number, nodes: readonly string[]) =>
    Array.from({ length: count })
      .reduce<ReturnType<typeof addVirtualServer>>((plans) => plans && addVirtualServer(plans, nodes), [])
      ?.map(({ activeNode, standbyNodes }) => [activeNode, ...standbyNodes].join(''));

  it.each([
    [1, 'A', ['A']],
    [1, 'AB', ['AB']],
    [2, 'AB', ['AB', 'BA']],
    [2, 'ABC', ['AC', 'BC']],
    [2, 'ABCD', ['ACD', 'BCD']],
    [3, 'AB', undefined],
  ])('places %i on the nodes %s', (count, nodes, owners) => {
    expect(addServers(count, [...nodes])).toEqual(owners);
  });

  it('replaces a standby that becomes active with the nodes that were bought since', () => {
    expect(addVirtualServer([{ activeNode: 'A', standbyNodes: ['B'] }], ['A', 'B', 'C'])).toEqual([
      { activeNode: 'A', standbyNodes: ['C'] },
      { activeNode: 'B', standbyNodes: ['C'] },
    ]);
  });

  it('swaps, reorders, adds and removes owners', () => {
    const server = { activeNode: 'A', standbyNodes: ['B', 'C'] };
    expect(withActiveNode(server, 'C')).toEqual({ activeNode: 'C', standbyNodes: ['B', 'A'] });
    expect(promoteStandby(server, 'C').standbyNodes).toEqual(['C', 'B']);
    expect(toggleStandby(toggleStandby(server, 'B'), 'D').standbyNodes).toEqual(['C', 'D']);
  });
});

it("offers a server's second storage path on the array's other controller", () => {
  const session = buy('server-2u', 'storage-array');
  session.submit({ type: 'connectCable', cableKind: 'fc', from: 'NODE1/hba1', to: 'ARRAY1/a0' });
  expect(targetsOf(session, 'NODE1/hba2')).toEqual(['ARRAY1/b0']);
});
