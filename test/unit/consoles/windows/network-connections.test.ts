import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { canReachDomainController } from '#domain/selectors';
import { i18n, initI18n, loadTranslations } from '#i18n';
import {
  buildSetBindingOrderCommand,
  listConnectionsInBindingOrder,
  moveAdapter,
} from '../../../../src/consoles/network-connections/binding-order.ts';
import {
  connectionRows,
  countLinkedConnections,
} from '../../../../src/consoles/network-connections/connection-list.ts';
import {
  buildConnectionMenu,
  runDefaultMenuItem,
} from '../../../../src/consoles/network-connections/connection-menu.ts';
import { findFailedRepairStep } from '../../../../src/consoles/network-connections/repair.ts';
import {
  buildConfigureConnectionCommand,
  createTcpipForm,
  differsFromAdapter,
  listStaticAddresses,
  prefillMask,
  type TcpipForm,
  updateTcpipForm,
  withAddresses,
} from '../../../../src/consoles/network-connections/tcpip-form.ts';
import {
  addWinsServer,
  canMoveSelected,
  moveSelectedServer,
  removeSelectedServer,
  replaceSelectedServer,
  type WinsList,
} from '../../../../src/consoles/network-connections/wins-list.ts';
import { defaultSubnetMask } from '../../../../src/consoles/shared/default-subnet-mask.ts';
import { RackRoomFixture } from './rack-room-fixture.ts';

const configured = (node: string, address: string) =>
  ({
    type: 'configureConnection',
    node,
    adapter: 'nic1',
    name: 'Public',
    address,
    mask: '255.255.0.0',
    gateway: '',
    dns: ['10.1.0.10'] as string[],
    registerInDns: true,
    netbios: true,
  }) as const;

describe('connection list', () => {
  it('shows whether each cable is connected', () => {
    const room = new RackRoomFixture().boot();
    const rows = connectionRows(room.world, room.node('NODE1'));
    expect(rows.map(({ adapter, status, portLabel }) => [adapter, status, portLabel])).toEqual([
      ['nic1', 'connected', 'NIC1'],
      ['nic2', 'unplugged', 'NIC2'],
    ]);
    expect(countLinkedConnections(rows)).toBe(1);
    room.execute({ type: 'disconnectCable', port: 'NODE1/nic1' });
    expect(connectionRows(room.world, room.node('NODE1'))[0]?.status).toBe('unplugged');
  });

  it('reports an IP address conflict on the same network segment', () => {
    const room = new RackRoomFixture().boot();
    room.setPublicAddress('NODE1', '10.1.0.21');
    room.execute({ type: 'shutDownComputer', node: 'NODE1' });
    room.advanceMinutes(20);
    room.setPublicAddress('NODE2', '10.1.0.21');
    room.execute({ type: 'pressPowerButton', device: 'NODE1' });
    room.advanceMinutes(20);
    const statuses = ['NODE1', 'NODE2'].map((name) => connectionRows(room.world, room.node(name))[0]?.status);
    expect(statuses.toSorted()).toEqual(['conflict', 'connected']);
  });
});

describe('double-clicking a connection', () => {
  it('opens Status if connected, opens Properties if unplugged, and enables it if disabled', async () => {
    await initI18n('en');
    await loadTranslations();
    const room = new RackRoomFixture().boot();
    const opened: string[] = [];
    const doubleClick = (adapter: string) => {
      const row = connectionRows(room.world, room.node('NODE1')).find((one) => one.adapter === adapter);
      const submit = (command: Command) => {
        room.execute(command);
        return room.query(command);
      };
      runDefaultMenuItem(
        buildConnectionMenu({
          row: row ?? null,
          node: 'NODE1',
          commands: { query: room.query, submit, submitAndWarn: submit },
          t: i18n.getFixedT(null, 'consoles-windows'),
          open: (dialog) => opened.push(dialog),
        }),
      );
    };
    doubleClick('nic1');
    doubleClick('nic2');
    expect(opened).toEqual(['status', 'properties']);
    room.execute({ type: 'setConnectionEnabled', node: 'NODE1', adapter: 'nic1', enabled: false });
    doubleClick('nic1');
    expect(opened).toHaveLength(2);
    expect(connectionRows(room.world, room.node('NODE1'))[0]?.status).toBe('connected');
  });
});

describe('disabling and repairing a connection', () => {
  it('disconnects and releases the address while disabled, and restores the settings when enabled', () => {
    const room = new RackRoomFixture().boot();
    room.setPublicAddress('NODE1', '10.1.0.21');
    const first = () => connectionRows(room.world, room.node('NODE1'))[0];
    const before = first()?.nic;
    const setEnabled = (enabled: boolean) =>
      ({ type: 'setConnectionEnabled', node: 'NODE1', adapter: 'nic1', enabled }) as const;
    expect(room.query(setEnabled(true))).toMatchObject({ reason: 'connection.alreadyEnabled' });
    expect(canReachDomainController(room.world, room.node('NODE1').id)).toBe(true);
    room.execute(setEnabled(false));
    expect(first()?.status).toBe('disabled');
    expect(canReachDomainController(room.world, room.node('NODE1').id)).toBe(false);
    const taken = { ...configured('NODE2', '10.1.0.21') };
    expect(room.query(taken).ok).toBe(true);
    room.execute(setEnabled(true));
    expect(first()?.nic).toEqual(before);
    expect(room.query(taken)).toMatchObject({ reason: 'address.taken' });
  });

  it('repairs successfully only if the DHCP or DNS server responds', () => {
    const room = new RackRoomFixture().boot();
    const failure = () => {
      const [row] = connectionRows(room.world, room.node('NODE1'));
      return row === undefined ? null : findFailedRepairStep(room.world, row);
    };
    expect(failure()).toBe('renew');
    room.setPublicAddress('NODE1', '10.1.0.21');
    expect(failure()).toBeNull();
    room.execute({ type: 'disconnectCable', port: 'DC1/nic1' });
    expect(failure()).toBe('register');
  });
});

describe('additional IP addresses', () => {
  it('must be unique within the connection and across computers', () => {
    const room = new RackRoomFixture().boot();
    const more = [{ address: '10.1.0.61', mask: '255.255.0.0' }];
    room.execute({ ...configured('NODE1', '10.1.0.21'), moreAddresses: more });
    expect(room.query(configured('NODE2', '10.1.0.61'))).toMatchObject({ reason: 'address.taken' });
    const twice = { ...configured('NODE1', '10.1.0.61'), moreAddresses: more };
    expect(room.query(twice)).toMatchObject({ reason: 'address.twice' });
    const wrong = { ...configured('NODE1', '10.1.0.21'), moreAddresses: [{ address: '10.1.', mask: '' }] };
    expect(room.query(wrong)).toMatchObject({ reason: 'mask.invalid' });
    const [row] = connectionRows(room.world, room.node('NODE1'));
    const form = row === undefined ? null : createTcpipForm(row.nic);
    if (form === null) throw new Error('NODE1 has no connection.');
    expect(listStaticAddresses(form).map(({ address }) => address)).toEqual(['10.1.0.21', '10.1.0.61']);
    // If the first address is removed, the second becomes the primary address.
    expect(withAddresses(form, listStaticAddresses(form).slice(1))).toMatchObject({
      address: '10.1.0.61',
      moreAddresses: [],
    });
  });
});

describe('Advanced Settings', () => {
  it('moves a connection by one position and sends the full binding order (W-37)', () => {
    const room = new RackRoomFixture().boot();
    const order = () =>
      listConnectionsInBindingOrder(room.world, room.node('NODE1')).map(({ adapter }) => adapter);
    expect(order()).toEqual(['nic1', 'nic2']);
    expect(moveAdapter(order(), 'nic1', -1)).toEqual(['nic1', 'nic2']);
    expect(moveAdapter(['a', 'b', 'c'], 'c', -1)).toEqual(['a', 'c', 'b']);
    expect(moveAdapter(['a', 'b', 'c'], 'c', 1)).toEqual(['a', 'b', 'c']);
    room.execute(buildSetBindingOrderCommand('NODE1', moveAdapter(order(), 'nic2', -1)));
    expect(order()).toEqual(['nic2', 'nic1']);
  });
});

describe('TCP/IP property sheet', () => {
  const empty = (): TcpipForm => createTcpipForm(connectionOf(new RackRoomFixture()));
  const connectionOf = (room: RackRoomFixture) => {
    const [first] = connectionRows(room.world, room.node('NODE1'));
    if (first === undefined) throw new Error('NODE1 has no connection.');
    return first.nic;
  };

  it('defaults to obtaining the IP address and DNS server automatically', () => {
    expect(empty()).toMatchObject({
      isAutomatic: true,
      isDnsAutomatic: true,
      address: '',
      registerInDns: true,
    });
  });

  it('turns off automatic DNS when a static address is selected', () => {
    expect(updateTcpipForm(empty(), { isAutomatic: false }).isDnsAutomatic).toBe(false);
    expect(updateTcpipForm(empty(), { isAutomatic: true }).isDnsAutomatic).toBe(true);
  });

  it.each([
    ['10.1.2.3', '255.0.0.0'],
    ['126.0.0.1', '255.0.0.0'],
    ['127.0.0.1', ''],
    ['172.16.0.1', '255.255.0.0'],
    ['192.168.0.1', '255.255.255.0'],
    ['224.0.0.1', ''],
    ['', ''],
  ])('derives the classful subnet mask for %s', (address, mask) => {
    expect(defaultSubnetMask(address)).toBe(mask);
  });

  it('fills in the subnet mask only if it is empty', () => {
    const form = updateTcpipForm(empty(), { isAutomatic: false, address: '192.168.10.1' });
    expect(prefillMask(form).mask).toBe('255.255.255.0');
    expect(prefillMask({ ...form, mask: '255.255.0.0' }).mask).toBe('255.255.0.0');
  });

  it('omits disabled fields from the command', () => {
    const form = { ...empty(), address: '10.1.0.21', mask: '255.255.0.0', gateway: '10.1.0.1' };
    expect(buildConfigureConnectionCommand(form, 'NODE1', 'nic1')).toMatchObject({
      address: '',
      mask: '',
      gateway: '',
      dns: [],
    });
  });

  it('builds a valid command and shows the same values when reopened', () => {
    const room = new RackRoomFixture().boot();
    const form = updateTcpipForm(empty(), {
      isAutomatic: false,
      name: 'Public ',
      address: '10.1.0.21',
      mask: '255.255.0.0',
      gateway: '10.1.0.1',
      preferredDns: '10.1.0.10',
      wins: ['10.1.0.12', '10.1.0.10'],
      netbios: false,
    });
    expect(differsFromAdapter(form, connectionOf(room))).toBe(true);
    room.execute(buildConfigureConnectionCommand(form, 'NODE1', 'nic1'));
    expect(createTcpipForm(connectionOf(room))).toEqual({ ...form, name: 'Public' });
    expect(differsFromAdapter(createTcpipForm(connectionOf(room)), connectionOf(room))).toBe(false);
    room.execute(buildConfigureConnectionCommand({ ...form, wins: [] }, 'NODE1', 'nic1'));
    expect(connectionOf(room)).not.toHaveProperty('wins');
  });

  it('uses the engine to validate addresses, the subnet mask and the name', () => {
    const room = new RackRoomFixture().boot();
    const base = updateTcpipForm(empty(), { isAutomatic: false, address: '10.1.0.21', mask: '255.255.0.0' });
    const reasonOf = (patch: Partial<TcpipForm>) => {
      const result = room.query(buildConfigureConnectionCommand({ ...base, ...patch }, 'NODE1', 'nic1'));
      return result.ok ? 'ok' : result.reason;
    };
    expect(reasonOf({})).toBe('ok');
    expect(reasonOf({ address: '10.1..' })).toBe('address.invalid');
    expect(reasonOf({ mask: '255.0.255.0' })).toBe('mask.invalid');
    expect(reasonOf({ gateway: '192.168.1.1' })).toBe('gateway.invalid');
    expect(reasonOf({ preferredDns: '10..' })).toBe('dns.invalid');
    expect(reasonOf({ wins: ['10..'] })).toBe('wins.invalid');
    expect(reasonOf({ name: ' ' })).toBe('name.empty');
  });
});

describe('WINS server list', () => {
  const list = (selected: number | null, ...servers: string[]): WinsList => ({ servers, selected });

  it('appends a new server and edits an existing one in place', () => {
    expect(addWinsServer(list(null), 'a')).toEqual(list(0, 'a'));
    expect(addWinsServer(list(0, 'a', 'b'), 'c')).toEqual(list(2, 'a', 'b', 'c'));
    expect(replaceSelectedServer(list(1, 'a', 'b', 'c'), 'x')).toEqual(list(1, 'a', 'x', 'c'));
  });

  it('removes the selected server and selects the next or last one', () => {
    expect(removeSelectedServer(list(0, 'a', 'b', 'c'))).toEqual(list(0, 'b', 'c'));
    expect(removeSelectedServer(list(2, 'a', 'b', 'c'))).toEqual(list(1, 'a', 'b'));
    expect(removeSelectedServer(list(0, 'a'))).toEqual(list(null));
    expect(removeSelectedServer(list(null, 'a'))).toEqual(list(null, 'a'));
  });

  it('moves the selected server by one position, even if there are duplicates', () => {
    expect(moveSelectedServer(list(2, 'a', 'b', 'c'), -1)).toEqual(list(1, 'a', 'c', 'b'));
    expect(moveSelectedServer(list(0, 'a', 'b', 'c'), 1)).toEqual(list(1, 'b', 'a', 'c'));
    expect(moveSelectedServer(list(2, 'a', 'b', 'a'), -1)).toEqual(list(1, 'a', 'a', 'b'));
    for (const [unmovable, step] of [
      [list(0, 'a', 'b'), -1],
      [list(1, 'a', 'b'), 1],
      [list(null, 'a', 'b'), 1],
    ] as const) {
      expect(canMoveSelected(unmovable, step)).toBe(false);
      expect(moveSelectedServer(unmovable, step)).toBe(unmovable);
    }
    expect(canMoveSelected(list(0, 'a', 'b'), 1)).toBe(true);
  });
});
