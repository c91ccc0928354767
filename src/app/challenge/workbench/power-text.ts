import type { Device, ShelfDevice, World } from '#domain';
import { getNominalWatts, getRuntimePercentAtLoad, rows } from '#domain/selectors';
import { formatNumber, t } from '#i18n';
import { minutes } from '#kernel';
import type { PowerLoad } from '#session';

/** The loads at which the catalog states a UPS's runtime, as percentages of its rating. */
const CATALOG_LOADS = [25, 50, 75, 100];

/** Rounds down, so that a runtime never appears to cover an outage that it does not. */
const formatRuntime = (runtimeMs: number): string => formatNumber(Math.floor(runtimeMs / minutes(1)));

/** Whether watts matter in this challenge. */
export const hasRatings = (world: World): boolean =>
  [...rows(world, 'device'), ...(world.shelf?.devices ?? [])].some((one) => one.ratingWatts !== undefined);

/** States a device's power draw. Empty for a power source. */
export function describeDraw(device: Device | ShelfDevice): readonly string[] {
  const watts = getNominalWatts(device);
  return watts === 0 ? [] : [t('challenge:power.draw', { watts: formatNumber(watts) })];
}

/** States the power draw of a catalog entry, or its rating and runtimes. */
export function describeOfferPower(part: ShelfDevice): readonly string[] {
  const { ratingWatts, batteryMs } = part;
  if (ratingWatts === undefined) return describeDraw(part);
  const rating = t('challenge:power.rating', { watts: formatNumber(ratingWatts) });
  if (batteryMs === undefined) return [rating];
  const runtimes = CATALOG_LOADS.map((load) =>
    t('challenge:power.runtimeAt', {
      minutes: formatRuntime((batteryMs * getRuntimePercentAtLoad(load)) / 100),
      watts: formatNumber((ratingWatts * load) / 100),
    }),
  );
  return [`${rating} · ${t('challenge:power.runtimes', { runtimes: runtimes.join(', ') })}`];
}

/** States the load on a PDU or UPS, and warns if a failure would shut it down. */
export function describeLoad(load: PowerLoad): {
  readonly facts: string;
  readonly warnings: readonly string[];
} {
  const { source, ratingWatts, watts, peakWatts, onBattery, isChained } = load;
  const values = {
    watts: formatNumber(watts),
    rating: formatNumber(ratingWatts),
    peak: formatNumber(peakWatts),
  };
  const isUpsOverloaded = onBattery !== null && onBattery.watts > ratingWatts;
  const facts = [t(`challenge:power.${peakWatts > watts ? 'loadWithPeak' : 'load'}`, values)];
  if (onBattery !== null && !isUpsOverloaded)
    facts.push(
      t('challenge:power.onBattery', {
        minutes: formatRuntime(onBattery.runtimeMs),
        watts: formatNumber(onBattery.watts),
      }),
    );
  const warnings = [
    source.battery === undefined && peakWatts > ratingWatts && (watts > ratingWatts ? 'trips' : 'tripsLater'),
    isUpsOverloaded && 'shutsDown',
    isChained && 'chained',
  ] as const;
  return {
    facts: facts.join(' '),
    warnings: warnings.flatMap((key) => (key ? t(`challenge:power.${key}`) : [])),
  };
}
