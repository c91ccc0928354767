import type { Catalog, Reliability } from '#domain';
import { hours, minutes } from '#kernel';
import type { CardModelName, DeviceModelName } from '../device-models.ts';

const fails = (failuresPerYear: number, repairMs: number): Reliability => ({ failuresPerYear, repairMs });

/** The prices, failure rates and repair times that a challenge uses unless it overrides them [SIM]. */
export const defaultCatalog = {
  devices: {
    'server-2u': { price: 5_000, ...fails(1, hours(4)) },
    'server-2u-3nic': { price: 5_200, ...fails(1, hours(4)) },
    'server-2u-scsi': { price: 3_500, ...fails(1, hours(4)) },
    'server-2u-pci': { price: 3_000, ...fails(1, hours(4)) },
    'web-server-1u': { price: 1_500, ...fails(1, hours(4)) },
    'server-1u': { price: 1_500, ...fails(0.5, hours(4)) },
    'controller-2u': { price: 2_500, ...fails(0.5, hours(4)) },
    'lan-switch-16': { price: 400, ...fails(0.1, hours(4)) },
    'uplink-switch-16': { price: 1_200, ...fails(0.25, hours(4)) },
    'core-switch-24': { price: 4_000, ...fails(0.05, hours(4)) },
    'hub-8': { price: 100, ...fails(0.2, hours(4)) },
    'fc-switch-8': { price: 2_500, ...fails(0.1, hours(4)) },
    'fc-switch-16': { price: 5_000, ...fails(0.05, hours(4)) },
    'fc-hub-8': { price: 800, ...fails(0.3, hours(4)) },
    'storage-array': { price: 9_000, ...fails(0.05, hours(8)) },
    'storage-array-mirror': { price: 12_000, ...fails(0.05, hours(8)) },
    'storage-array-scsi': { price: 5_000, ...fails(0.1, hours(8)) },
    'storage-array-iscsi': { price: 6_000, ...fails(0.1, hours(8)) },
    'storage-array-basic': { price: 3_000, ...fails(0.2, hours(8)) },
    'building-feed': { price: 4_000, ...fails(4, minutes(30)) },
    'pdu-12': { price: 200, ...fails(0.05, hours(2)) },
    'power-strip-8': { price: 100, ...fails(4, minutes(30)) },
    'ups-small': { price: 800, ...fails(0.1, hours(4)) },
    'ups-large': { price: 2_800, ...fails(0.1, hours(4)) },
    'ups-2u': { price: 2_800, ...fails(0.1, hours(4)) },
  } satisfies Record<DeviceModelName, Catalog['devices'][string]>,
  cards: { network: 150, hba: 900, scsi: 300, 'scsi-raid': 600 } satisfies Record<CardModelName, number>,
  licenses: { windowsEnterprise: 2_500, exchangeEnterprise: 4_000, frontEnd: 1_500, mirroring: 6_000 },
  cables: {
    lan: fails(0.05, hours(2)),
    crossover: fails(0.05, hours(2)),
    fc: fails(0.05, hours(2)),
    scsi: fails(0.05, hours(2)),
    power: fails(0.02, hours(1)),
  },
  siteLink: { price: 3_000, ...fails(0.5, hours(4)) },
  disk: fails(0.02, hours(8)),
  site: fails(0.1, hours(72)),
} as const satisfies Catalog;
