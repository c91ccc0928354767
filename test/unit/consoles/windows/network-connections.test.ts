import { describe, expect, it } from 'vitest';
import { type Command, reachesDirectory } from '#domain';
import { i18n, initI18n, loadTexts } from '#i18n';
import {
  boundRows,
  moved,
  orderCommand,
} from '../../../../src/consoles/network-connections/binding-order.ts';
import { connectionRows, linkedCount } from '../../../../src/consoles/network-connections/connection-list.ts';
import { connectionMenu, doDefault } from '../../../../src/consoles/network-connections/connection-menu.ts';
import { repairFailure } from '../../../../src/consoles/network-connections/repair.ts';
import {
  addressList,
  changeForm,
  commandOf,
  formOf,
  isChanged,
  prefillMask,
  type TcpipForm,
  withAddresses,
} from '../../../../src/consoles/network-connections/tcpip-form.ts';
import {
  canShift,
  shifted,
  type WinsList,
  withEdited,
  withoutSelected,
  withServer,
} from '../../../../src/consoles/network-connections/wins-list.ts';
import { classMask } from '../../../../src/consoles/shared/class-mask.ts';
import { Room } from './room.ts';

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

describe('the list of connections', () => {
  it('says which cable is in, by the wiring', () => {
    const room = new Room().boot();
    const rows = connectionRows(room.world, room.node('NODE1'));
    expect(rows.map(({ adapter, status, portLabel }) => [adapter, status, portLabel])).toEqual([
      ['nic1', 'connected', 'NIC1'],
      ['nic2', 'unplugged', 'NIC2'],
    ]);
    expect(linkedCount(rows)).toBe(1);
    room.give({ type: 'disconnectCable', port: 'NODE1/nic1' });
    expect(connectionRows(room.world, room.node('NODE1'))[0]?.status).toBe('unplugged');
  });

  it('says when the address is in use on the same wire', () => {
    const room = new Room().boot();
    room.address('NODE1', '10.1.0.21');
    room.give({ type: 'shutDownComputer', node: 'NODE1' });
    room.pass(20);
    room.address('NODE2', '10.1.0.21');
    room.give({ type: 'pressPowerButton', device: 'NODE1' });
    room.pass(20);
    const statuses = ['NODE1', 'NODE2'].map((name) => connectionRows(room.world, room.node(name))[0]?.status);
    expect(statuses.toSorted()).toEqual(['conflict', 'connected']);
  });
});

describe('a double click on a connection', () => {
  it('shows its status, sets it up while no cable is in, and enables it while it is disabled', async () => {
    await initI18n('en');
    await loadTexts('consoles');
    const room = new Room().boot();
    const opened: string[] = [];
    const double = (adapter: string) => {
      const row = connectionRows(room.world, room.node('NODE1')).find((one) => one.adapter === adapter);
      const submit = (command: Command) => {
        room.give(command);
        return room.query(command);
      };
      doDefault(
        connectionMenu({
          row: row ?? null,
          node: 'NODE1',
          commands: { query: room.query, submit, submitAndTell: submit },
          t: i18n.getFixedT(null, 'consoles-windows'),
          open: (dialog) => opened.push(dialog),
        }),
      );
    };
    double('nic1');
    double('nic2');
    expect(opened).toEqual(['status', 'properties']);
    room.give({ type: 'setConnectionEnabled', node: 'NODE1', adapter: 'nic1', enabled: false });
    double('nic1');
    expect(opened).toHaveLength(2);
    expect(connectionRows(room.world, room.node('NODE1'))[0]?.status).toBe('connected');
  });
});

describe('a connection that is disabled', () => {
  it('is out of use with its cable in, gives its address free, and comes back as it was', () => {
    const room = new Room().boot();
    room.address('NODE1', '10.1.0.21');
    const first = () => connectionRows(room.world, room.node('NODE1'))[0];
    const before = first()?.nic;
    const turn = (enabled: boolean) =>
      ({ type: 'setConnectionEnabled', node: 'NODE1', adapter: 'nic1', enabled }) as const;
    expect(room.query(turn(true))).toMatchObject({ reason: 'connection.alreadyEnabled' });
    expect(reachesDirectory(room.world, room.node('NODE1').id)).toBe(true);
    room.give(turn(false));
    expect(first()?.status).toBe('disabled');
    expect(reachesDirectory(room.world, room.node('NODE1').id)).toBe(false);
    const taken = { ...configured('NODE2', '10.1.0.21') };
    expect(room.query(taken).ok).toBe(true);
    room.give(turn(true));
    expect(first()?.nic).toEqual(before);
    expect(room.query(taken)).toMatchObject({ reason: 'address.taken' });
  });

  it('can be repaired when somebody answers: a DHCP server, or the DNS server', () => {
    const room = new Room().boot();
    const failure = () => {
      const [row] = connectionRows(room.world, room.node('NODE1'));
      return row === undefined ? null : repairFailure(room.world, row);
    };
    expect(failure()).toBe('renew');
    room.address('NODE1', '10.1.0.21');
    expect(failure()).toBeNull();
    room.give({ type: 'disconnectCable', port: 'DC1/nic1' });
    expect(failure()).toBe('register');
  });
});

describe('further addresses of a connection', () => {
  it('are taken for everybody else, and each only once', () => {
    const room = new Room().boot();
    const more = [{ address: '10.1.0.61', mask: '255.255.0.0' }];
    room.give({ ...configured('NODE1', '10.1.0.21'), moreAddresses: more });
    expect(room.query(configured('NODE2', '10.1.0.61'))).toMatchObject({ reason: 'address.taken' });
    const twice = { ...configured('NODE1', '10.1.0.61'), moreAddresses: more };
    expect(room.query(twice)).toMatchObject({ reason: 'address.twice' });
    const wrong = { ...configured('NODE1', '10.1.0.21'), moreAddresses: [{ address: '10.1.', mask: '' }] };
    expect(room.query(wrong)).toMatchObject({ reason: 'mask.invalid' });
    const [row] = connectionRows(room.world, room.node('NODE1'));
    const form = row === undefined ? null : formOf(row.nic);
    if (form === null) throw new Error('NODE1 has no connection.');
    expect(addressList(form).map(({ address }) => address)).toEqual(['10.1.0.21', '10.1.0.61']);
    // Without the first address the second takes its place.
    expect(withAddresses(form, addressList(form).slice(1))).toMatchObject({
      address: '10.1.0.61',
      moreAddresses: [],
    });
  });
});

describe('Advanced Settings', () => {
  it('moves a connection by one place and sends the whole order (W-37)', () => {
    const room = new Room().boot();
    const order = () => boundRows(room.world, room.node('NODE1')).map(({ adapter }) => adapter);
    expect(order()).toEqual(['nic1', 'nic2']);
    expect(moved(order(), 'nic1', -1)).toEqual(['nic1', 'nic2']);
    expect(moved(['a', 'b', 'c'], 'c', -1)).toEqual(['a', 'c', 'b']);
    expect(moved(['a', 'b', 'c'], 'c', 1)).toEqual(['a', 'b', 'c']);
    room.give(orderCommand('NODE1', moved(order(), 'nic2', -1)));
    expect(order()).toEqual(['nic2', 'nic1']);
  });
});

describe('the TCP/IP sheet', () => {
  const empty = (): TcpipForm => formOf(connectionOf(new Room()));
  const connectionOf = (room: Room) => {
    const [first] = connectionRows(room.world, room.node('NODE1'));
    if (first === undefined) throw new Error('NODE1 has no connection.');
    return first.nic;
  };

  it('opens with an automatic address and DNS server while nothing is set', () => {
    expect(empty()).toMatchObject({
      isAutomatic: true,
      isDnsAutomatic: true,
      address: '',
      registerInDns: true,
    });
  });

  it('takes the automatic DNS server away with the automatic address', () => {
    expect(changeForm(empty(), { isAutomatic: false }).isDnsAutomatic).toBe(false);
    expect(changeForm(empty(), { isAutomatic: true }).isDnsAutomatic).toBe(true);
  });

  it.each([
    ['10.1.2.3', '255.0.0.0'],
    ['126.0.0.1', '255.0.0.0'],
    ['127.0.0.1', ''],
    ['172.16.0.1', '255.255.0.0'],
    ['192.168.0.1', '255.255.255.0'],
    ['224.0.0.1', ''],
    ['', ''],
  ])('knows the class mask of %s', (address, mask) => {
    expect(classMask(address)).toBe(mask);
  });

  it('fills the mask only while it is empty', () => {
    const form = changeForm(empty(), { isAutomatic: false, address: '192.168.10.1' });
    expect(prefillMask(form).mask).toBe('255.255.255.0');
    expect(prefillMask({ ...form, mask: '255.255.0.0' }).mask).toBe('255.255.0.0');
  });

  it('leaves greyed fields out of the command', () => {
    const form = { ...empty(), address: '10.1.0.21', mask: '255.255.0.0', gateway: '10.1.0.1' };
    expect(commandOf(form, 'NODE1', 'nic1')).toMatchObject({ address: '', mask: '', gateway: '', dns: [] });
  });

  it('ends in a command that the engine takes and that the sheet shows again', () => {
    const room = new Room().boot();
    const form = changeForm(empty(), {
      isAutomatic: false,
      name: 'Public ',
      address: '10.1.0.21',
      mask: '255.255.0.0',
      gateway: '10.1.0.1',
      preferredDns: '10.1.0.10',
      wins: ['10.1.0.12', '10.1.0.10'],
      netbios: false,
    });
    expect(isChanged(form, connectionOf(room))).toBe(true);
    room.give(commandOf(form, 'NODE1', 'nic1'));
    expect(formOf(connectionOf(room))).toEqual({ ...form, name: 'Public' });
    expect(isChanged(formOf(connectionOf(room)), connectionOf(room))).toBe(false);
    room.give(commandOf({ ...form, wins: [] }, 'NODE1', 'nic1'));
    expect(connectionOf(room)).not.toHaveProperty('wins');
  });

  it('asks the engine for its errors: unfinished address, wrong mask, gateway elsewhere', () => {
    const room = new Room().boot();
    const base = changeForm(empty(), { isAutomatic: false, address: '10.1.0.21', mask: '255.255.0.0' });
    const reasonOf = (patch: Partial<TcpipForm>) => {
      const verdict = room.query(commandOf({ ...base, ...patch }, 'NODE1', 'nic1'));
      return verdict.ok ? 'ok' : verdict.reason;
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

describe('the list of WINS servers', () => {
  const list = (selected: number | null, ...servers: string[]): WinsList => ({ servers, selected });

  it('takes a further server last and a changed one where it is', () => {
    expect(withServer(list(null), 'a')).toEqual(list(0, 'a'));
    expect(withServer(list(0, 'a', 'b'), 'c')).toEqual(list(2, 'a', 'b', 'c'));
    expect(withEdited(list(1, 'a', 'b', 'c'), 'x')).toEqual(list(1, 'a', 'x', 'c'));
  });

  it('loses the chosen server and chooses the next, or the last', () => {
    expect(withoutSelected(list(0, 'a', 'b', 'c'))).toEqual(list(0, 'b', 'c'));
    expect(withoutSelected(list(2, 'a', 'b', 'c'))).toEqual(list(1, 'a', 'b'));
    expect(withoutSelected(list(0, 'a'))).toEqual(list(null));
    expect(withoutSelected(list(null, 'a'))).toEqual(list(null, 'a'));
  });

  it('moves the chosen server by one place, also among equal ones', () => {
    expect(shifted(list(2, 'a', 'b', 'c'), -1)).toEqual(list(1, 'a', 'c', 'b'));
    expect(shifted(list(0, 'a', 'b', 'c'), 1)).toEqual(list(1, 'b', 'a', 'c'));
    expect(shifted(list(2, 'a', 'b', 'a'), -1)).toEqual(list(1, 'a', 'a', 'b'));
    for (const [still, step] of [
      [list(0, 'a', 'b'), -1],
      [list(1, 'a', 'b'), 1],
      [list(null, 'a', 'b'), 1],
    ] as const) {
      expect(canShift(still, step)).toBe(false);
      expect(shifted(still, step)).toBe(still);
    }
    expect(canShift(list(0, 'a', 'b'), 1)).toBe(true);
  });
});
