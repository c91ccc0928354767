import type { CableKind, CableView, DeviceView, PortView, RackViewModel } from '#rack/model';
import { getDeviceAnchors } from '#rack/model';

/** Creates a device that has every port in its drawing, with no cables connected. */
export function createDeviceView(
  name: string,
  deviceKind: DeviceView['deviceKind'],
  model: string,
  rack: string,
  unit: number,
  heightUnits: number,
  overrides: Partial<DeviceView> = {},
): DeviceView {
  const sockets = getDeviceAnchors({ model, heightUnits }, 'rear').ports;
  const ports = Object.entries(sockets).map(
    ([key, socket]): PortView => ({
      id: `${name}/${key}`,
      key,
      label: key.replace('out', '').toUpperCase(),
      connection: '',
      portKind: socket.portKind,
      cable: null,
      link: 'empty',
      active: false,
      broken: false,
      isRemoved: false,
    }),
  );
  const server = deviceKind === 'server' || deviceKind === 'domainController';
  return {
    id: `dev:${name}`,
    name,
    deviceKind,
    model,
    rack,
    unit,
    heightUnits,
    status: server ? 'up' : 'on',
    led: 'good',
    powered: true,
    hasPowerButton: server,
    hasConsole: server,
    ports,
    slots: [],
    disks: [],
    systemDisk: server ? 'good' : 'none',
    groups: [],
    parts: Object.keys(getDeviceAnchors({ model, heightUnits }, 'rear').parts)
      .filter((slot) => slot.startsWith('psu'))
      .map((slot) => ({
        name: `${name}/${slot}`,
        slot,
        kind: 'supply',
        isPresent: true,
        isTagged: false,
        led: overrides.powered === false ? 'off' : 'green',
        sizeGb: undefined,
      })),
    bayCount: 0,
    bayGroups: [],
    power: deviceKind === 'ups' ? { watts: 1240, loadPercent: 62, runtimeMinutes: 7 } : null,
    ...overrides,
  };
}

/** Returns a copy of the room in which the server's system disk has failed. */
export function withFailedSystemDisk(room: RackViewModel, server: string): RackViewModel {
  const devices = room.devices.map((device) =>
    device.name === server ? { ...device, systemDisk: 'dead' as const } : device,
  );
  return { ...room, devices };
}

/** Creates a room with the given cables. Each link is up unless one of its ports is listed in `downPorts`. */
export function createCabledRoom(
  racks: RackViewModel['racks'],
  devices: readonly DeviceView[],
  list: readonly (readonly [CableKind, string, string])[],
  downPorts: readonly string[] = [],
): RackViewModel {
  const cables = list.map(
    ([cableKind, from, to], index): CableView => ({
      id: `cable:${index + 1}`,
      cableKind,
      jacket: cableKind,
      from: from as CableView['from'],
      to: to as CableView['to'],
    }),
  );
  const byPort = new Map(
    cables.flatMap((cable) => [[cable.from, cable] as const, [cable.to, cable] as const]),
  );
  const plugged = devices.map((device) => ({
    ...device,
    ports: device.ports.map((port) => {
      const cable = byPort.get(port.id);
      if (cable === undefined) return port;
      const isDown = downPorts.includes(cable.from) || downPorts.includes(cable.to);
      return {
        ...port,
        cable: cable.id,
        link: isDown ? ('down' as const) : ('up' as const),
        active: !isDown && port.portKind !== 'inlet' && port.portKind !== 'outlet',
      };
    }),
  }));
  return { racks, devices: plugged, cables };
}

/** Creates a room like that of level 1 after NODE1 has lost power. */
export function createPowerFailureRoom(): RackViewModel {
  const devices = [
    createDeviceView('LAN-SW1', 'lanSwitch', 'lan-switch-16', 'A', 19, 1),
    createDeviceView('HUB1', 'hub', 'hub-8', 'A', 17, 1),
    createDeviceView('FC-SW1', 'fcSwitch', 'fc-switch-8', 'A', 16, 1),
    createDeviceView('NODE1', 'server', 'server-2u', 'A', 13, 2, {
      powered: false,
      status: 'noPower',
      led: 'fault',
    }),
    createDeviceView('NODE2', 'server', 'server-2u', 'A', 10, 2),
    createDeviceView('ARRAY1', 'storageArray', 'storage-array', 'A', 6, 3, {
      disks: [
        { number: 1, letter: 'Q', led: 'good' },
        { number: 2, letter: 'S', led: 'good' },
      ],
    }),
    createDeviceView('PDU-A', 'powerStrip', 'power-strip-8', 'A', 4, 1),
    createDeviceView('UPS-A', 'ups', 'ups-2u', 'A', 1, 2),
    createDeviceView('LAN-SW2', 'lanSwitch', 'lan-switch-16', 'B', 19, 1),
    createDeviceView('DC1', 'domainController', 'server-1u', 'B', 16, 1),
    createDeviceView('FE1', 'server', 'server-2u', 'B', 13, 2),
    createDeviceView('FE2', 'server', 'server-2u-scsi', 'B', 10, 2),
    createDeviceView('PDU-B', 'powerStrip', 'power-strip-8', 'B', 4, 1),
  ];
  return createCabledRoom(
    [
      { id: 'A', units: 20 },
      { id: 'B', units: 20 },
    ],
    devices,
    [
      ['lan', 'NODE1/nic1', 'LAN-SW1/1'],
      ['lan', 'NODE2/nic1', 'LAN-SW1/2'],
      ['crossover', 'NODE1/nic2', 'NODE2/nic2'],
      ['lan', 'LAN-SW1/16', 'LAN-SW2/16'],
      ['lan', 'DC1/nic1', 'LAN-SW2/1'],
      ['lan', 'FE1/nic1', 'LAN-SW2/2'],
      ['fc', 'NODE1/hba1', 'FC-SW1/1'],
      ['fc', 'NODE2/hba1', 'FC-SW1/2'],
      ['fc', 'ARRAY1/a0', 'FC-SW1/7'],
      ['fc', 'ARRAY1/b0', 'FC-SW1/8'],
      ['power', 'NODE1/psu1', 'PDU-A/out1'],
      ['power', 'NODE1/psu2', 'UPS-A/out1'],
      ['power', 'NODE2/psu1', 'PDU-A/out2'],
      ['power', 'NODE2/psu2', 'UPS-A/out2'],
      ['power', 'ARRAY1/psu1', 'PDU-A/out3'],
      ['power', 'ARRAY1/psu2', 'UPS-A/out3'],
      ['power', 'LAN-SW1/psu1', 'PDU-A/out7'],
      ['power', 'FC-SW1/psu1', 'PDU-A/out8'],
      ['power', 'DC1/psu1', 'PDU-B/out1'],
      ['power', 'FE1/psu1', 'PDU-B/out2'],
      ['power', 'LAN-SW2/psu1', 'PDU-B/out8'],
    ],
    ['NODE1/nic1', 'NODE1/nic2', 'NODE1/hba1', 'NODE1/psu1', 'NODE1/psu2'],
  );
}

/** Creates the benchmark's full room, with two racks, 32 devices, at least 448 ports and 60 cables. */
export function createFullRoom(): RackViewModel {
  const devices: DeviceView[] = [];
  const switches: string[] = [];
  const servers: string[] = [];
  for (const rack of ['A', 'B']) {
    for (let index = 0; index < 13; index += 1) {
      const name = `SW-${rack}${index + 1}`;
      switches.push(name);
      devices.push(createDeviceView(name, 'lanSwitch', 'lan-switch-16', rack, 20 - index, 1));
    }
    for (let index = 0; index < 3; index += 1) {
      const name = `N-${rack}${index + 1}`;
      servers.push(name);
      devices.push(createDeviceView(name, 'server', 'server-2u', rack, 1 + index * 2, 2));
    }
  }
  const cables: (readonly [CableKind, string, string])[] = [];
  for (let index = 0; index < 60; index += 1) {
    const from = switches[index % switches.length];
    const to = switches[(index * 7 + 5) % switches.length];
    const port = Math.floor(index / switches.length) * 2 + 1;
    if (from !== undefined && to !== undefined && from !== to)
      cables.push(['lan', `${from}/${port}`, `${to}/${port + 8}`]);
  }
  servers.forEach((server, index) => {
    if (cables.length < 60) cables.push(['lan', `${server}/nic1`, `${switches[index]}/16`]);
  });
  const room = createCabledRoom(
    [
      { id: 'A', units: 20 },
      { id: 'B', units: 20 },
    ],
    devices,
    cables,
  );
  // Light the link LED on every port, whether or not a cable is drawn.
  return {
    ...room,
    devices: room.devices.map((device) => ({
      ...device,
      ports: device.ports.map((port) => ({ ...port, link: 'up' as const, active: port.cable !== null })),
    })),
  };
}
