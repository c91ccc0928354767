import type { ShelfDevice } from '#domain';
import { formatDuration, t } from '#i18n';

/** Omits a second unit that is zero, as in `4 h 00 min`. */
export const formatRoundDuration = (durationMs: number): string =>
  formatDuration(durationMs).replace(/\s0+\s\S+$/, '');

function getPurpose({
  deviceKind,
  isFrontEnd,
  uplink,
  canMirror,
  slots,
  batteryMs,
  ratingWatts,
}: ShelfDevice) {
  if (isFrontEnd === true) return 'frontEnd';
  if (canMirror === true) return 'mirror';
  if (deviceKind === 'lanSwitch' && uplink) return 'uplink';
  if (deviceKind === 'server' && slots > 0) return 'slots';
  if (batteryMs === undefined) return deviceKind;
  return ratingWatts === undefined ? 'battery' : 'ratedBattery';
}

/** Says what a device in the catalog is for. */
export const describePurpose = (part: ShelfDevice): string =>
  t(`challenge:parts.purpose.${getPurpose(part)}`, { runtime: formatRoundDuration(part.batteryMs ?? 0) });
