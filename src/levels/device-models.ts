import type { DeviceKind, DeviceSetup, HardwareCertification, PartPort, ShelfCard } from '#domain';
import { minutes } from '#kernel';

/** The number of drives that fit in a storage array. */
export const MAX_BAYS = 14;

/** The properties shared by all devices of a model. The model's drawing uses the same port names. */
export interface DeviceModel {
  readonly deviceKind: DeviceKind;
  readonly heightUnits: number;
  readonly ports: readonly PartPort[];
  /** Whether the device has its own external connection, such as the wall outlet of a power strip or UPS. */
  readonly uplink: boolean;
  /** The status on the hardware compatibility list (L-49). Defaults to certified for use in clusters. */
  readonly listing?: HardwareCertification;
  /** The number of accessible PCI slots. Defaults to none. */
  readonly slots?: number;
  /** The runtime of a UPS on a full battery at half load [SIM]. */
  readonly batteryMs?: number;
  /** Whether a storage array can be one half of a mirrored pair. */
  readonly canMirror?: true;
  /** Whether a server from the parts shelf becomes a front-end server. */
  readonly isFrontEnd?: true;
}

const port = (name: string, portKind: PartPort['portKind'], label = name.toUpperCase()): PartPort => ({
  name,
  portKind,
  label,
});

/** Creates ports named `<prefix>1` through `<prefix><count>`. */
function numberedPorts(
  prefix: string,
  count: number,
  portKind: PartPort['portKind'],
  label: string,
): readonly PartPort[] {
  return Array.from({ length: count }, (_, index) =>
    port(`${prefix}${index + 1}`, portKind, `${label}${index + 1}`),
  );
}

const networkCards = numberedPorts('nic', 2, 'rj45', 'NIC');
const twoSupplies = numberedPorts('psu', 2, 'inlet', 'PSU');
const oneSupply = numberedPorts('psu', 1, 'inlet', 'PSU');
const fibreControllers = [port('a0', 'fc'), port('a1', 'fc'), port('b0', 'fc'), port('b1', 'fc')];

/** The device models that a level can install, keyed by drawing name. */
export const deviceModels = {
  'server-2u': {
    deviceKind: 'server',
    heightUnits: 2,
    uplink: false,
    ports: [...networkCards, ...numberedPorts('hba', 2, 'fc', 'HBA'), ...twoSupplies],
  },
  // The third adapter can be teamed with the first.
  'server-2u-3nic': {
    deviceKind: 'server',
    heightUnits: 2,
    uplink: false,
    ports: [
      ...numberedPorts('nic', 3, 'rj45', 'NIC'),
      ...numberedPorts('hba', 2, 'fc', 'HBA'),
      ...twoSupplies,
    ],
  },
  'server-2u-scsi': {
    deviceKind: 'server',
    heightUnits: 2,
    uplink: false,
    ports: [...networkCards, port('scsi1', 'scsi'), ...twoSupplies],
  },
  // Two power supplies, one onboard network adapter and slots for additional cards (L-50, L-51).
  'server-2u-pci': {
    deviceKind: 'server',
    heightUnits: 2,
    uplink: false,
    slots: 3,
    ports: [...numberedPorts('nic', 1, 'rj45', 'NIC'), ...twoSupplies],
  },
  'server-1u': {
    deviceKind: 'domainController',
    heightUnits: 1,
    uplink: false,
    ports: [...networkCards, ...oneSupply],
  },
  'lan-switch-16': {
    deviceKind: 'lanSwitch',
    heightUnits: 1,
    uplink: false,
    ports: [...numberedPorts('', 16, 'rj45', ''), ...oneSupply],
  },
  'hub-8': {
    deviceKind: 'hub',
    heightUnits: 1,
    uplink: false,
    ports: [...numberedPorts('', 8, 'rj45', ''), ...oneSupply],
  },
  'fc-switch-8': {
    deviceKind: 'fcSwitch',
    heightUnits: 1,
    uplink: false,
    ports: [...numberedPorts('', 8, 'fc', ''), ...oneSupply],
  },
  // All devices connected to the hub share one arbitrated loop (T-16).
  'fc-hub-8': {
    deviceKind: 'fcHub',
    heightUnits: 1,
    uplink: false,
    ports: [...numberedPorts('', 8, 'fc', ''), ...oneSupply],
  },
  'storage-array': {
    deviceKind: 'storageArray',
    heightUnits: 3,
    uplink: false,
    ports: [...fibreControllers, ...twoSupplies],
  },
  'storage-array-scsi': {
    deviceKind: 'storageArray',
    heightUnits: 3,
    uplink: false,
    ports: [port('a0', 'scsi'), port('b0', 'scsi'), ...twoSupplies],
  },
  // Has the same appearance and capacity as the SCSI array, but is not certified for clusters.
  'storage-array-basic': {
    deviceKind: 'storageArray',
    heightUnits: 3,
    uplink: false,
    listing: 'alone',
    ports: [port('a0', 'scsi'), port('b0', 'scsi'), ...twoSupplies],
  },
  // Provides disks over a standard LAN, with one port per controller (T-18).
  'storage-array-iscsi': {
    deviceKind: 'storageArray',
    heightUnits: 3,
    uplink: false,
    ports: [port('a0', 'rj45'), port('b0', 'rj45'), ...twoSupplies],
  },
  'power-strip-8': {
    deviceKind: 'powerStrip',
    heightUnits: 1,
    uplink: true,
    ports: numberedPorts('out', 8, 'outlet', 'OUT'),
  },
  'ups-2u': {
    deviceKind: 'ups',
    heightUnits: 2,
    uplink: true,
    ports: numberedPorts('out', 6, 'outlet', 'OUT'),
  },
  'web-server-1u': {
    deviceKind: 'server',
    heightUnits: 1,
    uplink: false,
    isFrontEnd: true,
    ports: [...networkCards, ...oneSupply],
  },
  'controller-2u': {
    deviceKind: 'domainController',
    heightUnits: 2,
    uplink: false,
    ports: [...networkCards, ...twoSupplies],
  },
  'uplink-switch-16': {
    deviceKind: 'lanSwitch',
    heightUnits: 1,
    uplink: true,
    ports: [...numberedPorts('', 16, 'rj45', ''), ...oneSupply],
  },
  'core-switch-24': {
    deviceKind: 'lanSwitch',
    heightUnits: 1,
    uplink: true,
    ports: [...numberedPorts('', 24, 'rj45', ''), ...twoSupplies],
  },
  'fc-switch-16': {
    deviceKind: 'fcSwitch',
    heightUnits: 1,
    uplink: false,
    ports: [...numberedPorts('', 16, 'fc', ''), ...twoSupplies],
  },
  'storage-array-mirror': {
    deviceKind: 'storageArray',
    heightUnits: 3,
    uplink: false,
    canMirror: true,
    ports: [...fibreControllers, ...twoSupplies],
  },
  // Each device is one independent utility feed. The three models that follow need a cable to a feed.
  'building-feed': {
    deviceKind: 'powerFeed',
    heightUnits: 1,
    uplink: true,
    ports: numberedPorts('out', 4, 'outlet', 'OUT'),
  },
  'pdu-12': {
    deviceKind: 'powerStrip',
    heightUnits: 1,
    uplink: false,
    ports: [...numberedPorts('out', 12, 'outlet', 'OUT'), ...oneSupply],
  },
  'ups-small': {
    deviceKind: 'ups',
    heightUnits: 2,
    uplink: false,
    batteryMs: minutes(10),
    ports: [...numberedPorts('out', 6, 'outlet', 'OUT'), ...oneSupply],
  },
  'ups-large': {
    deviceKind: 'ups',
    heightUnits: 3,
    uplink: false,
    batteryMs: minutes(40),
    ports: [...numberedPorts('out', 12, 'outlet', 'OUT'), ...oneSupply],
  },
} as const satisfies Readonly<Record<string, DeviceModel>>;

export type DeviceModelName = keyof typeof deviceModels;

/** The ratings of the PDUs and UPSs in a level that has `ratedPower` (HW-32) [SIM]. */
const ratingsWatts: Readonly<Record<string, number>> = {
  'pdu-12': 3_600,
  'ups-small': 2_000,
  'ups-large': 4_000,
};

/** Returns the rating field for a device, which is empty if it has neither a rated model nor its own rating. */
export function getRatingField(
  model: string,
  isRated: boolean | undefined,
  own?: number,
): { readonly ratingWatts?: number } {
  const ratingWatts = own ?? (isRated === true ? ratingsWatts[model] : undefined);
  return ratingWatts === undefined ? {} : { ratingWatts };
}

export function findDeviceModel(name: string): DeviceModel | undefined {
  return Object.hasOwn(deviceModels, name) ? deviceModels[name as DeviceModelName] : undefined;
}

/** A device of a known model in a rack. `uplink` overrides the model's default. */
export interface DevicePlacement {
  readonly name: string;
  readonly model: DeviceModelName;
  readonly rack: string;
  readonly unit: number;
  readonly on: boolean;
  readonly uplink?: boolean | undefined;
}

/** Combines a placement with the properties of its model. */
export function createDeviceSetup({ name, model, rack, unit, on, uplink }: DevicePlacement): DeviceSetup {
  const { listing, isFrontEnd: _, ...part }: DeviceModel = deviceModels[model];
  return {
    name,
    model,
    rack,
    unit,
    ...part,
    switchedOn: on,
    uplink: uplink ?? part.uplink,
    ...(listing === 'alone' || listing === 'none' ? { listing } : {}),
  };
}

type CardModel = Omit<ShelfCard, 'card' | 'left'>;

/** The expansion cards that a level can offer on the parts shelf. */
export const cardModels = {
  network: { portKind: 'rj45', prefix: 'nic', listing: 'cluster' },
  scsi: { portKind: 'scsi', prefix: 'scsi', listing: 'cluster' },
  // Not supported in clusters: data in its write-back cache would be stranded on the failed node (L-37).
  'scsi-raid': { portKind: 'scsi', prefix: 'scsi', listing: 'none' },
  hba: { portKind: 'fc', prefix: 'hba', listing: 'cluster' },
} as const satisfies Readonly<Record<string, CardModel>>;

export type CardModelName = keyof typeof cardModels;
