import type { DeviceSetup, WorldSetup } from '#domain';
import { createDeviceSetup } from '#levels';
import {
  FC_SWITCH_NAMES,
  getDevicePowerStripName,
  type LabInventory,
  STORAGE_ARRAY_NAME,
} from './lab-setup.ts';

/** The second array of a lab that has `mirror: true`. */
export const MIRROR_ARRAY_NAME = 'MIRROR';
/** The additional port that connects each Fibre Channel switch to the second array. */
export const MIRROR_SWITCH_PORT = 'mirror';

/** The racks of the second array and of the sites. The rest of a lab never extends this far. */
const MIRROR_RACK = 'M';
const SITE_RACKS = 'STUVWXYZ';

/** Adds the plan's second array and its sites to a lab. */
export function withMirrorAndSites(setup: WorldSetup, { hasMirror, sites }: LabInventory): WorldSetup {
  const mirrored = hasMirror === true ? withMirrorArray(setup) : setup;
  return sites === undefined ? mirrored : withSites(mirrored, sites);
}

function withMirrorArray(setup: WorldSetup): WorldSetup {
  const feed = getDevicePowerStripName(MIRROR_ARRAY_NAME);
  const prepare = (device: DeviceSetup): DeviceSetup => {
    if (device.name === STORAGE_ARRAY_NAME) return { ...device, canMirror: true };
    if (device.deviceKind !== 'fcSwitch') return device;
    return { ...device, ports: [...device.ports, { name: MIRROR_SWITCH_PORT, portKind: 'fc', label: 'M' }] };
  };
  const placement = { rack: MIRROR_RACK, on: true };
  return {
    ...setup,
    devices: [
      ...setup.devices.map(prepare),
      createDeviceSetup({ ...placement, name: feed, model: 'building-feed', unit: 1 }),
      createDeviceSetup({ ...placement, name: MIRROR_ARRAY_NAME, model: 'storage-array-mirror', unit: 2 }),
    ],
    cables: [
      ...setup.cables,
      { cableKind: 'power', from: `${feed}/out1`, to: `${MIRROR_ARRAY_NAME}/psu1` },
      ...FC_SWITCH_NAMES.map((name, index) => ({
        cableKind: 'fc' as const,
        from: `${MIRROR_ARRAY_NAME}/${index === 0 ? 'a0' : 'b0'}`,
        to: `${name}/${MIRROR_SWITCH_PORT}`,
      })),
    ],
  };
}

/** Moves each site's devices to a rack of their own. The switches, unless listed, belong to no site. */
function withSites(setup: WorldSetup, sites: NonNullable<LabInventory['sites']>): WorldSetup {
  const members = Object.values(sites);
  const nextUnits = members.map(() => 1);
  const devices = setup.devices.map((device) => {
    const site = members.findIndex((names) => names.includes(device.name));
    const unit = nextUnits[site];
    if (unit === undefined) return device;
    nextUnits[site] = unit + device.heightUnits;
    return { ...device, rack: SITE_RACKS.charAt(site), unit };
  });
  const racks = Object.keys(sites).map((site, index) => [site, [SITE_RACKS.charAt(index)]]);
  return { ...setup, devices, sites: Object.fromEntries(racks) };
}
