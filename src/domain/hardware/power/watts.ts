import type { DeviceId } from '../../core/ids.ts';
import { memoizeByIdentity, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { getDerivedWiringState, isPowerSource } from '../wiring-graph.ts';
import type { Device } from '../world.ts';

/** Returns the constant power that a device uses while it is on (HW-32) [SIM]. */
export function getNominalWatts({
  deviceKind,
  heightUnits,
}: Pick<Device, 'deviceKind' | 'heightUnits'>): number {
  if (isPowerSource({ deviceKind })) return 0;
  if (deviceKind === 'storageArray') return 500;
  if (deviceKind === 'domainController') return 200;
  if (deviceKind === 'server') return heightUnits > 1 ? 400 : 200;
  return 50;
}

/** Lists the source behind each of a device's live power supplies. */
function listLiveSources(world: World, { ports }: Device): readonly DeviceId[] {
  const { cableAt, link } = getDerivedWiringState(world);
  return ports.flatMap((id) => {
    const cable = cableAt.get(id);
    if (cable === undefined || link.get(id) !== 'up' || world.entities.port[id]?.portKind !== 'inlet')
      return [];
    return world.entities.port[cable.from === id ? cable.to : cable.from]?.device ?? [];
  });
}

/** Adds each device's draw to every source upstream of it. Live supplies share a load equally (HW-31). */
function sumLoads(world: World): ReadonlyMap<DeviceId, number> {
  const { on, supplied } = getDerivedWiringState(world);
  const loads = new Map<DeviceId, number>();
  const draw = (device: Device | undefined, watts: number): void => {
    // A UPS on battery draws nothing, and a ring of sources is never supplied.
    if (device === undefined || !supplied.has(device.id)) return;
    const sources = listLiveSources(world, device);
    for (const source of sources) {
      loads.set(source, (loads.get(source) ?? 0) + watts / sources.length);
      draw(world.entities.device[source], watts / sources.length);
    }
  };
  for (const device of rows(world, 'device'))
    if (on.has(device.id) && !isPowerSource(device)) draw(device, getNominalWatts(device));
  return loads;
}

/** Caches a result for as long as the wiring is unchanged. */
function memoizeByWiring<R>(compute: (world: World) => R): (world: World) => R {
  const cacheOf = memoizeByIdentity((): { result?: R } => ({}));
  return (world) => {
    const cache = cacheOf(getDerivedWiringState(world));
    cache.result ??= compute(world);
    return cache.result;
  };
}

const getLoads = memoizeByWiring(sumLoads);

/** Returns the power that a feed, PDU or UPS delivers through its outlets. */
export const getOutputWatts = (world: World, source: DeviceId): number => getLoads(world).get(source) ?? 0;

export const exceedsRating = (world: World, { id, ratingWatts }: Device): boolean =>
  ratingWatts !== undefined && getOutputWatts(world, id) > ratingWatts;

/** Lists the PDUs and UPSs that are overloaded, or would be if one other power source failed (HW-34, HW-35). */
export const listSourcesWithoutHeadroom = memoizeByWiring((world): readonly Device[] => {
  const sources = rows(world, 'device').filter(isPowerSource);
  const rated = sources.filter(({ ratingWatts }) => ratingWatts !== undefined);
  if (rated.length === 0) return [];
  const { device, cable } = world.entities;
  const afterFailures = sources.map((failed) => ({
    ...world,
    // A copy of the cable table keeps the wiring graph of the real world in its cache.
    entities: {
      ...world.entities,
      cable: { ...cable },
      device: { ...device, [failed.id]: { ...failed, broken: true } },
    },
  }));
  return rated.filter((source) => [world, ...afterFailures].some((one) => exceedsRating(one, source)));
});
