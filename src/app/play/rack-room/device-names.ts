import type { ShelfDevice, World } from '#domain';
import { findDeviceByName } from '#domain/selectors';

const prefixes: Readonly<Record<ShelfDevice['deviceKind'], string>> = {
  server: 'NODE',
  domainController: 'DC',
  lanSwitch: 'LAN-SW',
  hub: 'HUB',
  fcSwitch: 'FC-SW',
  fcHub: 'FC-HUB',
  storageArray: 'ARRAY',
  powerFeed: 'FEED',
  powerStrip: 'PDU',
  ups: 'UPS',
};

export const getDeviceNamePrefix = ({
  deviceKind,
  isFrontEnd,
}: Pick<ShelfDevice, 'deviceKind' | 'isFrontEnd'>): string =>
  isFrontEnd === true ? 'WEB' : prefixes[deviceKind];

/** Returns the first unused name with this prefix, such as `NODE3`. */
export function findFreeDeviceName(world: World, prefix: string): string {
  let number = 1;
  while (findDeviceByName(world, `${prefix}${number}`) !== undefined) number += 1;
  return `${prefix}${number}`;
}
