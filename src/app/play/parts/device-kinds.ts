import type { Device } from '#domain';

export const isPowerSource = ({ deviceKind }: Pick<Device, 'deviceKind'>): boolean =>
  ['powerFeed', 'powerStrip', 'ups'].includes(deviceKind);

export const isSwitchOrHub = ({ deviceKind }: Pick<Device, 'deviceKind'>): boolean =>
  ['lanSwitch', 'hub', 'fcSwitch', 'fcHub'].includes(deviceKind);
