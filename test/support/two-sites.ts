import type { DeviceSetup, WorldSetup } from '#domain';
import { createDeviceSetup } from '#levels';
import { buildExchangeCluster } from './build-cluster.ts';
import type { EngineHarness } from './engine-harness.ts';
import { roomWithShelf } from './shelf.ts';

/** The usual cabling takes all Fibre Channel ports, so the nodes and the array each get one more. */
function upgradeDevice(device: DeviceSetup): DeviceSetup {
  if (device.name === 'UPS-A')
    return createDeviceSetup({ ...device, model: 'ups-small', on: true, uplink: false });
  if (!device.ports.some(({ portKind }) => portKind === 'fc')) return device;
  const ports = [...device.ports, { name: 'm0', portKind: 'fc', label: 'M0' } as const];
  return { ...device, ports, ...(device.deviceKind === 'storageArray' ? { canMirror: true } : {}) };
}

/** The room with the shelf is in London, and its UPS has a battery. Leeds has ARRAY2, which has no disks. */
export function twoSiteRoom(): WorldSetup {
  const room = roomWithShelf();
  return {
    ...room,
    sites: { London: ['A'], Leeds: ['B'] },
    devices: [
      ...room.devices.map(upgradeDevice),
      createDeviceSetup({ name: 'FEED-A', model: 'building-feed', rack: 'A', unit: 3, on: true }),
      createDeviceSetup({ name: 'FEED-B', model: 'building-feed', rack: 'B', unit: 1, on: true }),
      createDeviceSetup({ name: 'ARRAY2', model: 'storage-array-mirror', rack: 'B', unit: 2, on: true }),
    ],
    cables: [
      ...room.cables,
      { cableKind: 'power', from: 'FEED-A/out1', to: 'UPS-A/psu1' },
      { cableKind: 'power', from: 'FEED-B/out1', to: 'ARRAY2/psu1' },
      { cableKind: 'fc', from: 'ARRAY1/m0', to: 'ARRAY2/a0' },
      { cableKind: 'fc', from: 'NODE1/m0', to: 'ARRAY2/b0' },
      { cableKind: 'fc', from: 'NODE2/m0', to: 'ARRAY2/b1' },
    ],
  };
}

/** Builds the two-node Exchange cluster, and mirrors its array to Leeds. */
export function buildMirroredCluster(setup = twoSiteRoom(), seed = 1): EngineHarness {
  const run = buildExchangeCluster(setup, seed);
  run.do({ type: 'mirrorArray', array: 'ARRAY1', mirror: 'ARRAY2' });
  return run;
}
