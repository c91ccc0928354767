import type { Device, DeviceId, World } from '#domain';
import {
  getOutputWatts,
  getUpsRuntimeMs,
  hasInputPower,
  isPowerSource,
  listLiveFeedsForDevice,
  mapDevices,
  rows,
  withFullLoad,
} from '#domain/selectors';

/** The load on a rated PDU or UPS when every device in a design is on. */
export interface PowerLoad {
  readonly source: Device;
  readonly ratingWatts: number;
  readonly watts: number;
  /** The highest load, in normal operation or after one other power source has failed. */
  readonly peakWatts: number;
  /** For a UPS, the load and the runtime after its feed has failed. Null if the battery would supply nothing. */
  readonly onBattery: { readonly watts: number; readonly runtimeMs: number } | null;
  /** Whether the UPS draws its power through another UPS, whose battery it cannot use (HW-40). */
  readonly isChained: boolean;
}

/** Lists the load on each rated PDU and UPS. The devices in the workbench are usually off, which has no effect. */
export function listPowerLoads(workbench: World): readonly PowerLoad[] {
  const world = withFullLoad(workbench);
  const sources = rows(world, 'device').filter(isPowerSource);
  const afterFailure = new Map<DeviceId, World>(
    sources.map(({ id }) => [
      id,
      mapDevices(world, (one) => (one.id === id ? { ...one, broken: true } : one)),
    ]),
  );
  return sources.flatMap((source) => {
    const { id, ratingWatts, battery } = source;
    if (ratingWatts === undefined) return [];
    const getWatts = (one: World) => Math.round(getOutputWatts(one, id));
    const [feed] = listLiveFeedsForDevice(world, id);
    const outage = (feed && afterFailure.get(feed)) ?? world;
    const runtimeMs = getUpsRuntimeMs(outage, source);
    const dependsOn = (ups: Device) => !hasInputPower(afterFailure.get(ups.id) ?? world, id);
    return {
      source,
      ratingWatts,
      watts: getWatts(world),
      peakWatts: Math.max(...[world, ...afterFailure.values()].map(getWatts)),
      onBattery: runtimeMs === null || getWatts(outage) === 0 ? null : { watts: getWatts(outage), runtimeMs },
      isChained:
        battery !== undefined &&
        feed !== undefined &&
        sources.some((other) => other !== source && other.battery !== undefined && dependsOn(other)),
    };
  });
}
