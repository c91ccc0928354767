import {
  type Device,
  type DeviceId,
  type DeviceSetup,
  defaultTiming,
  type PortId,
  type World,
  type WorldSetup,
} from '#domain';
import { exchangePrerequisiteComponents } from '#domain/selectors';
import { hours } from '#kernel';
import { completeDescription, createDeviceSetup, type DeviceModelName } from '#levels';
import { createDomainSetup } from '#session';

/** Creates the setup for a catalog device in rack A. */
function device(name: string, model: DeviceModelName, unit: number, switchedOn: boolean): DeviceSetup {
  const uplink = model === 'lan-switch-16' ? true : undefined;
  return createDeviceSetup({ name, model, rack: 'A', unit, on: switchedOn, uplink });
}

/**
 * Two servers and a storage array, all uncabled, plus a running switch and domain controller. The array has a
 * 1 GB quorum disk (number 1) and a 100 GB data disk (number 2).
 */
export function twoNodeRoom(): WorldSetup {
  return {
    levelId: 'test-room',
    startsAtMs: hours(9),
    timing: defaultTiming,
    devices: [
      device('LAN-SW1', 'lan-switch-16', 24, true),
      device('NODE1', 'server-2u', 18, false),
      device('NODE2', 'server-2u', 14, false),
      device('DC1', 'server-1u', 11, true),
      device('ARRAY1', 'storage-array', 6, false),
      device('PDU-A', 'power-strip-8', 4, true),
      device('UPS-A', 'ups-2u', 1, true),
    ],
    cables: [
      { cableKind: 'power', from: 'PDU-A/out1', to: 'LAN-SW1/psu1' },
      { cableKind: 'power', from: 'UPS-A/out1', to: 'DC1/psu1' },
      { cableKind: 'lan', from: 'DC1/nic1', to: 'LAN-SW1/1' },
    ],
    disks: [
      { array: 'ARRAY1', number: 1, sizeMb: 1_024 },
      { array: 'ARRAY1', number: 2, sizeMb: 102_400 },
    ],
    computers: ['NODE1', 'NODE2'].map((name) => ({
      name,
      device: name,
      edition: 'enterprise',
      windowsComponents: exchangePrerequisiteComponents,
    })),
    directory: createDomainSetup(completeDescription({ nodes: [] }), []).directory,
    accounts: [],
    mailUsers: 500,
    objectives: [],
    deadlineMs: hours(1_000),
    faults: [],
  };
}

/**
 * Returns a copy of the world with one device changed, bypassing the engine. Use it to test pure selectors.
 */
export function changeDevice(world: World, id: DeviceId, fields: Partial<Device>): World {
  const row = world.entities.device[id];
  if (row === undefined) throw new Error(`There is no ${id}.`);
  const device = { ...world.entities.device, [id]: { ...row, ...fields } };
  return { ...world, entities: { ...world.entities, device } };
}

/** Returns a copy of the world with one port broken, bypassing the engine. */
export function breakPort(world: World, id: PortId): World {
  const row = world.entities.port[id];
  if (row === undefined) throw new Error(`There is no ${id}.`);
  const port = { ...world.entities.port, [id]: { ...row, broken: true } };
  return { ...world, entities: { ...world.entities, port } };
}
