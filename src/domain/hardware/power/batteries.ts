import type { SimTime } from '#kernel';
import type { World } from '../../core/world.ts';
import type { Battery, Device } from '../world.ts';
import { getOutputWatts } from './watts.ts';

/** Each minute on battery at half load takes this many minutes to recharge [SIM]. */
const RECHARGE_FACTOR = 6;

/** The runtime at each load, as percentages of the rating and of the runtime at half load (HW-37). */
const runtimeCurve = [
  [10, 700],
  [25, 260],
  [50, 100],
  [75, 55],
  [100, 40],
] as const;

/** Returns the runtime at a percentage of the rating, as a percentage of the runtime at half load. */
export function getRuntimePercentAtLoad(load: number): number {
  const [toLoad, toRuntime] = runtimeCurve.find(([limit]) => load <= limit) ?? runtimeCurve[0];
  const [fromLoad, fromRuntime] = runtimeCurve.findLast(([limit]) => limit < load) ?? [0, toRuntime];
  return Math.round(fromRuntime + ((toRuntime - fromRuntime) * (load - fromLoad)) / (toLoad - fromLoad));
}

/** Returns the runtime at the present load as a percentage of that at half load. It is constant without a rating. */
export function getRuntimePercent(world: World, { id, ratingWatts }: Device): number {
  if (ratingWatts === undefined) return 100;
  return getRuntimePercentAtLoad(Math.min(100, (100 * getOutputWatts(world, id)) / ratingWatts));
}

/** Returns the charge that remains at `now`, expressed as the runtime at half load. */
export function getBatteryChargeMs(battery: Battery, now: SimTime): number {
  const { state, capacityMs, chargeMs, since, runtimePercent = 100 } = battery;
  if (state === 'onBattery')
    return Math.max(0, chargeMs - Math.floor(((now - since) * 100) / runtimePercent));
  if (state === 'off') return chargeMs;
  return Math.min(capacityMs, chargeMs + Math.floor((now - since) / RECHARGE_FACTOR));
}

/** Returns how long a UPS would run on its battery at the present load, or null if it has no battery. */
export function getUpsRuntimeMs(world: World, device: Device): number | null {
  if (device.battery === undefined) return null;
  return Math.ceil((getBatteryChargeMs(device.battery, world.now) * getRuntimePercent(world, device)) / 100);
}
