import type { Device, World } from '#domain';
import {
  getBayOfPart,
  getOutputWatts,
  getPartLed,
  getPartState,
  getUpsRuntimeMs,
  isPartTagged,
  isPowerSource,
  listDeviceParts,
  listRaidDisks,
  withFullLoad,
} from '#domain/selectors';
import type { BayGroup, LedState, PartLedState, PartView, PowerDisplay } from './view-model.ts';

export const ledStates: Readonly<Record<PartLedState, LedState>> = {
  green: 'good',
  flashingGreen: 'flashingGreen',
  flashingAmber: 'flashingAmber',
  amber: 'warning',
  off: 'off',
};

/** Lists what anyone can see of a device's parts. Their actual states are not included. */
export function listPartViews(world: World, device: Device): readonly PartView[] {
  return listDeviceParts(world, device).map((part) => ({
    name: part.name,
    slot: part.slot,
    kind: part.kind,
    isPresent: getPartState(world, part) !== 'Absent',
    isTagged: isPartTagged(world, part),
    led: getPartLed(world, part),
    sizeGb: part.kind === 'drive' ? getBayOfPart(world, part).drive?.sizeGb : undefined,
  }));
}

/** Lists an array's RAID sets and hot spares. */
export function listBayGroups(world: World, { id, bays = [] }: Device): readonly BayGroup[] {
  const sets = listRaidDisks(world)
    .filter(({ array }) => array === id)
    .map(({ raid, volume }) => ({ bays: raid.bays, level: raid.level, letter: volume?.letter ?? '' }));
  const spares = bays.flatMap(({ number, isSpare }) => (isSpare === true ? number : []));
  return spares.length === 0 ? sets : [...sets, { bays: spares, level: null, letter: '' }];
}

/**
 * Returns the readings of a feed, PDU or UPS, or null for any other device. The servers in a design are off, so
 * it shows their planned load, and leaves the runtime after a failure to the device panel.
 */
export function getPowerDisplay(world: World, device: Device): PowerDisplay | null {
  if (!isPowerSource(device)) return null;
  const isDesign = world.goal.challenge !== undefined;
  const watts = Math.round(getOutputWatts(isDesign ? withFullLoad(world) : world, device.id));
  const runtimeMs = isDesign ? null : getUpsRuntimeMs(world, device);
  return {
    watts,
    loadPercent: device.ratingWatts === undefined ? null : Math.round((100 * watts) / device.ratingWatts),
    runtimeMinutes: runtimeMs === null ? null : Math.floor(runtimeMs / 60_000),
  };
}
